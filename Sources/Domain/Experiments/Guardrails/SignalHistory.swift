package import Flags

/// The recent query results of one phase, from which a node makes its `Signals`.
///
/// Times are those of a monotonic clock, so a correction of the cluster's time makes no old result current.
package struct SignalHistory: Sendable {
    /// The time between two runs of a query.
    package static let interval = Duration.seconds(5)
    /// The age from which the result of a query is ignored.
    package static let readingLifetime = Duration.seconds(15)
    /// The age from which a query without any newer result counts as failing.
    private static let silence = Duration.seconds(60)

    package let phase: Revision
    private var readings: [String: (askedAt: Duration, reading: Signals.Reading)] = [:]
    /// For each query whose last result is not a value, the first such result in a row.
    private var failingSince: [String: Duration] = [:]

    /// Creates the history of a phase without results.
    package init(phase: Revision) { self.phase = phase }

    /// Keeps the result of a query, unless it was sent during another phase.
    package mutating func record(
        _ reading: Signals.Reading,
        of query: String,
        phase: Revision,
        askedAt: Duration
    ) {
        guard phase == self.phase else { return }
        self.readings[query] = (askedAt, reading)
        self.failingSince[query] =
            if case .value = reading { nil } else { self.failingSince[query] ?? askedAt }
    }

    /// When a query must run next.
    package func dueTime(of query: String) -> Duration {
        self.readings[query].map { $0.askedAt + Self.interval } ?? .zero
    }

    /// The current results.
    package func signals(at now: Duration) -> Signals {
        var signals = Signals(
            readings: self.readings.mapValues {
                now - $0.askedAt < Self.readingLifetime
                    ? $0.reading : .problem("the last result is too old")
            }
        )
        for (query, last) in self.readings {
            let failing = last.askedAt - (self.failingSince[query] ?? last.askedAt)
            if failing >= Self.readingLifetime || now - last.askedAt > Self.silence {
                signals.failingQueries.insert(query)
            }
        }
        return signals
    }
}
