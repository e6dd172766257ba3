/// Every bound of this module, in one place.
package enum ClientLimits {
    /// How long before its end it is told that a token or a certificate expires.
    package static let expiryNotice = Duration.seconds(14 * 86_400)
    /// How often it is looked whether it is time to tell.
    package static let expiryInterval = Duration.seconds(86_400)
    /// Endpoints that a configuration or a topology may name.
    package static let endpointsMax = 256
    /// Endpoints that are dialled at one time.
    package static let dialsMax = 4
    /// By how many microseconds, at least, a node must be nearer for a client to move there.
    package static let nearerMicrosecondsMin: Int64 = 10_000
    /// Round trips that are remembered of a node, and how many in a row must show that it is nearer.
    package static let roundTripSamples = 8
    package static let roundTripConfirmations = 3
    /// How often a node is measured again that is not nearer than the current one.
    package static let remeasureMilliseconds: Int64 = 300_000
    /// How often a connected client asks who the nodes are.
    package static let topologyIntervalMilliseconds: Int64 = 30_000
    /// How often the client notes that it runs, and the shortest pause that counts as a freeze.
    static let pulseMilliseconds: Int64 = 1_000
    static let freezeMillisecondsMin: Int64 = 5_000
    /// The name of the application, and the key of a failed evaluation.
    static let nameBytesMax = 128
    /// The different failed evaluations of one report, and those that are logged.
    static let failuresMax = 200
    /// A flush repeats the reports that a node may still hold only in memory: so many, of this age.
    static let uncommittedReportsMax = 32
    static let uncommittedMilliseconds: Int64 = 15_000
    /// How long each dial of a command is ahead of the next one, so that a tie keeps the order.
    package static let headStartMilliseconds: Int64 = 10
    /// Nodes that a command dials at one time.
    package static let racersMax = 9
    /// How long a command looks for a node that is up to date before it shows a stale answer.
    package static let searchMilliseconds: Int64 = 1_000
    /// How long it shows stale answers before it looks again.
    package static let searchPauseMilliseconds: Int64 = 5_000
    /// Contexts whose last values a last-known-good file keeps.
    package static let contextsKeptMax = 8
    /// Bytes of a token.
    package static let tokenBytesMax = 8_192
    /// How often a file of flags is looked at for changes.
    package static let flagFileInterval = Duration.seconds(1)
    /// Flags of one environment that a client keeps.
    package static let flagsMax = 100_000
    /// Changes of partial messages that a client holds until the message that completes them.
    package static let heldChangesMax = 250_000
    /// Changes that wait for one consumer of `changes` before the oldest are dropped.
    package static let changesBufferedMax = 1_024
    /// Loops over events and updates at one time.
    package static let changeConsumersMax = 65_536
    /// Callers that may wait for readiness or a revision at one time.
    package static let waitersMax = 10_000
    /// Watch messages that the server may send before it is granted more.
    package static let watchCredit: UInt32 = 256
    /// Credit is given back in portions of this many messages.
    package static let watchCreditPortion: UInt32 = 64
    /// Revisions received before an acknowledgement is sent without waiting for its timer.
    package static let acknowledgementBatchMax = 64
    /// The least time between two acknowledgements that nobody waits for.
    package static let acknowledgementIntervalMilliseconds: Int64 = 1_000
    /// Bytes of a last-known-good file that are read back.
    package static let lastKnownGoodBytesMax = 256 << 20
    /// By how many milliseconds this machine's clock may differ from the cluster's time and still be
    /// what dates are compared with.
    package static let clockDifferenceMax: Int64 = 250
    /// Attempts of one administrative call, over all endpoints.
    package static let attemptsMax = 64
    /// Write sessions that are kept for later; more are opened while more writes are in flight.
    package static let sessionsRestingMax = 1_024
    /// Sessions that one write tries before it is given up.
    package static let sessionAttemptsMax = 4
    /// The bytes of a change set that lengthen its timeout by a millisecond, and the most that they add.
    package static let changeBytesPerMillisecond = 16
    package static let changeTimeMax = Duration.seconds(600)
    /// Doublings of a back-off before it stays at its maximum.
    package static let backoffDoublingsMax = 16
    /// How often all nodes are compared again when one could not hold its recording long enough.
    package static let verificationRoundsMax = 3
    /// How long one node may take for each step of a comparison; meanwhile the others hold.
    package static let verificationTimeout = Duration.seconds(4)
    /// How long a followed watch looks for another node before it counts as interrupted.
    package static let resumeTimeout = Duration.seconds(2)
    /// Segments of one environment that a client keeps.
    package static let segmentsMax = 20_000
    /// Tables that evaluations are counted in: threads that evaluate at one time find a free one.
    package static let usageStripes = 8
    /// Combinations of flag, variation, company, plan, role and region that one of those tables
    /// counts.
    package static let usageEntriesMax = 4_096
    /// Of those, combinations that are left for what had no room by itself.
    package static let usageOthersMax = 512
    /// Variations whose distinct users one of those tables keeps, 1 kB each.
    package static let usageSketchesMax = 1_024
    /// Combinations that wait to be reported.
    package static let usagePendingMax = 16_384
    /// Combinations of one report.
    package static let usageEntriesPerReportMax = 1_000
    /// Sketches of one report.
    package static let usageSketchesPerReportMax = 500
    /// The shortest time between two reports.
    package static let usageIntervalMin = Duration.milliseconds(10)
    /// How long a client that shuts down waits for its last report.
    package static let usageLastReportTimeout = Duration.seconds(1)
    /// How often exposures and outcomes of experiments are reported while there are any.
    package static let observationInterval = Duration.milliseconds(500)
    /// Units of experiments that one stripe records in that time.
    package static let unitsPerStripeMax = 16_384
    /// The bytes of raw events that wait in the recorder, and again for a report; about 70,000 events.
    static let rawEventBytesMax = 16 << 20
    /// The bytes of raw events in one report.
    static let rawEventBytesPerReportMax = 512 << 10
    /// Units that wait to be reported.
    package static let unitsPendingMax = 200_000
    /// Successive contexts of a client without rules whose events wait to be reported.
    package static let activitiesPendingMax = 64
    /// Combinations of flag and context that a middleware reports for one request.
    package static let readsPerRequestMax = 256
    /// The longest time after which a middleware reports a request that has not ended.
    static let requestTimeoutMax = Duration.seconds(86_400)
    /// How long the first connection waits for the last-known-good file.
    static let fileWaitMilliseconds: Int64 = 1_000
}
