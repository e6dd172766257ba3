package import FlagStore
package import Flags

/// The recent summaries and query results of one phase, from which a node makes its `Signals`.
///
/// Times are those of a monotonic clock, so a correction of the cluster's time makes no old result current.
package struct SignalHistory: Sendable {
    /// The time between two summaries of the window, and between two runs of a query.
    package static let interval = Duration.seconds(5)
    /// The age from which the result of a query is ignored.
    package static let readingLifetime = Duration.seconds(15)
    private static let window = Duration.milliseconds(Signals.windowMilliseconds)

    package let phase: Revision
    private let usageAtStart: ErrorUsage?
    /// Oldest first.
    private var summaries: [(time: Duration, summary: PhaseSummary)]
    private var readings: [String: (askedAt: Duration, reading: Signals.Reading)] = [:]
    /// For each query whose last result is not a value, the first such result in a row.
    private var failingSince: [String: Duration] = [:]

    /// Creates the history of a phase that began at `start`, with the flag's usage so far.
    package init(_ experiment: Experiment, start: Duration, usage: ErrorUsage? = nil) {
        self.usageAtStart = usage
        self.phase = experiment.phase
        self.summaries = [(start, PhaseSummary(experiment.plan))]
    }

    /// Moves the window.
    package mutating func observe(_ summary: PhaseSummary, at now: Duration) {
        if let last = self.summaries.last, now - last.time < Self.interval { return }
        self.summaries.removeAll { now - $0.time > Self.window }
        self.summaries.append((now, summary))
    }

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

    /// The start of the window and the current results.
    package func signals(at now: Duration) -> Signals {
        var signals = Signals(
            windowStart: self.summaries.first { now - $0.time <= Self.window }?.summary,
            readings: self.readings.mapValues {
                now - $0.askedAt < Self.readingLifetime
                    ? $0.reading : .problem("the last result is too old")
            }
        )
        signals.usageAtStart = self.usageAtStart
        for (query, last) in self.readings {
            let failing = last.askedAt - (self.failingSince[query] ?? last.askedAt)
            if failing >= Self.readingLifetime || now - last.askedAt > Self.window {
                signals.failingQueries.insert(query)
            }
        }
        return signals
    }
}
