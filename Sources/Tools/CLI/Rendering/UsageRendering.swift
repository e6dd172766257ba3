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
        let note =
            response.isCut
            ? "\nthe result is truncated: query a shorter period, a single flag or a single value"
            : ""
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

    /// The metrics of flags, a row each.
    static func document(_ response: MetricsResponse) -> Document {
        let table = Table(
            [
                .words("FLAG"), .numbers("EVALUATIONS"),
                .numbers("USERS"), .numbers("ERROR RATE"),
                .numbers("LATENCY IMPACT"), .numbers("ADOPTION"),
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
        return Document(table: table, json: response)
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
            ]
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
