internal import Experiments
internal import FlagStore
internal import Flags
internal import Markup

/// The form that starts an experiment; it first asks for the flag, whose variations it needs.
struct ExperimentStartPage: PanelPage {
    let context: PanelContext

    init(_ context: PanelContext) { self.context = context }

    var title: String { self.say("Start an experiment", "Iniciar un experimento") }
    var scripts: [String] { ["edit.js"] }

    /// A button that leads here.
    static func link(_ context: PanelContext) -> HTML {
        "<a class=\"button\" href=\"\(context.link(.experiments, "new"))\"\(context.needs(context.proposable(.release)))>\(icon: .split)\(Self(context).title)…</a>"
    }

    var contents: HTML {
        do {
            return try FlagQuestion.flag(in: self.context).map(self.form) ?? self.question.html()
        } catch {
            return self.question.html(refusal: error)
        }
    }

    private var question: FlagQuestion {
        FlagQuestion(
            context: self.context,
            title: self.title,
            purpose: self.say(
                "An experiment gives the variations of a flag to random groups, and measures which one does best.",
                "Un experimento reparte al azar las variaciones de un flag y mide cuál funciona mejor."
            )
        )
    }

    private func form(_ flag: Flag) -> HTML {
        """
        \(self.flagCrumbs(flag.key))<div class="head"><h1>\(self.title)</h1></div>
        \(self.readOnlyNotice(self.proposable(.release)))\(self.question.notices(flag))\(FlagNotices(context: self.context, flag: flag).html)
        <div class="flagcols"><form class="design" method="post" action="\(self.link(to: ExperimentStartAction.self))" data-edit data-preview="effect">
        \(HTML.hidden([("key", flag.key.rawValue)]))
        \(HTML.field(self.say("What do you expect?", "¿Qué esperas?"), "hypothesis", "", "maxlength=\"500\"", hint: self.say("Optional, such as: more people pay if the checkout is one page.", "Opcional, por ejemplo: más personas pagan si el pago ocupa una sola página.")))
        \(GoalChoices(context: self.context, flag: flag).html)
        \(self.groups(flag))\(self.length)\(GuardrailFields(context: self.context).html())\(self.options(flag))
        <div class="acts"><button class="button go"\(self.needs(self.proposable(.release)))>\(self.say("Review and start…", "Revisar e iniciar…"))</button>
        <a class="button" href="\(self.link(.experiments))">\(self.say("Cancel", "Cancelar"))</a></div></form>
        <section class="why effect" aria-labelledby="effect-title"><h2 id="effect-title">\(self.say("How long it will take", "Cuánto tardará"))</h2>
        <div id="effect" role="status">\(SizingView(context: self.context).unknown)</div></section></div>
        """
    }

    /// The variations, the off variation first.
    private static func names(_ flag: Flag) -> [String] {
        [flag.offVariation] + flag.variations.map(\.name).filter { $0 != flag.offVariation }
    }

    private func groups(_ flag: Flag) -> HTML {
        let names = Self.names(flag)
        let wording = self.wording(for: ExperimentPlan(variations: WeightedVariation.equal(names)))
        let weights = WeightedVariation.equal(names).map { arm -> HTML in
            let percent = Value.number(Double(arm.weight) * 100 / Double(WeightedVariation.total))
                .json
            return
                "\(HTML.hidden([("arm", arm.variation)]))\(HTML.field("\(wording.name(ofVariation: arm.variation)), %", "weight", percent, "type=\"number\" min=\"0\" max=\"100\" step=\"any\""))"
        }
        return """
            <fieldset><legend class="field">\(self.say("Who gets which version?", "¿Quién recibe cada versión?"))</legend><div class="row weights">\(weights)</div>
            <div class="row">\(HTML.field(self.say("Share of the audience that takes part, %", "Parte de la audiencia que participa, %"), "share", "100", "required inputmode=\"decimal\""))</div></fieldset>
            """
    }

    private var length: HTML {
        """
        <fieldset><legend class="field">\(self.say("How long should it run?", "¿Cuánto debe durar?"))</legend><div class="row">
        \(HTML.field(self.say("Current value of the metric", "Valor actual de la métrica"), "baseline", hint: self.say("Such as 12% or 48.5", "Por ejemplo, 12% o 48.5")))
        \(HTML.field(self.say("Smallest change that matters, %", "Menor cambio que importa, %"), "effect", "10", "inputmode=\"decimal\"", hint: self.say("10 means from 12 % to 13.2 %", "10 significa de 12 % a 13.2 %")))</div><div class="row">
        \(HTML.field(self.say("New people per day", "Personas nuevas por día"), "traffic", "", "type=\"number\" min=\"1\"", hint: self.say("Or companies, if you divide by company", "O empresas, si repartes por empresa")))
        \(HTML.field(self.say("Minimum days", "Días mínimos"), "days", "7", "type=\"number\" min=\"0\"", hint: self.say("7 covers every weekday", "7 cubre toda la semana")))</div></fieldset>
        """
    }

    private func options(_ flag: Flag) -> HTML {
        """
        <details><summary>\(self.say("For statisticians", "Para especialistas en estadística"))</summary><div class="row">
        \(HTML.choice(self.say("Control group", "Grupo de control"), "control", Self.names(flag).map { ($0, $0) }, chosen: flag.offVariation))
        \(HTML.field(self.say("Divide by", "Repartir por"), "unit", flag.bucketBy, "list=\"units\" class=\"code\"", hint: self.say("targetingKey is a person", "targetingKey es una persona")))
        \(HTML.datalist("units", ["targetingKey", "company"]))</div><div class="row">
        \(HTML.field(self.say("Standard deviation", "Desviación estándar"), "deviation", hint: self.say("Not needed for a conversion", "No hace falta para una conversión")))
        \(HTML.field(self.say("Conversion window", "Ventana de conversión"), "window", "", "placeholder=\"7d\"", hint: self.say("From the first exposure; a decision waits for it", "Desde la primera exposición; la decisión la espera")))</div><div class="row">
        \(HTML.field(self.say("Exclusive group", "Grupo exclusivo"), "group", "", "data-suggest=\"flag\"", hint: self.say("A flag with one variation per experiment", "Un flag con una variación por experimento")))
        \(HTML.field("Holdout", "holdout", "", "data-suggest=\"flag\"", hint: self.say("A flag that is off for those held out", "Un flag apagado para los excluidos")))</div><div class="row">
        \(HTML.field(self.say("Bandit: move traffic every", "Bandit: mover el tráfico cada"), "period", "", "placeholder=\"30m, 2h, 1d\"", hint: self.say("Leave empty for fixed groups", "Déjalo vacío para grupos fijos")))
        \(HTML.field(self.say("Bandit: smallest share, %", "Bandit: parte mínima, %"), "floor", "5", "inputmode=\"decimal\""))</div><div class="row">
        \(HTML.field(self.say("Risk of a false alarm, %", "Riesgo de falsa alarma, %"), "alpha", "", "inputmode=\"decimal\" placeholder=\"5\""))
        \(HTML.choice(self.say("Correction", "Corrección"), "correction", [("holm", "Holm"), ("fdr", "Benjamini–Hochberg")], chosen: "holm"))</div></details>
        """
    }
}
