internal import Markup

/// Lines over the time of a drill, drawn as SVG, with the table of their values.
struct DrillChart {
    /// One value for each interval.
    struct Line {
        let name: DrillWords.Label
        /// `nil` where nothing was measured: the line has a gap there.
        let values: [Double?]
        /// What the legend says of all of them.
        let sum: String

        init(_ name: DrillWords.Label, _ values: [Double?], sum: String) {
            self.name = name
            self.values = values
            self.sum = sum
        }
    }

    let title: DrillWords.Label
    let lines: [Line]
    let intervals: [DrillReport.Interval]
    let faults: [DrillReport.Fault]
    let words: DrillWords
    /// Whether the values count what happened in an interval, whose length is said then.
    let isCount: Bool
    /// A value as people read it.
    let text: (Double) -> String

    /// The chart with its heading, its legend and its table.
    var html: HTML {
        let time = ChartAxis(
            from: self.intervals.first?.at ?? 0,
            to: self.intervals.last.map { $0.at + $0.length } ?? 1
        )
        var chart = LineChart(
            self.words[self.title],
            lines: self.lines.map {
                LineChart.Line(self.words[$0.name], $0.values, summary: $0.sum)
            },
            points: self.intervals.map {
                LineChart.Place(self.offset($0.at), at: time.share($0.at + $0.length / 2))
            },
            language: self.words.language,
            text: self.text
        )
        let faults = self.faults.filter { $0.fault != .nothing }
        chart.ticks = time.steps(most: 6).map {
            LineChart.Place(self.offset($0), at: time.share($0))
        }
        chart.shades = faults.map { (time.share($0.from), time.share($0.to)) }
        chart.marks = faults.map {
            LineChart.Place(self.words.name(of: $0.fault, $0.direction), at: time.share($0.from))
        }
        chart.note = self.period
        return chart.html
    }

    /// How long it is counted for each value.
    private var period: HTML {
        guard self.isCount, let length = self.intervals.first?.length else { return "" }
        let time = self.words.duration(milliseconds: length)
        return "<small>\(self.words.either("each point: \(time)", "cada punto: \(time)"))</small>"
    }

    /// The time from the first fault, with its sign.
    private func offset(_ milliseconds: Double) -> String {
        milliseconds == 0
            ? "0"
            : (milliseconds > 0 ? "+" : "") + self.words.duration(milliseconds: milliseconds)
    }
}
