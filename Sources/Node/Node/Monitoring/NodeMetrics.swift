internal import Raft
internal import Synchronization

/// The measurements of one node since it started.
///
/// Each thread writes to its own part, so threads compete only with a scrape. swift-metrics is not
/// used here: its backend is global, and several nodes can share a process.
final class NodeMetrics: Sendable {
    let startedAtMilliseconds = NodeClock.system.wallMilliseconds()
    let logAppends = DurationRecorder()
    let recordTransactions = DurationRecorder()
    /// Updated before each report about the nodes.
    let consensus = Mutex(ConsensusMetrics())
    let readiness = Mutex(Readiness())
    let backups = Mutex<BackupMetrics?>(nil)
    let loops = Mutex<[ClientMetrics]>([])

    /// Adds the measurements of a client loop.
    func addLoop() -> ClientMetrics {
        let loop = ClientMetrics()
        self.loops.withLock { $0.append(loop) }
        return loop
    }
}

/// The measurements of the consensus loop.
struct ConsensusMetrics: Sendable {
    var voters: [NodeID] = []
    var snapshotsInstalled = 0
    var recordStoreLag: UInt64 = 0
    private(set) var leaderChanges = 0
    private var leader: NodeID?

    /// Counts a change if `leader` differs from the last known leader.
    mutating func observe(leader: NodeID?) {
        guard let leader, leader != self.leader else { return }
        if self.leader != nil { self.leaderChanges += 1 }
        self.leader = leader
    }
}

/// The measurements of one client loop.
package final class ClientMetrics: Sendable {
    /// Counters and gauges.
    package struct Counts: Sendable {
        var requests = 0
        package var denied = 0
        var evaluations = 0
        var writesApplied = 0
        var writesRejected = 0
        var writesFailed = 0
        var connections = 0
        var handshakeFailures = 0
        var watchesOpened = 0
        var watchesEnded = 0
        var responses = ResponseCounts()
    }

    let writes = DurationRecorder()
    let pushes = DurationRecorder()
    private let state = Mutex(Counts())

    package init() {}

    var counts: Counts { self.state.withLock { $0 } }

    package func count(_ change: (inout Counts) -> Void) { self.state.withLock { change(&$0) } }
}
