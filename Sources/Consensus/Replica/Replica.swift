internal import BanderaWire
package import FlagStore
package import Flags
package import PeerProtocol
package import Raft

/// What a node does, without doing it: consensus, the state machine, the calls that wait for it,
/// and where an evaluation is sent.
///
/// Performs no I/O and reads no clock.
///
/// A shell feeds it everything that happened since the last turn and then performs what `turn`
/// returns. The simulator is another such shell.
package struct Replica {
    package let configuration: ReplicaConfiguration
    package internal(set) var raft: RaftNode
    package internal(set) var store: FlagStore

    /// Writes accepted here and not yet answered, by call.
    var pending: [CallID: PendingProposal] = [:]
    /// What they take of the queue.
    var shares = PendingShares()
    /// Calls among `pending` that no leader has been given yet, oldest first.
    var waiting: [CallID] = []
    /// After a refusal nothing is forwarded before this: the cluster is between two leaders, and
    /// writes that bounce between nodes would only keep it busy.
    var forwardNotBefore = Tick(0)
    /// Evaluations in flight to other nodes.
    var routed: [CallID: RoutedTarget] = [:]
    var links: PeerLinks
    /// The members' links, as of the last report.
    package internal(set) var connectivity = Connectivity([])
    /// The timing that the core was configured with.
    let baseTiming: RaftTiming
    var outboxes: Outboxes
    /// Who is who, by the newest and by the newest committed configuration.
    var cluster: ClusterView
    package internal(set) var topology: Topology
    var isTopologyNews = true

    /// Who leads or is about to, as of the last look.
    var leadership = Leadership(term: .zero, leader: nil)
    /// The leader that was given `pending`, as long as its connections have stayed open.
    var recipient: Leadership?
    /// The term of the last entry that was taken from `backlog`.
    var appliedTerm = Term.zero
    /// Reads that wait for an index.
    var reads: PendingReads
    /// Changes of the cluster that somebody at this node asked for.
    var administrations: [CallID: PendingAdministration] = [:]
    /// The change that this node is making as the leader.
    var job: AdministrationJob?
    var acquaintances = Acquaintances()
    /// Which starts and how much of the log each node is known to have had, this one included.
    var starts = StartRecords()
    var haltReason: HaltReason?
    var stopping: Stopping?
    var stopOutcome: StopOutcome?
    var isStopAnswered = false
    var leadershipWatch = LeadershipWatch()
    var conditionWatch = ConditionWatch()
    /// Whether a write to this node's disk waits for room, as the shell says.
    package var isDiskFull = false
    /// This node's scheduled backups, as the shell says.
    package var backups: Vitals.Backups?
    /// This node's outages and pushes, as the shell says.
    package var activity: Vitals.Activity?
    /// The older clients that the next vitals tell of, as the shell says.
    package var olderClients: [Vitals.OlderClients]?
    /// What the client loops were told last.
    var toldBehind = false
    /// What this node does on its own while it leads.
    var duties = Duties()
    /// The time that commands are stamped with and that dates are compared with.
    package internal(set) var clock = ClusterClock()

    var sender: SnapshotSender
    var receiver: SnapshotReceiver
    var compactor: Compactor
    /// Every so often it is looked whether the log may be compacted.
    var isCompactionDue = false
    /// What is sent after everything else of the turn.
    var snapshotSends: [PeerSend] = []
    /// What the core decided last, empty: only its buffers matter.
    var ready = Ready()
    /// Whether a snapshot took the state's place since the last publication.
    var isReplaced = false

    /// Applied, and perhaps not yet durable here: held back from the record store.
    var unrecorded: [AppliedRecord] = []
    /// The number of committed reservations after the state's revision.
    var reserved: UInt64 = 0
    /// The commands that another thread applies.
    var jobs = ApplyJobs()
    var backlog = ApplyBacklog()
    /// What this node has taken as the leader, and not appended yet.
    var held = HeldWrites()
    var recordedThrough: Revision
    var ledgerApplied: Revision
    /// Gathered for the turn's answer.
    var replies: [Reply] = []
    var changes: [Change] = []
    var changedOrganizations: Set<String> = []
    var nextVitals: Tick
    var lastTick = Tick(0)
    /// Whether this process began the cluster as one of its first members, so that there is no release to return to.
    let isFounder: Bool
    /// Memory for the messages inside log entries; shared by copies of this value, so a replica
    /// MUST stay on one thread.
    let arena = Arena()

    /// A replica whose store already holds everything up to the log's applied index.
    package init(
        configuration: ReplicaConfiguration,
        raft: RaftNode,
        store: FlagStore,
        now: Tick
    ) {
        precondition(raft.id == configuration.local.id, "the core belongs to \(raft.id)")
        precondition(
            raft.applied.rawValue == store.applied.rawValue,
            "the store is at \(store.applied), the core has applied \(raft.applied)"
        )
        self.configuration = configuration
        self.raft = raft
        self.isFounder =
            raft.last.index == .zero && raft.membership.configuration.members.contains(raft.id)
        self.baseTiming = raft.timing
        self.store = store
        self.recordedThrough = store.applied
        self.ledgerApplied = store.applied
        self.cluster = ClusterView(raft, bootstrap: configuration.bootstrap)
        self.topology = self.cluster.topology
        self.links = PeerLinks()
        let start = ProcessStart(configuration, last: raft.last)
        self.outboxes = Outboxes(diskID: configuration.local.diskID, start: start)
        self.nextVitals = now
        self.reads = PendingReads(incarnation: configuration.incarnation)
        self.sender = SnapshotSender(
            bytesPerSecond: configuration.snapshotBytesPerSecond,
            now: now
        )
        self.receiver = SnapshotReceiver(partial: configuration.partialSnapshot)
        self.compactor = Compactor(policy: configuration.compaction, applied: raft.applied)
        self.followTopology()
        self.followFormat()
        self.beginStartRecords(start)
    }

    /// When `tick` must be called next, if nothing else happens.
    package var nextDeadline: Tick {
        let now = self.lastTick
        guard self.haltReason == nil else { return self.nextVitals }
        let due = min(
            self.held.announced?.deadline.flatMap { $0 > now ? $0 : nil } ?? .never,
            min(self.raft.nextDeadline, self.backlog.nextDeadline),
            self.nextVitals,
            min(self.reads.nextDeadline(after: now), self.sender.nextDeadline(after: now))
        )
        guard !self.waiting.isEmpty, self.forwardNotBefore > self.lastTick else { return due }
        return min(due, self.forwardNotBefore)
    }

    /// Whether writes must wait until the record store has caught up.
    var isLedgerBehind: Bool { self.ledgerLag > ReplicaLimits.ledgerLagEntriesMax }

    /// Whether no more entries may come: they are held in memory until they are applied and recorded,
    /// and a record store whose disk is full records nothing.
    var isApplyBlocked: Bool {
        self.ledgerLag > ReplicaLimits.unrecordedEntriesMax
            || self.backlog.bytes > ReplicaLimits.backlogBytesMax
    }

    /// The applied entries that the record store lacks.
    package var ledgerLag: UInt64 {
        self.store.applied.rawValue - self.ledgerApplied.rawValue
    }
}

/// Who leads, as far as this node knows.
struct Leadership: Equatable, Sendable {
    var term: Term
    var leader: NodeID?
}

/// A write that somebody waits for.
struct PendingProposal: Sendable {
    /// The whole log payload, so that it can be handed to the next leader as it is.
    let payload: [UInt8]
    /// Whether the state machine would recognise a second copy.
    let isRepeatable: Bool
    let organization: String
    /// Whether it goes before all others.
    let isUrgent: Bool
    /// What the payload says when it was written; `nil` when no clock was asked.
    let time: Timestamp?
    /// The number of revisions to reserve before it.
    let reserved: Int
    let isHeavy: Bool
    let acceptedAt: Tick
    /// Whether a leader was given it: then nobody can tell whether it will commit.
    var isHandedOver = false
    /// How many leaders were given it and did not refuse it: with any, it may be in a log.
    var copies = 0
    /// The only term in which its last copy can be appended; `nil` for any.
    var term: Term?
}

// MARK: - Time and links

extension Replica {
    /// Time has passed.
    ///
    /// `wallTime` is what this node's own clock shows; it may jump either way.
    package mutating func tick(_ now: Tick, wallTime: Timestamp) {
        self.lastTick = now
        let isVitalsDue = now >= self.nextVitals
        if isVitalsDue { self.nextVitals = now + ReplicaLimits.vitalsIntervalMilliseconds }
        guard self.haltReason == nil else { return }
        self.raft.tick(now)
        guard isVitalsDue else { return }
        self.observeCondition()
        self.followNetwork(now)
        self.clock.compare(wallTime, at: now, voters: self.topology.voters)
        self.sendVitals()
        self.expireWaiting(now)
        self.expireRouted(now)
        self.expireReads(now)
        self.maintainDirectory(now: now)
        self.leaveFullDisk(now)
        self.placeLeadership(now)
        self.isCompactionDue = true
        self.compactor.age(applied: self.raft.applied, now: now)
        self.duties.dueAt = self.clock.time(at: now)
    }

    /// Frames to this peer may flow.
    ///
    /// `format` is the newest format level that its build knows. It hears of this node at once: if it
    /// remembers more of it than the disk holds, it says so.
    package mutating func peerConnected(
        _ peer: NodeID,
        format: UInt32 = FormatLevel.newest,
        now: Tick
    ) {
        self.links.setUp(peer, true, format: format, now: now)
        // With the first batch, before any vote: who is elected by this node knows its clock.
        self.nextVitals = now
    }

    /// This peer opened a connection, over which it can be answered while there is none to it.
    package mutating func peerReached(_ peer: NodeID, format: UInt32) {
        self.links.setFormat(peer, format)
    }

    /// The connection that this peer opened closed: most likely its process died.
    ///
    /// Frames to it flow until `peerDisconnected` says otherwise.
    package mutating func peerClosed(_ peer: NodeID, now: Tick) {
        self.raft.peerDisconnected(peer, now: now)
        if self.recipient?.leader == peer { self.recipient = nil }
    }

    /// The connection to this peer closed, and with it went what was on its way.
    package mutating func peerDisconnected(_ peer: NodeID, now: Tick) {
        self.links.setUp(peer, false, now: now)
        self.peerClosed(peer, now: now)
        self.failRouted(to: peer)
        self.sender.disconnected(peer)
        if self.leadership.leader == peer { self.takeBackHandedOver(where: \.isRepeatable) }
    }

    /// A batch arrived on the link of an authenticated peer.
    package mutating func receive(
        _ batch: PeerBatch,
        from peer: NodeID,
        now: Tick,
        wallTime: Timestamp
    ) {
        guard self.haltReason == nil, self.admits(batch, from: peer, now: now) else { return }
        if let refusal = batch.refusal { self.takeRefusal(refusal, from: peer) }
        let isFirstReport = batch.vitals != nil && self.links[peer]?.vitals == nil
        self.links.heard(peer, now: now, vitals: batch.vitals)
        if let vitals = batch.vitals {
            // Before any vote: a node that has just started learns the distances from the others.
            if isFirstReport { self.followNetwork(now) }
            self.starts.note(vitals.durable, on: peer)
            self.clock.heard(peer, vitals.time, at: now)
            self.clock.compare(wallTime, at: now, voters: self.topology.voters)
        }
        self.acquaintances.heard(
            peer,
            diskID: batch.diskID,
            introduction: batch.introduction
        )
        for message in batch.raft where message.from == peer {
            // Like a message that was lost: the leader sends the entries again, and again, until
            // there is room. Its heartbeats are answered all the while.
            if self.isApplyBlocked, message.hasEntries { continue }
            self.raft.step(message, now: now)
            self.notePositions()
        }
        if let index = batch.prepared { self.held.notePrepared(index, on: peer) }
        self.proposeForwarded(batch.forwards, now: now)
        for refusal in batch.refusals { self.refused(refusal, by: peer, now: now) }
        for request in batch.evaluations {
            self.answer(request, from: peer, time: self.clock.time(at: now) ?? wallTime)
        }
        for answer in batch.answers { self.complete(answer, from: peer) }
        self.receiveClusterWork(batch, from: peer, now: now)
    }

    private mutating func receiveClusterWork(
        _ batch: PeerBatch,
        from peer: NodeID,
        now: Tick
    ) {
        for request in batch.administration { self.carryOut(request, from: peer, now: now) }
        for answer in batch.administrationAnswers { self.take(answer, now: now) }
        if let offer = batch.snapshotOffer { self.take(offer, from: peer) }
        if let chunk = batch.snapshotChunk { self.receiver.received(chunk, from: peer) }
        if let status = batch.snapshotStatus { self.take(status, from: peer, now: now) }
    }
}

extension Message {
    /// Whether it brings entries of the log.
    fileprivate var hasEntries: Bool {
        if case .appendRequest(let append) = self.body { !append.entries.isEmpty } else { false }
    }
}
