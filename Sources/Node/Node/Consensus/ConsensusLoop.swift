internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaTransport
internal import FlagStore
internal import Flags
internal import Logging
internal import Measurement
internal import NIOCore
internal import Operations
internal import Raft
internal import Replica
internal import Service

/// Performs what a `Replica` decides: on the log thread, the record store's thread, the links to
/// the peers and the client loops.
///
/// MUST only be used on its event loop.
///
/// Everything that happens in one tick of the event loop is put into the replica first and
/// performed once, so that entries, messages and answers travel in batches.
package final class ConsensusLoop {
    /// The threads and connections that it drives.
    ///
    /// Set once, before the first turn. A class, because each turn would copy a structure.
    final class Ports {
        let configuration: NodeConfiguration
        let log: LogThread
        let ledger: LedgerThread
        let applier: JobThread
        /// Copies the record store for others.
        let source: SnapshotSource
        /// Receives a copy from another.
        let sink: SnapshotSink
        let backups: BackupCopier
        let clients: [ClientPort]
        let metrics: NodeMetrics
        let clientLevels: ClientLevels
        let admission: GrowthAdmission
        let uptimeFile: UptimeFile
        /// Writes small files that consensus does not wait for.
        let marks: JobThread
        let events: EventKeeper
        /// Submits a write in the cluster's name.
        let write: @Sendable (WriteRequest) -> Void
        /// Those that the cluster revoked are refused on all connections.
        let certificates: NodeCertificates
        let network: any PeerNetwork
        /// Called once when the node can not go on.
        let fail: @Sendable (NodeError) -> Void

        init(
            configuration: NodeConfiguration,
            log: LogThread,
            ledger: LedgerThread,
            applier: JobThread,
            source: SnapshotSource,
            sink: SnapshotSink,
            backups: BackupCopier,
            clients: [ClientPort],
            metrics: NodeMetrics,
            clientLevels: ClientLevels,
            admission: GrowthAdmission,
            uptimeFile: UptimeFile,
            marks: JobThread,
            events: EventKeeper,
            write: @escaping @Sendable (WriteRequest) -> Void,
            certificates: NodeCertificates,
            network: any PeerNetwork,
            fail: @escaping @Sendable (NodeError) -> Void
        ) {
            self.configuration = configuration
            self.log = log
            self.ledger = ledger
            self.applier = applier
            self.source = source
            self.sink = sink
            self.backups = backups
            self.clients = clients
            self.metrics = metrics
            self.clientLevels = clientLevels
            self.admission = admission
            self.uptimeFile = uptimeFile
            self.marks = marks
            self.events = events
            self.write = write
            self.certificates = certificates
            self.network = network
            self.fail = fail
        }
    }

    let eventLoop: any EventLoop
    var replica: Replica
    let time: NodeTime
    let logger: Logger
    var ports: Ports?
    /// The connections that this node opens, to all other members.
    var links: [NodeID: any PeerChannel] = [:]
    /// The calls that other nodes opened: the way back to one that is not among the members.
    var callers: [NodeID: ServerCall] = [:]
    var isTurnScheduled = false
    var timer: Scheduled<Void>?
    var timerDue = Tick.never
    /// Nodes that hold another cluster's log, and when they last said so.
    private var foreign: [NodeID: NIODeadline] = [:]
    /// Who led when that was last logged.
    var reportedLeader: NodeID?
    var isTimingReported = false
    /// The format level that the node started with, or has last logged.
    private var format: UInt32
    /// The revocations that connections go by.
    private var revocations: [CertificateRevocation] = []
    var views: [CallID] = []
    /// What was written to the log since the start.
    var logWork = LogWork()
    var metrics = ConsensusMetrics()
    var activity = NodeActivity()
    /// Answers that need no decision of the replica.
    var refusals: [Reply] = []
    /// What waits for room on a full disk: the log, the record store.
    private var full: Set<String> = []
    private var retrying: Set<String> = []
    /// Whether it was said that this node's own clock is wrong.
    private var isClockReported = false
    /// Applied and not yet given to the record store, and the revision they lead up to.
    var records: [AppliedRecord] = []
    var recordsThrough: Revision?
    /// Up to where somebody waits for the record store; `nil` while nobody does.
    var recordsWanted: Revision?
    var isRecordLotScheduled = false
    var isRecordDelayLimited = false
    /// Whoever waits for this node to be ready to stop.
    var stopping: EventLoopPromise<StopOutcome>?

    init(eventLoop: any EventLoop, replica: Replica, time: NodeTime, logger: Logger) {
        self.eventLoop = eventLoop
        self.replica = replica
        self.format = replica.store.cluster.format
        self.time = time
        self.logger = logger
    }

    func start(_ ports: Ports) {
        precondition(self.ports == nil, "the consensus loop was started twice")
        self.ports = ports
        self.activity.meter = UptimeMeter(lastUp: ports.uptimeFile.timeAtStart)
        self.scheduleTurn()
    }

    func stop() {
        self.timer?.cancel()
        self.timer = nil
        for link in self.links.values { link.stop() }
        self.links = [:]
        self.submitRecords()
        self.ports?.ledger.submit(.retry)
        self.ports = nil
        self.stopping?.succeed(.ready)
        self.stopping = nil
    }

    /// Hands leadership over, if this node has it; the future always succeeds, before long.
    func prepareToStop() -> EventLoopFuture<StopOutcome> {
        let promise = self.stopping ?? self.eventLoop.makePromise(of: StopOutcome.self)
        guard self.ports != nil else {
            promise.succeed(.ready)
            return promise.futureResult
        }
        if self.stopping == nil {
            self.stopping = promise
            self.replica.prepareToStop(now: self.now)
            let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
            let wait =
                TimeAmount.milliseconds(Int64(ReplicaLimits.stopMillisecondsMax))
                + NodeLimits.stopReserve
            self.eventLoop.scheduleTask(in: wait) {
                bound.value.stopped(.impossible("it took too long"))
            }
            self.scheduleTurn()
        }
        return promise.futureResult
    }

    func stopped(_ outcome: StopOutcome) {
        self.stopping?.succeed(outcome)
        self.stopping = nil
    }

    /// Ends at once: nothing more is acknowledged, and nobody is told that this node still lives.
    func fail(_ error: NodeError) {
        guard let ports = self.ports else {
            // The node stops already: nobody else would say so.
            self.logger.error("a node that stops failed", metadata: ["error": "\(error)"])
            return
        }
        self.records = []
        self.recordsThrough = nil
        self.stop()
        ports.fail(error)
    }

    /// The monotonic clock, as the replica counts it.
    var now: Tick { self.time.clock.tick }
}

// MARK: - The time

extension ConsensusLoop {
    /// Tells the other loops the cluster's time, and the operator once that this node's clock is
    /// wrong.
    func followClock() {
        let clock = self.replica.clock
        self.time.follow(clock)
        guard clock.isOwnWrong != self.isClockReported else { return }
        self.isClockReported = clock.isOwnWrong
        guard clock.isOwnWrong else {
            self.logger.notice("the clock of this node is right again")
            return
        }
        self.logger.error(
            """
            the clock of this node is wrong: it differs from the clocks of the other voters, and the \
            node uses theirs; correct it, and check that NTP runs
            """,
            metadata: ["seconds_ahead": "\(clock.aheadMilliseconds / 1_000)"]
        )
    }
}

// MARK: - Another cluster

extension ConsensusLoop {
    /// The nodes of another cluster that still call this one.
    var foreignPeers: [NodeID] {
        let recent = self.foreign.filter { self.eventLoop.now < $0.value + .seconds(15) }
        return Array(recent.keys.sorted().prefix(NodeLimits.membersMax))
    }

    /// Tells the operator once that a node was founded apart from this one.
    func reportForeign(_ peer: NodeID) {
        guard self.foreign.updateValue(self.eventLoop.now, forKey: peer) == nil else { return }
        let advice =
            self.ports?.configuration.group == nil
            ? "a node joins with an empty data folder, \"join\": true, and without --initialize"
            : "empty the volumes of the cluster that you do not keep; after a restore, all others"
        self.logger.error(
            """
            this node and another one hold the logs of two clusters and do not listen to each other: \
            \(advice)
            """,
            metadata: ["peer": "\(peer.rawValue)"]
        )
    }
}

// MARK: - The format level

extension ConsensusLoop {
    /// Tells the operator when the level has risen.
    func followFormat() {
        let format = self.replica.store.cluster.format
        guard format != self.format else { return }
        self.logger.notice(
            "format level raised",
            metadata: ["from": "\(self.format)", "to": "\(format)"]
        )
        self.format = format
    }
}

// MARK: - Revoked certificates

extension ConsensusLoop {
    /// Has all connections go by the revocations that this node has applied.
    func followRevocations() {
        let revocations = self.replica.store.cluster.revocations
        guard revocations != self.revocations else { return }
        self.revocations = revocations
        self.ports?.certificates.follow(revocations)
    }

    /// Another node says that it no longer accepts the certificate of this one.
    func reportRevocation() { self.ports?.certificates.reportRevocation() }
}

extension TransportError {
    /// Whether the other side refused our certificate because it was revoked.
    var saysRevoked: Bool { (self.cause as? TLSError)?.code == .ownRevoked }
}

// MARK: - A full disk

extension ConsensusLoop {
    func reportDiskFull(
        _ store: String,
        _ description: String,
        retry: @escaping @Sendable (Ports) -> Void
    ) {
        if self.full.insert(store).inserted {
            self.replica.isDiskFull = true
            self.logger.error(
                "the disk is full: this node acknowledges nothing until there is room; free some",
                metadata: ["store": "\(store)", "error": "\(description)"]
            )
        }
        self.retryLater(store, retry)
    }

    /// One retry at a time: work that arrives meanwhile fails too and must not start its own.
    func retryLater(_ store: String, _ retry: @escaping @Sendable (Ports) -> Void) {
        guard self.retrying.insert(store).inserted else { return }
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.eventLoop.scheduleTask(in: NodeLimits.writeRetryInterval) {
            bound.value.retrying.remove(store)
            if let ports = bound.value.ports { retry(ports) }
        }
    }

    func reportRoom(for store: String) {
        guard self.full.remove(store) != nil else { return }
        self.replica.isDiskFull = !self.full.isEmpty
        self.logger.notice("the disk has room again", metadata: ["store": "\(store)"])
    }
}

@available(*, unavailable)
extension ConsensusLoop: Sendable {}
