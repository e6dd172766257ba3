internal import BanderaWire
internal import Experiments
internal import Flags
internal import Markup

/// The report of an experiment or a guarded release: the recommendation first, then its evidence.
struct ExperimentPage: PanelPage {
    let context: PanelContext
    private let experiment: Experiment
    private let charts: ReleaseCharts?

    init(_ context: PanelContext) async throws {
        guard let id = UInt64(context.address.rest[0]) else { throw Status(code: .notFound) }
        self.context = context
        let experiment = try await context.experiment(Revision(id))
        self.experiment = experiment
        self.charts = await ReleaseCharts(context, experiment)
    }

    var title: String {
        (self.experiment.isRelease ? "Guardrails: " : self.say("Experiment: ", "Experimento: "))
            + self.experiment.flag.rawValue
    }
    var scripts: [String] { self.experiment.isRelease ? ["charts.js"] : [] }
    var style: String { "experiment" }
    private var wording: ExperimentWording { self.wording(for: self.experiment.plan) }

    var contents: HTML {
        let (context, experiment) = (self.context, self.experiment)
        let plan = ExperimentPlanView(context: context, plan: experiment.plan)
        let guardrails = GuardrailsView(context: context)
        let history = ExperimentHistory(context: context, experiment: experiment)
        let intervals = self.section(
            "intervals",
            self.say("Change against the control group", "Cambio frente al grupo de control"),
            IntervalsView(context: context, experiment: experiment).html
        )
        let columns: [HTML] = [
            self.section("trust", self.say("Can it be trusted?", "¿Es confiable?"), self.trust),
            "\(intervals)\(self.section("guardrails", "Guardrails", guardrails.states(of: experiment)))",
        ]
        return """
            \(self.head)
            <section class="now \(experiment.icon.rawValue)" aria-labelledby="verdict">\(icon: experiment.icon)
            <div><h1 id="verdict">\(self.wording.headline(self.named(experiment)))</h1><p>\(self.wording.reason(experiment))</p>
            <small>\(plan.progress(of: experiment))</small></div></section>
            \(ExperimentChoices(context: context, experiment: experiment).html)
            \(self.section("over-time", self.say("Over time", "A lo largo del tiempo"), self.charts?.html ?? ""))
            \(ArmsView(context: context, experiment: experiment).html)
            \(self.furtherFigures)
            <div class="cols">\(each: columns.filter { !$0.text.isEmpty }, { "<div>\($0)</div>" })</div>
            \(if: !experiment.isRelease, self.section("plan", "Plan", plan.html))
            \(self.section("days", history.title, history.html))
            \(self.section("decisions", guardrails.decisionsTitle, guardrails.decisions(of: experiment)))
            \(StatisticsView(context: context, experiment: experiment).html)
            """
    }

    /// The secondary goals, and the way to other metrics and to segments.
    private var furtherFigures: HTML {
        guard let result = self.experiment.result, result.isComparable,
            self.experiment.plan.bandit == nil
        else { return "" }
        let title = self.say("Secondary goals", "Objetivos secundarios")
        let comparisons = result.secondaryGoals.count * (self.experiment.plan.variations.count - 1)
        let table = self.table(
            result.secondaryGoals,
            by: .total,
            comparisons: comparisons,
            label: title
        )
        let link = self.link(
            .events,
            "breakdown",
            query: [("experiment", self.experiment.id.description), ("by", "plan")]
        )
        return """
            \(if: result.isFromEngine, .notice(.info, "\(self.wording.engineNote)"))\(self.section("secondary", title, comparisons > 0 ? table : ""))
            <p class="after noprint"><a href="\(link)">\(self.say("Other metrics, and results by plan, region or company", "Otras métricas, y resultados por plan, región o empresa"))</a></p>
            """
    }

    private var head: HTML {
        let list: PanelSection = self.experiment.isRelease ? .releases : .experiments
        return """
            <div class="head"><p class="crumbs"><a href="\(self.link(list))">\(list.label(in: self.format.language).name)</a>\
            \(icon: .right)\(self.flagWords.anchor(self.experiment.flag))\
            <span class="printed"> · \(self.environment.description) · \(self.format.date(self.context.now)) \
            \(self.format.clock(self.context.now))</span></p>
            <button class="button scripted noprint" type="button" data-print>\(icon: .print)\(self.say("Print", "Imprimir"))</button></div>
            """
    }

    private var trust: HTML {
        let rows = self.wording.trustChecks(self.experiment, now: self.context.now).map {
            check -> HTML in
            let icon: PanelIcon =
                switch check.answer {
                case .yes: .good
                case .no: .warn
                case .notYet: .clock
                case .unknown: .info
                }
            return .check(
                icon,
                check.question,
                detail: check.detail,
                answer: self.wording.name(check.answer)
            )
        }
        let hasPhases = self.experiment.phase != self.experiment.id
        let since = self.format.moment(self.experiment.phaseStartedAt)
        let scope = self.say(
            "These checks cover the last step or period, since \(since).",
            "Estas verificaciones cubren el último paso o periodo, desde el \(since)."
        )
        return
            "\(HTML.checks(rows))\(if: hasPhases && !rows.isEmpty, "<p class=\"after\">\(scope)</p>")"
    }

    /// A section without contents is left out.
    private func section(_ id: String, _ title: String, _ contents: HTML) -> HTML {
        "\(if: !contents.text.isEmpty, "<section id=\"\(id)\"><h2>\(title)</h2>\(contents)</section>")"
    }
}
