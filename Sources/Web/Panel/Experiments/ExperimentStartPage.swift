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
        "<a class=\"button\" href=\"\(context.link(.experiments, "new"))\"\(context.needs(.release))>\(icon: .split)\(Self(context).title)…</a>"
    }

    var contents: HTML {
        let key = self.context.parameter("flag").trimmed
        do {
            return key.isEmpty ? self.question("") : self.form(try self.flag(named: key))
        } catch {
            return self.question(
                .notice(.warn, PanelFailure(error, language: self.format.language).detail)
            )
        }
    }

    private func question(_ problem: HTML) -> HTML {
        """
        <form class="fast"><h1>\(self.title)</h1>\(problem)
        \(HTML.field("Flag", "flag", self.context.parameter("flag"), "required list=\"flag-keys\" class=\"code\""))\(self.flagSuggestions)
        <div class="acts"><button class="button go">\(self.say("Continue", "Continuar"))</button></div></form>
        """
    }

    private func form(_ flag: Flag) -> HTML {
        """
        \(self.flagCrumbs(flag.key))<div class="head"><h1>\(self.title)</h1></div>
        \(self.readOnlyNotice(.release))\(FlagNotices(context: self.context, flag: flag).html)
        <div class="flagcols"><form class="design" method="post" action="\(self.link(to: ExperimentStartAction.self))" data-edit data-preview="effect">
        \(HTML.hidden([("key", flag.key.rawValue)]))
        \(HTML.field(self.say("Hypothesis", "Hipótesis"), "hypothesis", "", "maxlength=\"500\""))
        \(HTML.field(self.say("Goal", "Objetivo"), "goal", FlagMetric.conversion.text, "required list=\"metrics\" class=\"code\"", hint: self.say("For example: ", "Por ejemplo: ") + GuardrailFields.examples))
        \(self.groups(flag))\(self.length)\(GuardrailFields(context: self.context).html())\(self.options)
        <div class="acts"><button class="button go"\(self.needs(.release))>\(self.say("Review and start…", "Revisar e iniciar…"))</button>
        <a class="button" href="\(self.link(.experiments))">\(self.say("Cancel", "Cancelar"))</a></div></form>
        <section class="why effect" aria-labelledby="effect-title"><h2 id="effect-title">\(self.say("Length and power", "Duración y potencia"))</h2>
        <div id="effect" role="status">\(SizingView(context: self.context).unknown)</div></section></div>\(self.flagSuggestions)
        """
    }

    private func groups(_ flag: Flag) -> HTML {
        let names =
            [flag.offVariation] + flag.variations.map(\.name).filter { $0 != flag.offVariation }
        let weights = WeightedVariation.equal(names).map { arm -> HTML in
            let percent = Value.number(Double(arm.weight) * 100 / Double(WeightedVariation.total))
                .json
            return
                "\(HTML.hidden([("arm", arm.variation)]))\(HTML.field("\(arm.variation), %", "weight", percent, "type=\"number\" min=\"0\" max=\"100\" step=\"any\""))"
        }
        return """
            <fieldset><legend class="field">\(self.say("Groups", "Grupos"))</legend><div class="row weights">\(weights)</div>
            <div class="row">\(HTML.choice(self.say("Control group", "Grupo de control"), "control", names.map { ($0, $0) }, chosen: flag.offVariation))
            \(HTML.field(self.say("Share of the audience, %", "Parte de la audiencia, %"), "share", "100", "required inputmode=\"decimal\""))
            \(HTML.field(self.say("Unit", "Unidad"), "unit", flag.bucketBy, "list=\"units\" class=\"code\"", hint: self.say("targetingKey is a user", "targetingKey es un usuario")))
            \(HTML.datalist("units", ["targetingKey", "company"]))</div></fieldset>
            """
    }

    private var length: HTML {
        """
        <fieldset><legend class="field">\(self.say("Length", "Duración"))</legend><div class="row">
        \(HTML.field(self.say("Current value", "Valor actual"), "baseline", hint: self.say("Of the goal: 12% or 48.5", "Del objetivo: 12% o 48.5")))
        \(HTML.field(self.say("Change to detect, %", "Cambio por detectar, %"), "effect", "10", "inputmode=\"decimal\"", hint: self.say("10 means from 12 % to 13.2 %", "10 significa de 12 % a 13.2 %")))
        \(HTML.field(self.say("Standard deviation", "Desviación estándar"), "deviation", hint: self.say("Not needed for a conversion", "No hace falta para una conversión")))</div><div class="row">
        \(HTML.field(self.say("New units per day", "Unidades nuevas por día"), "traffic", "", "type=\"number\" min=\"1\"", hint: self.say("That could take part, at a share of 100 %", "Que podrían participar, con el 100 %")))
        \(HTML.field(self.say("Minimum days", "Días mínimos"), "days", "7", "type=\"number\" min=\"0\"", hint: self.say("7 covers every weekday", "7 cubre toda la semana")))
        \(HTML.field(self.say("Conversion window", "Ventana de conversión"), "window", "", "placeholder=\"7d\"", hint: self.say("From the first exposure; a decision waits for it", "Desde la primera exposición; la decisión la espera")))</div></fieldset>
        """
    }

    private var options: HTML {
        """
        <details><summary>\(self.say("Exclusive group, holdout, bandit, statistics", "Grupo exclusivo, holdout, bandit, estadística"))</summary><div class="row">
        \(HTML.field(self.say("Exclusive group", "Grupo exclusivo"), "group", "", "list=\"flag-keys\"", hint: self.say("A flag with one variation per experiment", "Un flag con una variación por experimento")))
        \(HTML.field("Holdout", "holdout", "", "list=\"flag-keys\"", hint: self.say("A flag that is off for those held out", "Un flag apagado para los excluidos")))</div><div class="row">
        \(HTML.field(self.say("Bandit: move traffic every", "Bandit: mover el tráfico cada"), "period", "", "placeholder=\"30m, 2h, 1d\"", hint: self.say("Leave empty for fixed groups", "Déjalo vacío para grupos fijos")))
        \(HTML.field(self.say("Bandit: smallest share, %", "Bandit: parte mínima, %"), "floor", "5", "inputmode=\"decimal\""))</div><div class="row">
        \(HTML.field(self.say("Risk of a false alarm, %", "Riesgo de falsa alarma, %"), "alpha", "", "inputmode=\"decimal\" placeholder=\"5\""))
        \(HTML.choice(self.say("Correction", "Corrección"), "correction", [("holm", "Holm"), ("fdr", "Benjamini–Hochberg")], chosen: "holm"))</div></details>
        """
    }
}
