internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import Logging
internal import NIOCore
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service

/// Hosts the doors of one event loop: it owns their watches, answers reads from the state last
/// published to it, and hands writes to the consensus loop in batches.
final class ClientLoop: DoorHost {
    let eventLoop: any EventLoop
    let surroundings: Surroundings
    let index: Int
    private var nextCall: UInt64 = 0
    private var gathered: [ConsensusRequest] = []
    private var isFlushScheduled = false
    /// Calls that the consensus loop is to answer.
    private var pendingCalls: [CallID: PendingCall] = [:]
    let watches: WatchServer
    let syncs = HeldSyncs()
    let metrics: ClientMetrics
    var usedTokens = UsedTokens()
    private var tasks: [RepeatedTask] = []
    /// Holds of the record store that a digest has not ended yet, oldest first.
    var recordHolds: [UInt64] = []
    /// Whether this node is cut off from the cluster or behind it, so that its flags may be old.
    private(set) var isBehind = false
    var staleness: StalenessWatch
    /// Completes when what was counted is replicated, or cannot be.
    var lastUsage: EventLoopPromise<Void>?
    private var isWatching = false
    /// Calls that wait for releases.
    var waiters: [ReleaseWaiter] = []
    /// Tasks that wait for changes, by their calls.
    var subscribers: [ObjectIdentifier: Subscriber] = [:]
    /// Where the consensus loop leaves its news.
    ///
    /// Set once, before the first connection.
    private var port: ClientPort?

    /// What a call waits for.
    enum PendingCall {
        case write(any ServiceCall, CallCount, answer: WriteResponse)
        case routed(any ServiceCall, EvaluateRequest)
        /// How the nodes are, and what is done with that.
        case nodes((any ServiceCall)?, (NodesReport) -> Void)
        case administer(any ServiceCall)
        /// What the node itself writes of what it counted.
        case usage
        /// A change of the panel's sessions, and how the call goes on with its revision.
        case signIn(any ServiceCall, (Revision) -> Void)
        /// An entry of a change set, and how the call goes on with its result.
        case changeSet(any ServiceCall, (Result<Revision, Status>) -> Void)
        /// A write or a read of a background task, which is told whether it succeeded.
        case background((Bool) -> Void)
        /// A linearizable read, and how it goes on with the revision that it must see.
        case read(any ServiceCall, (Revision) -> Void)
        /// Whether the cluster has the revision that a watch continues from.
        case basis(WatchConnections.Watch)

        /// `nil` when nobody called.
        var call: (any ServiceCall)? {
            switch self {
            case .write(let call, _, _), .routed(let call, _),
                .administer(let call), .read(let call, _), .signIn(let call, _),
                .changeSet(let call, _):
                call
            case .nodes(let call, _): call
            case .usage, .background, .basis: nil
            }
        }
    }

    /// The reference by which a cancelled call is found again.
    final class PendingTicket {
        let id: CallID
        let startedAt = NIODeadline.now()

        init(_ id: CallID) { self.id = id }
    }

    init(index: Int, eventLoop: any EventLoop, store: FlagStore, surroundings: Surroundings) {
        self.index = index
        self.eventLoop = eventLoop
        self.surroundings = surroundings
        self.staleness = StalenessWatch(hasState: store.applied > .zero, now: .now())
        self.metrics = surroundings.metrics.addLoop()
        self.watches = WatchServer(
            store: store,
            on: eventLoop,
            ring: SendRing(),
            time: surroundings.time,
            metrics: self.metrics,
            levels: surroundings.clientLevels
        )
        self.watches.onEnd = { [weak self] in self?.ended($0) }
    }

    /// The cluster's time.
    var now: Timestamp { self.surroundings.time.now }

    /// What this node has applied, as far as this loop was told.
    var store: FlagStore { _read { yield self.watches.store } }

    /// Begins to tell quiet watches how far the log has got.
    func start() -> ClientPort {
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        let port = ClientPort(eventLoop: self.eventLoop) { bound.value.collect() }
        self.port = port
        if self.index == 0, self.watches.ring == nil {
            self.surroundings.logger.notice(
                "io_uring is not available: each push needs a system call"
            )
        }
        self.repeats(every: NodeLimits.bookmarkInterval) { loop in
            loop.collect()
            loop.watches.check(on: loop)
            loop.watches.bookmark()
        }
        self.repeats(every: NodeLimits.deliveryInterval) { loop in
            loop.reportDeliveries()
            loop.sendWatchesElsewhere()
            if loop.index == 0, loop.surroundings.usage.isPressing { loop.postUsage() }
        }
        self.repeats(every: NodeLimits.stalenessInterval, first: .zero) { $0.checkStaleness() }
        // Usage, clocks and the health of nodes change without a write.
        self.repeats(every: NodeLimits.subscriberInterval) { $0.notifySubscribers(of: nil) }
        self.repeats(every: NodeLimits.waiterInterval) { loop in
            loop.checkWaiters()
            loop.syncs.releaseDue()
        }
        // The nodes of a cluster that was started at once report at different times.
        let jitter = Int64.random(in: 0..<NodeLimits.usageInterval.nanoseconds)
        // Loops that looked at the same moment would all write the same uses.
        self.repeats(every: NodeLimits.usageInterval, first: .nanoseconds(jitter)) {
            $0.postTokenUses()
        }
        if self.index == 0 {
            self.repeats(every: NodeLimits.relayInterval) { $0.postRelays() }
            self.repeats(every: NodeLimits.usageInterval, first: .nanoseconds(jitter)) {
                $0.postUsage()
            }
            self.repeats(every: NodeLimits.observationInterval) { loop in
                // A batch that is based on an old state may be refused.
                loop.collect()
                loop.postUsage(.observations)
            }
            self.repeats(every: NodeLimits.usageBehindInterval) { loop in
                if loop.surroundings.usage.isBehind { loop.postUsage() }
            }
            self.repeats(every: NodeLimits.certificateInterval) {
                $0.surroundings.certificates.lookSoon()
            }
            self.repeats(every: BackupDownloads.sweepInterval) { loop in
                loop.surroundings.downloads.sweep()
                loop.surroundings.transfers.sweep(now: loop.now)
            }
        }
        return port
    }

    private func repeats(
        every interval: TimeAmount,
        first: TimeAmount? = nil,
        _ act: @escaping (ClientLoop) -> Void
    ) {
        self.tasks.append(self.eventLoop.repeating(every: interval, first: first) { act(self) })
    }

    func stop() { for task in self.tasks { task.cancel() } }

    // MARK: Asking the consensus loop

    /// Remembers the call and hands the request over at the end of this turn.
    func ask(_ pending: PendingCall, _ request: (CallID) -> ConsensusRequest) {
        self.nextCall += 1
        let id = CallID(loop: self.index, number: self.nextCall)
        self.pendingCalls[id] = pending
        pending.call?.userState = PendingTicket(id)
        self.gather(request(id))
    }

    private func gather(_ request: ConsensusRequest) {
        self.gathered.append(request)
        guard !self.isFlushScheduled else { return }
        self.isFlushScheduled = true
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.eventLoop.execute {
            let loop = bound.value
            loop.isFlushScheduled = false
            let requests = loop.gathered
            loop.gathered.removeAll(keepingCapacity: true)
            loop.surroundings.ask(requests)
        }
    }

    /// Takes the news of the consensus loop, if there are any.
    func collect() {
        guard let delivery = self.port?.collect(), !delivery.isEmpty else { return }
        self.isBehind = delivery.isBehind ?? self.isBehind
        if let publication = delivery.publication {
            self.watches.adopt(publication, committedAt: delivery.committedAt)
            self.notifySubscribers(of: publication.organizations)
            self.releaseSyncs(after: publication)
        }
        for reply in delivery.replies { self.finish(reply, leader: delivery.leader) }
        for view in delivery.views { self.finish(view) }
        self.updateWatching()
    }

    /// Asks to be woken for publications exactly while somebody here waits for them.
    func updateWatching() {
        let isWatching = self.watches.count > 0 || !self.subscribers.isEmpty
        guard isWatching != self.isWatching else { return }
        self.isWatching = isWatching
        self.port?.setWatching(isWatching)
        if isWatching { self.collect() }
    }

    private func finish(_ reply: Reply, leader: NodeID?) {
        self.measureWrite(self.pendingCalls[reply.call], reply)
        guard let pending = self.pendingCalls.removeValue(forKey: reply.call) else { return }
        self.surroundings.requestLog.finished(pending)
        pending.call?.userState = nil
        switch (pending, reply.result) {
        case (.usage, _):
            self.surroundings.usage.answered(reply.result)
            self.continueLastUsage(after: reply.result)
            if case .judged = reply.result, self.surroundings.usage.hasBacklog {
                self.postUsage(.backlog)
            }
        case (.write(let call, _, var answer), .judged(.done(let revision))):
            // The effects were planned for a change that has not been made now.
            if revision <= answer.revision { (answer.effects, answer.isReplayed) = ([], true) }
            answer.revision = revision
            call.answer(answer)
        case (.write(let call, let attempt, _), .judged(.refused(let refusal))):
            if refusal.code == .permissionDenied { self.surroundings.usage.denied(attempt) }
            call.refuse(self.status(refusal, of: call))
        case (.changeSet(_, let proceed), .judged(.done(let revision))): proceed(.success(revision))
        case (.changeSet(let call, let proceed), .judged(.refused(let refusal))):
            proceed(.failure(self.status(refusal, of: call)))
        case (.changeSet(_, let proceed), .failed(let status)): proceed(.failure(status))
        case (.background(let proceed), .judged(.done)), (.background(let proceed), .readable):
            proceed(true)
        case (.background(let proceed), _): proceed(false)
        case (.signIn(_, let proceed), .judged(.done(let revision))):
            proceed(revision)
        case (.signIn(let call, _), .judged(.refused(let refusal))):
            call.refuse(Status(refusal))
        case (.routed(let call, _), .routed(let body)):
            // The other node says in its answer whether that is stale.
            call.isStale = false
            call.answer(evaluation: body)
        case (.routed(let call, let request), .routeUnavailable):
            self.answerHere(request, call)
        case (.read(_, let proceed), .readable(let revision)):
            proceed(revision)
        case (.basis(let watch), .readable(let revision)):
            self.confirmed(revision, basisOf: watch)
        case (.administer(let call), .administered(let revision)):
            call.answer(AdministerResponse(revision: revision, leader: leader?.rawValue))
        case (_, .failed(let status)):
            pending.call?.refuse(status)
        default:
            preconditionFailure("call \(reply.call) was answered with something else")
        }
    }

    private func finish(_ view: NodesReply) {
        guard let pending = self.pendingCalls.removeValue(forKey: view.call) else { return }
        guard case .nodes(_, let proceed) = pending else {
            preconditionFailure("call \(view.call) was answered with something else")
        }
        proceed(view.report)
    }

    /// Runs `proceed` once this node has applied `revision`; at once if it has.
    ///
    /// Refused when the cluster has not got that far: somebody mistyped it, or knows it from before
    /// the cluster was restored.
    func whenApplied(
        _ revision: Revision,
        for call: any ServiceCall,
        _ proceed: @escaping () -> Void
    ) {
        guard revision > self.store.applied else {
            proceed()
            return
        }
        // Whoever named it may have seen it at a node that is ahead of this one.
        self.whenAnswerable(for: call) { readable in
            guard revision <= readable else {
                call.refuse(.notYet(revision, readable))
                return
            }
            self.whenApplied(revision, for: call, proceed)
        }
    }

    func abandon(_ call: any ServiceCall) {
        if let ticket = call.userState as? PendingTicket {
            self.measureWrite(self.pendingCalls[ticket.id], nil)
        }
        if let watch = call.userState as? WatchConnections.Watch {
            self.watches.end(watch)
        } else if let ticket = call.userState as? PendingTicket {
            if let pending = self.pendingCalls.removeValue(forKey: ticket.id) {
                self.surroundings.requestLog.finished(pending)
                self.gather(.abandon(ticket.id))
            }
        } else if let ticket = call.userState as? WaitingTicket {
            ticket.leave()
        }
    }
}

@available(*, unavailable)
extension ClientLoop: Sendable {}
