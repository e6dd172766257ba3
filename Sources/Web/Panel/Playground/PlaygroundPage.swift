internal import BanderaValues
internal import Markup
internal import TimeZones

/// Evaluates a flag for any user at any moment and explains each step, or evaluates all flags.
struct PlaygroundPage: PanelPage {
    let context: PanelContext
    private var answer: HTML?

    init(_ context: PanelContext) async {
        self.context = context
        let key = context.parameter("flag").trimmed
        if !key.isEmpty {
            self.answer = await ExplanationView(context, key: key).html
        } else if TrialUser.fields.contains(where: { !context.parameter($0).isEmpty }) {
            do {
                self.answer = try await AllFlagsView(context).html
            } catch {
                self.answer = .notice(
                    .bad,
                    PanelFailure(error, language: context.format.language).detail
                )
            }
        }
    }

    var contents: HTML {
        let empty = self.empty(
            self.say("Why did this user get this?", "¿Por qué recibió esto?"),
            self.say(
                "Describe a user to see all their flags. Name a flag to see each step, and what would have to change for another answer.",
                "Describe un usuario para ver todos sus flags. Indica un flag para ver cada paso y qué tendría que cambiar para obtener otra respuesta."
            )
        )
        let attributes = self.say("Attributes, one per line", "Atributos, uno por línea")
        let moment =
            self.say(
                "For one flag: past or future; empty means now. ",
                "Para un flag: pasado o futuro; vacío significa ahora. "
            ) + self.format.zone.name
        let all = self.say("All flags", "Todos los flags")
        return """
            <div class="head"><h1>\(self.title)</h1></div>
            <div class="brandcols"><div class="trial"><form data-query>
            \(self.field("Flag", "flag", "class=\"code\" placeholder=\"\(all)\""))
            <div class="row">\(HTML.field(self.say("User", "Usuario"), "user", self.context.parameter("user")))\(self.field(self.say("Role", "Rol"), "role"))</div>
            \(self.field(self.say("Company", "Empresa"), "company"))
            <div class="row">\(self.field("Plan", "plan"))\(self.field(self.say("Region", "Región"), "region"))</div>
            \(HTML.textArea(attributes, "attributes", self.context.parameter("attributes"), "placeholder=\"app_version=5.2.0\""))
            \(HTML.field(self.say("Moment", "Momento"), "at", self.context.parameter("at"), "type=\"datetime-local\" step=\"1\"", hint: moment))
            <button class="button go">\(self.say("Explain", "Explicar"))</button></form>
            \(TestUsers(context: self.context).list)</div>
            <div id="explanation" aria-live="polite">\(self.answer ?? empty)</div></div>
            """
    }

    /// A field whose name is also the kind of its suggestions.
    private func field(_ label: String, _ name: String, _ attributes: HTML = "") -> HTML {
        .field(label, name, self.context.parameter(name), "data-suggest=\"\(name)\" \(attributes)")
    }
}
