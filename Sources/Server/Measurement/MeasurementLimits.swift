/// The intervals and limits of the intake and of queries.
package enum MeasurementLimits {
    /// How often counts are replicated.
    package static let usageInterval = Duration.seconds(5)
    /// The same while more waits than one batch holds.
    static let usageBehindInterval = Duration.seconds(1)
    /// How long observations of experiments wait for a log entry.
    package static let observationInterval = Duration.milliseconds(200)
    /// How long a node or relay that stops waits until its counts are replicated.
    package static let flushTimeout = Duration.seconds(1)
    /// A longer report in JSON is parsed on another thread.
    static let loopParsedBytesMax = 8 << 10
    /// Reports of one organization that wait for their commit.
    static let waitingReportsMax = 128
    /// Urgent changes whose delivery some client loop has not reported yet.
    static let deliveriesPendingMax = 256
    /// Breakdowns that run at the same time.
    static let breakdownsMax = 3
    /// The time after a flag's change in which a server's events may still be about the flag as it was.
    static let underWayMilliseconds: Int64 = 30_000
    /// Events that wait on a node for a log entry: so many of servers, and as many of `client_sdk` tokens.
    package static let eventsPendingMax = 400_000
    /// How much earlier than the node's clock a served evaluation is dated: the outcomes of its
    /// request may carry the request's start, or the time of a slower clock.
    static let servedLeadMilliseconds: Int64 = 2_000
    /// Served evaluations that are counted together.
    static let servedBatchMax = 256
    /// Events in one log entry, unless one report has more.
    static let eventsPerEntry = 4_096
    /// Tallies that one log entry writes: 320 KiB.
    static let marksPerEntryMax = 20_480
    /// The room that rows of usage leave in a log entry.
    static let observationAndMarkBytesMax = 704 << 10
    /// Refusals in a row after which a log entry overwrites the tallies of other nodes.
    static let eventConflictsMax = 3
    /// The events that one report may say that its SDK had no room for.
    static let reportDroppedMax: UInt64 = 1_000_000_000
    /// Bytes, rows and targeting keys of an SDK's report in JSON.
    static let reportBytesMax = 1 << 20
    static let reportRowsMax = 10_000
    static let reportKeysMax = 50_000
    /// Bytes of its id, and of its other strings.
    static let reportIDBytesMax = 128
    static let reportStringBytesMax = 1_024
    /// Phases in it that are not the current ones of their flags; each must be compiled.
    static let reportOtherPhasesMax = 256
}
