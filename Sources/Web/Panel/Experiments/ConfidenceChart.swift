internal import Flags
internal import Markup

/// The interval of one variation's relative change after each day.
struct ConfidenceChart {
    struct Point {
        let label: String
        let lift: ResultInterval
        let tone: String
    }

    /// The days on which a comparison was possible, and then the latest result.
    let points: [Point]
    private let format: ReaderFormat

    private static let labelsMax = 10

    init(_ experiment: Experiment, variation: String, format: ReaderFormat) {
        let say = format.language.either
        let days = experiment.checkpoints.map {
            (format.whole($0.time.milliseconds(since: experiment.startedAt) / 86_400_000), $0.goal)
        }
        let latest = (
            experiment.isRunning ? say("now", "ahora") : say("end", "final"),
            experiment.result?.goal ?? []
        )
        self.format = format
        self.points = (days + [latest]).compactMap { label, arms in
            guard let arm = arms.first(where: { $0.variation == variation }), let lift = arm.lift
            else { return nil }
            return Point(label: label, lift: lift, tone: experiment.tone(of: arm))
        }
    }

    func svg(label: String) -> HTML {
        let scale = IntervalScale(self.points.map(\.lift))
        let y = { scale.position($0, from: 190, to: 19) }
        let rules = scale.ticks.map { tick -> HTML in
            """
            <line class="\(tick == 0 ? "zero" : "rule")" x2="100%" y1="\(y(tick))" y2="\(y(tick))"/>\
            <text y="\(y(tick))" dy="-4">\(tick == 0 ? "0" : self.format.change(tick))</text>
            """
        }
        let count = self.points.count
        let marks = self.points.enumerated().map { index, point -> HTML in
            let x = "\(Double(120 + 880 * (2 * index + 1) / (2 * count)) / 10)%"
            let isLabelled = (count - 1 - index).isMultiple(of: (count - 1) / Self.labelsMax + 1)
            return """
                <g class="\(point.tone)"><line class="range" x1="\(x)" x2="\(x)" y1="\(y(point.lift.lower))" y2="\(y(point.lift.upper))"/>\
                <circle cx="\(x)" cy="\(y(point.lift.estimate))" r="3.5"/></g>\
                \(if: isLabelled, "<text x=\"\(x)\" y=\"206\" text-anchor=\"middle\">\(point.label)</text>")
                """
        }
        return "<svg height=\"210\" role=\"img\" aria-label=\"\(label)\">\(rules)\(marks)</svg>"
    }
}
