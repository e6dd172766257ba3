internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Views

/// The errors and the latency of a guarded release over time, with the feature and without it.
///
/// The page needs `charts.js`.
struct ReleaseCharts: PanelView {
    let context: PanelContext
    private let experiment: Experiment
    private let usage: UsageReader.Sides
    /// The changes that began a step, oldest first.
    private let steps: [HistoryRow]

    /// `nil` for an experiment, and if the usage cannot be read: the page must work without it.
    init?(_ context: PanelContext, _ experiment: Experiment) async {
        let window = UsageWindow(
            from: experiment.startedAt,
            through: experiment.stoppedAt ?? context.now,
            now: context.now
        )
        guard experiment.isRelease, context.may(.readUsage),
            let usage = try? await UsageReader(context: context).sides(
                of: experiment.flag,
                control: experiment.control,
                in: window
            )
        else { return nil }
        let request = HistoryRequest(
            environment: context.environment,
            key: experiment.flag,
            limit: UInt32(PanelLimits.rowsMax),
            before: experiment.isRunning ? .zero : Revision(experiment.revision.rawValue + 1)
        )
        let rows = (try? await context.ask(request).rows) ?? []
        self.context = context
        self.experiment = experiment
        self.usage = usage
        self.steps = rows.reversed().filter { row in
            row.after.phase?.experiment == experiment.id
                && row.after.phase?.id != row.before?.phase?.id
        }
    }

    var html: HTML {
        let (feature, control) = (self.usage.feature, self.usage.control)
        let lines = [
            (name: self.say("With the feature", "Con la función"), usage: feature),
            (name: self.say("Without it", "Sin ella"), usage: control),
        ]
        let drawer = UsageCharts(self.context, window: feature.window)
        let measures = [UsageMeasure.errors, .latency].filter { measure in
            lines.contains { measure.value($0.usage.total) != nil }
        }
        guard !measures.isEmpty else { return "" }
        let charts = measures.map { measure -> HTML in
            var chart = drawer.chart(measure, lines, flag: self.experiment.flag)
            chart.headingLevel = 3
            chart.limit = self.limit(of: measure)
            chart.marks = self.decisions
            chart.stages = self.steps.compactMap {
                self.place(self.flagWords.percent($0.after.rollout), at: $0.time)
            }
            return chart.html
        }
        let scope = self.say(
            "The charts show all usage of the flag. Guardrails count only the users that the release divides.",
            "Los gráficos muestran todo el uso del flag. Los guardrails solo cuentan a los usuarios que el lanzamiento reparte."
        )
        return """
            <div class="charts">\(charts)</div><p class="after">\(scope)</p>\(if: feature.isCut, self.incompleteNotice)
            """
    }

    /// The lowest threshold on the measure itself; that of a percentile says nothing about a mean.
    private func limit(of measure: UsageMeasure) -> (value: Double, text: String)? {
        let metric: FlagMetric = measure == .errors ? .errorRate : .latency
        let guardrails = self.experiment.plan.guardrails.filter { $0.metric == metric }
        guard let threshold = guardrails.compactMap(\.threshold).min() else { return nil }
        let value = measure == .errors ? threshold * 100 : threshold
        return (value, self.say("limit ", "límite ") + self.text(value, as: measure))
    }

    /// Newest first, because a chart names only the first ones.
    private var decisions: [LineChart.Place] {
        self.experiment.decisions.reversed().compactMap { decision -> LineChart.Place? in
            let name: String? =
                switch decision.action {
                case .rollback: "rollback"
                case .pause: self.say("pause", "pausa")
                case .warn: self.say("warning", "advertencia")
                case nil: nil
                }
            return name.flatMap { self.place($0, at: decision.time) }
        }
    }

    private func place(_ text: String, at time: Timestamp) -> LineChart.Place? {
        let window = self.usage.feature.window
        return window.step(of: time).map { LineChart.Place(text, at: window.share($0)) }
    }
}
