package import Flags

/// What an SDK counted since its last report.
package struct UsageReport: Hashable, Sendable {
    /// One combination of flag, variation and who it was for.
    package struct Entry: Hashable, Sendable {
        package var key: UsageKey
        package var counts: UsageCounts

        package init(_ key: UsageKey, _ counts: UsageCounts) {
            self.key = key
            self.counts = counts
        }
    }

    /// Where the flags live.
    package var environment: EnvironmentID
    /// When the first of it happened, by the SDK's clock.
    package var start: Timestamp
    package var entries: [Entry]
    /// Who used what; each `environment` is the report's.
    package var sketches: [UsageSketch]
    /// What the SDK had no room to count.
    package var dropped: UInt64
    /// Drawn at random by each client; 0 when it does not say.
    package var client: UInt64
    /// The client's number of the report, from 1: under the same number it is counted once.
    package var number: UInt64
    /// Exposures and outcomes of experiments in the report's environment.
    package var observations: [Observations] = []
    /// The same from senders without rules.
    ///
    /// The report of a web page always has its user here.
    package var units: [UnitActivity] = []
    /// Whether the events of the units also count as usage; SDKs have added them to the entries.
    package var countsUnits = false
    /// Whether the node answers only after the report is committed.
    package var waitsForCommit = false
    /// Raw events, which count for nothing else.
    package var events: [RawEvent] = []
    /// The raw events that the SDK had no room for.
    package var eventsDropped: UInt64 = 0
    /// The application; empty if it has no name.
    package var application = ""
    /// The evaluations that returned the caller's default.
    package var failures: [FailedEvaluations] = []
    /// The whole report as an SDK has sent it over HTTP, until the node parses it; not on the wire.
    package var json: [UInt8]?
    /// The events in the rows of that text that the node could not use; not on the wire.
    package var malformed: UInt64 = 0

    package init(
        environment: EnvironmentID,
        start: Timestamp,
        entries: [Entry] = [],
        sketches: [UsageSketch] = [],
        dropped: UInt64 = 0,
        client: UInt64 = 0,
        number: UInt64 = 0
    ) {
        self.environment = environment
        self.start = start
        self.entries = entries
        self.sketches = sketches
        self.dropped = dropped
        self.client = client
        self.number = number
    }
}
