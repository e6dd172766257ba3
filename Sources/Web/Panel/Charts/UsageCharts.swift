internal import FlagStore
internal import Flags
internal import Markup
internal import TimeZones

/// Draws charts that share the time axis of a window.
struct UsageCharts: PanelView {
    let context: PanelContext
    private let window: UsageWindow
    /// The name of each step.
    let labels: [String]
    private let ticks: [LineChart.Place]

    init(_ context: PanelContext, window: UsageWindow) {
        self.context = context
        self.window = window
        let own = context.format
        // Days of usage begin at midnight UTC.
        let isDaily = window.resolution == .day
        let format = ReaderFormat(
            language: own.language,
            region: own.region,
            zone: isDaily ? .utc : own.zone,
            now: own.now
        )
        let isShort = window.stepMilliseconds <= UsageResolution.hour.milliseconds
        let brief = isShort ? format.clock : format.day
        self.labels = window.starts.map(isShort || isDaily ? brief : format.moment)
        let parts = isShort ? 4 : 3
        self.ticks = (0...parts).map { part in
            let step = (part * (window.count - 1) + parts / 2) / parts
            return LineChart.Place(brief(window.start(step)), at: window.share(step))
        }
    }

    /// One line for each summary.
    ///
    /// The chart of errors marks the rollbacks of `flag`, or of all flags.
    func chart(
        _ measure: UsageMeasure,
        _ lines: [(name: String, usage: UsageSummary)],
        flag: FlagKey?
    ) -> LineChart {
        var chart = LineChart(
            self.name(of: measure),
            lines: lines.map { name, usage in
                LineChart.Line(
                    name,
                    usage.steps.map(measure.value),
                    summary: self.text(measure, of: usage.total)
                )
            },
            points: self.labels.enumerated().map { LineChart.Place($1, at: self.window.share($0)) },
            language: self.format.language,
            text: { self.text($0, as: measure) }
        )
        chart.ticks = self.ticks
        chart.isLastOpen = measure == .evaluations
        if measure == .errors { chart.marks = self.marks(of: flag) }
        return chart
    }

    private func marks(of flag: FlagKey?) -> [LineChart.Place] {
        let alerts = self.rollbackAlerts.filter { flag == nil || $0.flag == flag }
        return alerts.prefix(PanelLimits.highlightsMax).compactMap { alert in
            let key = alert.flag.rawValue
            let name = key.count > 18 ? key.prefix(17) + "…" : key
            return self.window.step(of: alert.raisedAt).map {
                LineChart.Place("rollback: \(name)", at: self.window.share($0))
            }
        }
    }
}

extension PanelView {
    /// The alerts of this environment's rollbacks, newest first.
    var rollbackAlerts: [Alert] {
        self.alerts(includeAcknowledged: true).filter(\.kind.isRollback)
    }
}

extension Alert {
    /// The time until the last acknowledgement of a subscriber; `nil` if there was none.
    var deliveryMilliseconds: Double? {
        self.deliveries.filter { $0.acknowledged > 0 }.map { Double($0.milliseconds) }.max()
    }
}
