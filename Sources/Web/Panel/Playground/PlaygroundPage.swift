internal import Markup
internal import TimeZones

/// Evaluates a flag for any user at any moment, and explains each step.
struct PlaygroundPage: PanelPage {
    let context: PanelContext
    private let explanation: ExplanationView?

    init(_ context: PanelContext) async {
        self.context = context
        let key = context.parameter("flag").trimmed
        self.explanation = key.isEmpty ? nil : await ExplanationView(context, key: key)
    }

    var contents: HTML {
        let empty = self.empty(
            self.say("Why did this user get this?", "¿Por qué recibió esto?"),
            self.say(
                "Name a flag and a user. You get the answer, each step, and what would have to change for another answer.",
                "Indica un flag y un usuario. Verás la respuesta, cada paso y qué tendría que cambiar para obtener otra."
            )
        )
        let attributes = self.say("Attributes, one per line", "Atributos, uno por línea")
        let moment =
            self.say(
                "Past or future; empty means now. ",
                "Pasado o futuro; vacío significa ahora. "
            ) + self.format.zone.name
        return """
            <div class="head"><h1>\(self.title)</h1></div>
            <div class="brandcols"><form data-query>
            \(self.field("Flag", "flag", "required list=\"flag-keys\" class=\"code\""))\(self.flagSuggestions)
            <div class="row">\(self.field(self.say("User", "Usuario"), "user"))\(self.field(self.say("Role", "Rol"), "role"))</div>
            \(self.field(self.say("Company ID", "ID de empresa"), "company"))
            <div class="row">\(self.field("Plan", "plan"))\(self.field(self.say("Region", "Región"), "region"))</div>
            \(HTML.textArea(attributes, "attributes", self.context.parameter("attributes"), "placeholder=\"app_version=5.2.0\""))
            \(HTML.field(self.say("Moment", "Momento"), "at", self.context.parameter("at"), "type=\"datetime-local\" step=\"1\"", hint: moment))
            <button class="button go">\(self.say("Explain", "Explicar"))</button></form>
            <div id="explanation" aria-live="polite">\(self.explanation?.html ?? empty)</div></div>
            """
    }

    private func field(_ label: String, _ name: String, _ attributes: HTML = "") -> HTML {
        .field(label, name, self.context.parameter(name), attributes)
    }
}
