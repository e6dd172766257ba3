internal import Flags
internal import Markup

/// Edits a flag, and shows the effect of the draft beside it.
struct FlagEditorPage: PanelPage {
    let context: PanelContext
    private let flag: Flag

    init(_ context: PanelContext) throws {
        self.context = context
        self.flag = try context.flag(named: context.address.rest[0])
    }

    var title: String { self.say("Edit \(self.flag.key)", "Editar \(self.flag.key)") }
    var scripts: [String] { ["edit.js", "values.js"] }

    var contents: HTML {
        let (flag, fields) = (self.flag, FlagFields(context: self.context, flag: self.flag))
        let steps = FlagSteps(context: self.context, flag: flag.definition)
        let rows = FlagSteps.Step.allCases.map { step -> HTML in
            let isOpen =
                [.rules, .rollout].contains(step)
                || self.context.parameter("step") == String(step.rawValue)
            return
                "<li data-step=\"\(step.rawValue)\">\(steps.details(step, title: steps.name(step), isOpen: isOpen, self.guarded(fields.fields(of: step))))</li>"
        }
        let values = flag.variations.map { ValueText.variation($0.name, among: flag.variations) }
        let schema = ValueFields(context: self.context).schemaField(flag.labels.schema)
        let variations: HTML =
            "\(self.guarded(fields.variations))\(if: flag.kind == .object, self.guarded(schema, by: .prepare))"
        let hidden = [
            ("key", flag.key.rawValue), ("whole", "1"), ("on_variation", flag.onVariation),
        ]
        return """
            \(self.flagCrumbs(flag.key))
            <div class="head"><div><h1>\(self.title)</h1><p class="any">\(self.say(
                "Evaluated top to bottom. The first match decides.",
                "Se evalúa de arriba abajo. La primera coincidencia decide."
            ))</p></div></div>
            \(self.rights)\(FlagNotices(context: self.context, flag: flag).html)
            <div class="flagcols"><form method="post" action="\(self.link(to: FlagEditAction.self))" data-edit data-preview="effect">
            \(HTML.hidden(hidden))\(PanelForm.base(flag.definition, editsLists: true))
            <ol class="ladder editing">\(rows)
            \(self.extra(.split, self.say("Variations", "Variaciones"), self.flagWords.some(values), variations, isOpen: flag.kind != .bool))
            \(self.extra(.info, self.say("Name, owner, tags", "Nombre y etiquetas"), flag.name, self.guarded(fields.about, by: .prepare)))
            \(self.extra(.sets, self.say("Advanced", "Avanzado"), self.say("How users are assigned to percentages", "Cómo se asignan los usuarios a los porcentajes"), self.guarded(fields.advanced)))</ol>
            \(self.saveBar(needs: .prepare))</form>
            <section class="why effect" aria-labelledby="effect-title"><h2 id="effect-title">\(self.say("Effect of your changes", "Efecto de tus cambios"))</h2>
            <div id="effect" role="status"><p>\(self.say("No changes yet.", "Aún no hay cambios."))</p>\(TestUsers(context: self.context).results(of: flag))</div>
            <a class="link" href="\(self.link(.playground, query: [("flag", flag.key.rawValue)]))">\(icon: .person)\(self.say("Add a test user", "Agregar un usuario de prueba"))</a></section></div>
            """
    }

    private var rights: HTML {
        guard self.context.may(.prepare) else {
            return self.readOnlyNotice(self.proposable(self.flag.rightToEdit))
        }
        guard self.flag.status != .draft, let advice = self.whoMay(self.proposable(.release)) else {
            return ""
        }
        let text = self.say(
            "You can change the name, owner and tags, but not who gets the flag.",
            "Puedes cambiar el nombre, el responsable y las etiquetas, pero no quién recibe el flag."
        )
        return .notice(.lock, "<b>\(text)</b> \(advice)")
    }

    /// Inputs that are disabled without a right; by default that to change the flag's targeting.
    private func guarded(_ fields: HTML, by right: AccessAction? = nil) -> HTML {
        self.context.may(self.proposable(right ?? self.flag.rightToEdit))
            ? fields : "<fieldset class=\"locked\" disabled>\(fields)</fieldset>"
    }

    /// A part that is no step of the evaluation.
    private func extra(
        _ icon: PanelIcon,
        _ title: String,
        _ summary: String,
        _ body: HTML,
        isOpen: Bool = false
    ) -> HTML {
        """
        <li class="extra"><details\(if: isOpen, " open")><summary><span class="no">\(icon: icon)</span><span class="q"><b>\(title)</b>\
        <span>\(summary)</span></span>\(icon: .down)</summary><div class="edit">\(body)</div></details></li>
        """
    }
}
