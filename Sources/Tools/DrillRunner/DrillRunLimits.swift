/// The bounds of a drill: everything that it waits for ends by itself.
package enum DrillRunLimits {
    /// TLS handshakes in flight at once.
    static let dialsMax = 64
    /// One attempt of a call before another node is asked.
    static let attemptMilliseconds: Int64 = 500
    /// A call that nobody answered for this long has failed.
    static let callMilliseconds: UInt64 = 10_000
    /// Between two attempts of one call.
    static let retryMilliseconds: Int64 = 5
    /// Between two attempts to connect to a node.
    static let redialMilliseconds: Int64 = 100
    /// Between two questions how a node is: while a leader is missing, and otherwise.
    static let urgentProbeMilliseconds: Int64 = 2
    static let probeMilliseconds: Int64 = 25
    /// Flags that are created; later writes change them.
    static let flagsMax: UInt64 = 18_000
    /// From the beginning of a drill to its first write, as a rule.
    static let startMilliseconds: Int64 = 3_000
    /// A drill that runs writes at least once in this time.
    static let writesExpectedWithin = Duration.seconds(1)
    /// How long nodes and links may take to become healthy before a drill is refused.
    static let settleTimeout = Duration.seconds(10)
    /// How long clients may take to connect before a drill begins.
    static let readyTimeout = Duration.seconds(30)
    /// How long the nodes may take until they are well again after the last fault.
    static let recoveryTimeout = Duration.seconds(120)
    /// How long clients may take to return to their region.
    static let returnTimeout = Duration.seconds(20)
    /// How long one node may take to list what it has.
    static let listTimeout = Duration.seconds(60)
    /// How often a leader is asked to hand over: the others may still lack something.
    static let transferAttemptsMax = 20
    static let transferInterval = Duration.milliseconds(250)
    /// How long a node may seem to be ill before a fault, and the drill goes on.
    static let ailingTimeout = Duration.seconds(2)
    /// How often it is told for which nodes a drill waits.
    static let tellInterval = Duration.seconds(5)
    /// Between two looks whether a node needs a snapshot.
    static let lookNanoseconds: UInt64 = 250_000_000
    /// Between two looks at the conditions that stop a drill.
    static let watchInterval = Duration.milliseconds(20)
    /// How long a certificate is valid that a drill lets expire: the node has to start with it, and its
    /// clients to return.
    static let certificateMilliseconds: Int64 = 15_000
    /// How long a node keeps a distance, and how often it is told again: it forgets it at a restart.
    static let distanceMilliseconds: Int64 = 10_000
    static let distanceInterval = Duration.milliseconds(500)
    /// Between two emergency rollbacks: shorter than a stall that they must notice.
    static let rollbackInterval = Duration.milliseconds(25)
    /// Between two rollbacks whose reach is checked, and the time for each: more than the lease of a lost node.
    static let reachInterval = Duration.milliseconds(500)
    static let reachTimeout = Duration.seconds(60)
    /// Beside change sets: the rollbacks in a row, and the longest pause after them.
    static let rollbacksPerBurst = 10
    static let burstPauseMax = Duration.seconds(3)
    /// One request of a greedy tenant, and a rollback beside it.
    static let greedyTimeout = Duration.seconds(120)
    /// The flags that a greedy tenant evaluates in one request.
    static let slowFlags = 5
    /// The flags in each environment of its change sets.
    static let flagsPerEnvironment = 10_000
    /// Large writes in flight at once, and the bytes of each value in them.
    static let bulkWritersMax = 8
    static let bulkValueBytes = 60_000
}
