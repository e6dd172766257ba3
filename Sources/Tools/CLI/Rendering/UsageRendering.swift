internal import BanderaClientProtocol
internal import Flags

/// Prints usage and metrics.
enum UsageRendering {
    /// Usage, a row for each period, variation and value.
    static func document(_ response: UsageQueryResponse) -> Document {
        let table = Table(
            [
                .words("START"), .words("FLAG"),
                .words("VARIATION"), .words("VALUE"),
                .numbers("EVALUATIONS"), .numbers("VIEWS"),
                .numbers("CLICKS"), .numbers("CONVERSIONS"),
                .numbers("ERRORS"), .numbers("LATENCY"),
                .numbers("FEEDBACK"),
            ],
            rows: response.rows.map(self.cells)
        )
        var note = ""
        if response.isCut {
            note +=
                "\nthe result is truncated: query a shorter period, a single flag or a single value"
        }
        if response.hasExpired {
            note +=
                "\nthe oldest periods have expired: use a coarser --resolution, or leave out --by"
        }
        if response.mayBeInOthers {
            note +=
                "\nthere may be more: in this period, small values were counted together as \(UsageRow.others)"
        }
        return Document(text: table.text + note, json: response)
    }

    private static func cells(_ row: UsageRow) -> [String] {
        let counts = row.counts
        return [
            row.start.rfc3339, row.flag.rawValue, row.variation, row.value,
            String(counts.evaluations), String(counts.views), String(counts.clicks),
            String(counts.conversions), String(counts.errors),
            counts.latencies == 0
                ? "" : "\(counts.latencyMicroseconds / counts.latencies) µs",
            counts.feedbacks == 0
                ? ""
                : DecimalText.text(
                    Double(counts.feedbackThousandths) / Double(counts.feedbacks) / 1_000
                ),
        ]
    }

    /// The metrics of flags over their whole life, and of their variations in a period.
    static func document(_ response: MetricsResponse) -> Document {
        let table = Table(
            [
                .words("FLAG"), .numbers("EVALUATIONS"),
                .numbers("USERS"), .numbers("ERROR RATE"),
                .numbers("LATENCY IMPACT"), .numbers("EVER ADOPTED"),
                .numbers("FEEDBACK"), .words("UPDATED"),
            ],
            rows: response.metrics.map { metrics in
                [
                    metrics.flag.rawValue, String(metrics.usageCount), String(metrics.users),
                    metrics.errorRate.map(DecimalText.percent) ?? "unknown",
                    metrics.performanceImpact.map(DecimalText.percent) ?? "unknown",
                    metrics.adoptionRate.map(DecimalText.percent) ?? "unknown",
                    metrics.userFeedbackScore.map { DecimalText.text($0) } ?? "",
                    metrics.lastUpdated.rfc3339,
                ]
            }
        )
        guard let period = response.metrics.first?.period else {
            return Document(text: table.text + self.text(response.uncounted), json: response)
        }
        let text = """
            All time, users with and without the feature together:
            \(table.text)

            From \(period.from.rfc3339) to \(period.to.rfc3339), by variation:
            \(self.variations(of: response.metrics).text)
            """
        return Document(text: text + self.text(response.uncounted), json: response)
    }

    private static func variations(of metrics: [FeatureMetrics]) -> Table {
        var rows: [[String]] = []
        for flag in metrics {
            guard let period = flag.period else { continue }
            var adoption = [period.adoptionRate, period.latestAdoptionRate].map {
                $0.map(DecimalText.percent) ?? "unknown"
            }
            for one in period.variations {
                let figures = [
                    one.errorRate.map(DecimalText.percent),
                    one.latencyMilliseconds.map { "\(DecimalText.text($0)) ms" },
                    one.userFeedbackScore.map(DecimalText.text),
                ]
                let names = [
                    flag.flag.rawValue, one.variation.isEmpty ? "(failed)" : one.variation,
                    String(one.evaluations),
                ]
                rows.append(names + figures.map { $0 ?? "" } + adoption)
                // They are of the flag, so they stand once.
                adoption = ["", ""]
            }
        }
        return Table(
            [
                .words("FLAG"), .words("VARIATION"), .numbers("EVALUATIONS"),
                .numbers("ERROR RATE"),
                .numbers("LATENCY"), .numbers("FEEDBACK"), .numbers("FLAG'S ADOPTION"),
                .numbers("IN LATEST MINUTE"),
            ],
            rows: rows
        )
    }

    /// The uncounted events of an environment, to follow its metrics; empty if there are none.
    private static func text(_ uncounted: [EventCount]) -> String {
        guard !uncounted.isEmpty else { return "" }
        let table = Table(
            [.words("UNCOUNTED, ALL FLAGS"), .numbers("EVENTS"), .words("CAUSE")],
            rows: uncounted.map { [$0.cause, String($0.count), $0.explanation.english] }
        )
        return "\n\n" + table.text
    }

    /// The overview: names and values in rows.
    static func document(_ response: OverviewResponse) -> Document {
        let uptime = HoldText.text(
            milliseconds: Int64(clamping: response.uptimeMilliseconds / 1_000 * 1_000)
        )
        let table = Table(
            [.words("FIELD"), .words("VALUE")],
            rows: [
                ["ACTIVE FEATURES", String(response.activeFeatures)],
                ["PENDING RELEASES", String(response.pendingReleases)],
                ["ROLLBACK ALERTS", String(response.rollbackAlerts)],
                ["HEALTHY NODES", "\(response.healthyNodes) / \(response.nodes)"],
                ["COMPANIES", String(response.companies)],
                ["USERS", String(response.users)],
                ["UPTIME", uptime ?? "0s"],
                ["DROPPED USAGE", String(response.droppedUsage)],
                ["REVISION", response.revision.description],
            ] + (response.uptime.map(PlatformRendering.rows) ?? [])
        )
        return Document(table: table, json: response)
    }
}

/// Fractions with two decimals, for tables.
enum DecimalText {
    /// The number with at most two decimals.
    static func text(_ number: Double) -> String {
        guard number.isFinite, number.magnitude < 1e15 else { return "\(number)" }
        let hundredths = Int64((number * 100).rounded())
        let (whole, rest) = hundredths.magnitude.quotientAndRemainder(dividingBy: 100)
        let sign = hundredths < 0 ? "-" : ""
        guard rest != 0 else { return "\(sign)\(whole)" }
        let decimals = rest < 10 ? "0\(rest)" : rest % 10 == 0 ? "\(rest / 10)" : "\(rest)"
        return "\(sign)\(whole).\(decimals)"
    }

    /// A share of one, in percent.
    static func percent(_ share: Double) -> String { "\(self.text(share * 100)) %" }
}
