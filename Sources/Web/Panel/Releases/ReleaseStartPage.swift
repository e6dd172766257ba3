internal import Flags
internal import Markup

/// The form that starts a release.
struct ReleaseStartPage: PanelPage {
    let context: PanelContext

    init(_ context: PanelContext) { self.context = context }

    var title: String { self.say("Start a release", "Iniciar un lanzamiento") }
    var scripts: [String] { ["edit.js"] }

    /// A button that leads here.
    static func link(_ context: PanelContext, flag: String) -> HTML {
        """
        <a class="button" href="\(context.link(.releases, "new", query: [("flag", flag)]))"\(context.needs(.release))>\
        \(icon: .steps)\(Self(context).title)…</a>
        """
    }

    /// The experiment that the release continues.
    private var experiment: Experiment? {
        UInt64(self.context.parameter("experiment")).flatMap { self.storedExperiment(Revision($0)) }
    }

    private var subject: HTML {
        guard let experiment = self.experiment else {
            return
                "\(HTML.field("Flag", "key", self.context.parameter("flag"), "required list=\"flag-keys\" class=\"code\""))\(self.flagSuggestions)"
        }
        let (key, name) = (experiment.flag.rawValue, self.context.parameter("variation"))
        let text = self.tell(
            "This stops the experiment on <b>\(key)</b> and releases <b>\(name)</b>. Users are assigned anew, so some lose it until a later step.",
            "Esto detiene el experimento de <b>\(key)</b> y lanza <b>\(name)</b>. Los usuarios se reparten de nuevo: algunos la pierden hasta un paso posterior."
        )
        return
            "\(HTML.hidden([("experiment", experiment.id.description), ("variation", name)]))\(HTML.notice(.split, text))"
    }

    var contents: HTML {
        let words = ReleaseWords(context: self.context)
        let plans = [
            ("careful", self.say("Careful", "Con cuidado"), words.plan(.careful)),
            ("quick", self.say("Quick", "Rápido"), words.plan(.quick)),
            (
                "regions", self.say("By region", "Por región"),
                self.say(
                    "One region per day, each at 100 %",
                    "Una región por día, cada una al 100 %"
                )
            ),
            (
                "custom", self.say("Custom", "Personalizado"),
                self.say("Your own steps", "Tus propios pasos")
            ),
        ].map { value, name, text -> HTML in
            "<label><input type=\"radio\" name=\"plan\" value=\"\(value)\"\(if: value == "careful", " checked")><span><b>\(name)</b><small>\(text)</small></span></label>"
        }
        let steps = self.repeated(
            [("10", "1h"), ("50", "1d"), ("100", "")],
            blank: ("", ""),
            id: "new-step",
            add: self.say("Step", "Paso")
        ) { rollout, hold in
            """
            \(HTML.field(self.say("Percentage", "Porcentaje"), "rollout", rollout, "inputmode=\"decimal\""))\
            \(HTML.field(self.say("Then wait", "Luego esperar"), "hold", hold, "placeholder=\"30m, 2h, 1d\""))\
            \(HTML.field(self.say("Approvals", "Aprobaciones"), "approvals", "", "inputmode=\"numeric\""))\
            \(HTML.field(self.say("Evaluations", "Evaluaciones"), "evaluations", "", "inputmode=\"numeric\""))
            """
        }
        return """
            <form class="fast" method="post" action="\(self.link(to: ReleaseStartAction.self))" data-edit>
            <h1>\(self.title)</h1>\(self.readOnlyNotice(.release))
            \(self.subject)
            <fieldset class="plans"><legend class="field">\(self.say("How", "Cómo"))</legend>\(plans)</fieldset>
            <div data-if="regions">\(HTML.field(self.say("Regions, in order", "Regiones, en orden"), "regions", "", "placeholder=\"AR, CO, MX\""))</div>
            <div data-if="custom">\(steps)</div>
            \(GuardrailFields(context: self.context, isRelease: true, serversOnly: self.experiment?.plan.serversOnly == true).html(self.experiment?.plan.guardrails ?? []))
            \(if: self.hasChangeSets, ScheduleField(context: self.context).html())
            <div class="acts"><button class="button go"\(self.needs(.release))>\(self.say("Review and start…", "Revisar e iniciar…"))</button>
            <a class="button" href="\(self.link(.releases))">\(self.say("Cancel", "Cancelar"))</a></div></form>
            """
    }
}
