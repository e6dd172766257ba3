internal import Markup

extension DrillPage {
    /// What the load measured over time.
    var charts: HTML {
        let series = self.report.series
        guard !series.isEmpty else { return "" }
        var charts = [self.throughput, self.errors]
        if series.contains(where: { $0.maxLatency != nil }) { charts.append(self.latency) }
        if series.contains(where: { $0.evaluated > 0 || $0.evaluationsFailed > 0 }) {
            charts.append(self.evaluations)
        }
        return "<div class=\"charts\">\n\(charts.map(\.html))</div>"
    }

    private var throughput: DrillChart {
        let rates = self.rates(\.acknowledged)
        let usual = NumberText.text(Self.middle(rates))
        return self.chart(
            .writeThroughput,
            [DrillChart.Line(.writesPerSecond, rates, sum: usual)]
        )
    }

    private var errors: DrillChart {
        self.chart(
            .errors,
            [
                self.counts(.retried, \.retried, self.report.writes.retried),
                self.counts(.failed, \.failed, self.report.writes.failed),
            ],
            isCount: true
        )
    }

    private var latency: DrillChart {
        let medians = self.report.series.map(\.medianLatency)
        let slowest = self.report.series.map(\.maxLatency)
        let text = { self.words.duration(milliseconds: $0) }
        return self.chart(
            .latency,
            [
                DrillChart.Line(.median, medians, sum: text(Self.middle(medians))),
                DrillChart.Line(
                    .slowest,
                    slowest,
                    sum: text(slowest.compactMap(\.self).max() ?? 0)
                ),
            ],
            text: text
        )
    }

    private var evaluations: DrillChart {
        self.chart(
            .evaluations,
            [
                self.counts(.answered, \.evaluated, self.report.evaluations.answered),
                self.counts(.failed, \.evaluationsFailed, self.report.evaluations.failed),
            ],
            isCount: true
        )
    }

    // MARK: - Parts

    private func chart(
        _ title: DrillWords.Label,
        _ lines: [DrillChart.Line],
        isCount: Bool = false,
        text: @escaping (Double) -> String = { NumberText.text($0) }
    ) -> DrillChart {
        DrillChart(
            title: title,
            lines: lines,
            intervals: self.report.series,
            faults: self.report.faults,
            words: self.words,
            isCount: isCount,
            text: text
        )
    }

    /// A number for each interval, and that of the whole drill.
    private func counts(
        _ name: DrillWords.Label,
        _ number: KeyPath<DrillReport.Interval, Int>,
        _ all: Int
    ) -> DrillChart.Line {
        let numbers = self.report.series.map { Double($0[keyPath: number]) }
        return DrillChart.Line(name, numbers, sum: self.words.number(all))
    }

    /// How often something happened in a second of each interval.
    private func rates(_ number: KeyPath<DrillReport.Interval, Int>) -> [Double?] {
        self.report.series.map { interval in
            interval.length > 0
                ? Double(interval[keyPath: number]) / interval.length * 1_000 : nil
        }
    }

    /// The median: the usual value, whatever the faults did to a few intervals.
    private static func middle(_ values: [Double?]) -> Double {
        let values = values.compactMap(\.self).sorted()
        return values.isEmpty ? 0 : values[values.count / 2]
    }
}
