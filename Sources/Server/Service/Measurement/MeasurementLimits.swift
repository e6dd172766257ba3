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
}
