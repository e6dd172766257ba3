internal import BanderaWire
internal import Changes
internal import FlagStore
internal import Flags
internal import Logging
internal import NIOCore
internal import Raft
internal import Relaying
internal import Replica
internal import Service
internal import Subscribers

/// Hosts the doors of one event loop: it owns their watches, answers reads from the state last
/// published to it, and hands writes to the consensus loop in batches.
final class ClientLoop: Dispatcher, ServedState {
    let eventLoop: any EventLoop
    let services: NodeServices
    let executor: LoopExecutor
    let index: Int
    /// The leader, as told with the last replies.
    private(set) var leader: NodeID?
    private var nextCall: UInt64 = 0
    private var gathered: [ConsensusRequest] = []
    /// The gathered writes, whose answers are planned once they are handed over.
    var unplanned: [PreparedWrite] = []
    private var isFlushScheduled = false
    /// Calls that the consensus loop is to answer.
    private var pendingCalls: [CallID: PendingCall] = [:]
    let watches: WatchServer
    let syncs: HeldSyncs
    private(set) lazy var catchUps = CatchUpQueue(on: self.eventLoop, pause: .zero) {
        [weak self] in
        self?.isConfirming == true
    } ask: { [weak self] done in
        guard let self, !self.isBehind else { return done() }
        self.askReadIndex { _ in done() }
    }
    let metrics: ClientMetrics
    var usedTokens = UsedTokens()
    /// Rises with each new state, and for each record of used tokens.
    private(set) var generation: UInt64 = 0
    let served: ServedEvaluations
    private var tasks: [RepeatedTask] = []
    /// Whether this node is cut off from the cluster or behind it, so that its flags may be old.
    private(set) var isBehind = false
    var staleness: StalenessWatch
    private var isWatching = false
    /// Tasks that wait for changes, by their calls.
    var subscribers: [ObjectIdentifier: Subscriber] = [:]
    /// Where the consensus loop leaves its news.
    ///
    /// Set once, before the first connection.
    private var port: ClientPort?

    init(index: Int, eventLoop: any EventLoop, store: FlagStore, services: NodeServices) {
        self.index = index
        self.executor = LoopExecutor(eventLoop, on: services.runtime)
        self.eventLoop = eventLoop
        self.syncs = HeldSyncs(on: eventLoop)
        self.services = services
        self.served = ServedEvaluations(on: eventLoop, services)
        self.staleness = StalenessWatch(hasState: store.applied > .zero, now: eventLoop.now)
        self.metrics = services.metrics.addLoop()
        self.watches = WatchServer(
            store: store,
            on: eventLoop,
            ring: SendRing(),
            time: services.time,
            workers: services.workers,
            metrics: self.metrics,
            levels: services.profile.clientLevels,
            counts: services.watches,
            directory: services.features.subscribers.directory
        )
        self.watches.onEnd = { [weak self] in self?.updateWatching() }
        self.watches.catchUp = { [weak self] in self?.catchUps.add($0) }
    }

    var profile: NodeProfile { self.services.profile }
    var methods: MethodTable { self.services.features.methods }
    var runtime: any Runtime { self.services.runtime }
    var shared: SharedStore { self.watches.shared }

    /// The cluster's time.
    var now: Timestamp { self.services.time.now }

    /// What this node has applied, as far as this loop was told.
    var store: FlagStore { _read { yield self.watches.store } }

    /// Begins to tell quiet watches how far the log has got.
    func start() -> ClientPort {
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        let port = ClientPort(eventLoop: self.eventLoop) { bound.value.collect() }
        self.port = port
        if self.index == 0, self.watches.ring == nil {
            self.services.logger.notice(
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
        }
        self.repeats(every: NodeLimits.stalenessInterval, first: .zero) { $0.checkStaleness() }
        // Usage, clocks and the health of nodes change without a write.
        self.repeats(every: NodeLimits.subscriberInterval) { $0.notifySubscribers(of: nil) }
        self.repeats(every: NodeLimits.heldSyncInterval) {
            $0.syncs.releaseDue(with: $0.services.features.relays.mailbox)
        }
        // Loops that looked at the same moment would all write the same uses.
        let jitter = Int64.random(in: 0..<NodeLimits.tokenUseInterval.nanoseconds)
        self.repeats(every: NodeLimits.tokenUseInterval, first: .nanoseconds(jitter)) {
            $0.postTokenUses()
            $0.generation += 1
        }
        if self.index == 0 {
            self.repeats(every: NodeLimits.certificateInterval) { loop in
                loop.services.certificates.lookSoon()
                loop.services.transfers.sweep(now: loop.now)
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

    func stop() {
        for task in exchange(&self.tasks, with: []) { task.cancel() }
        self.port = nil
        for id in self.pendingCalls.keys { self.withdraw(id) }
        self.executor.stop()
    }

    // MARK: Asking the consensus loop

    /// Remembers a request, and hands it over at the end of this turn.
    func ask(
        _ operation: PendingCall.Operation,
        for call: (any ServiceCall)?,
        _ completion: PendingCall.Completion,
        _ request: (CallID) -> ConsensusRequest
    ) -> PendingCall {
        self.nextCall += 1
        let id = CallID(loop: self.index, number: self.nextCall)
        let pending = PendingCall(id, operation, for: call, completion)
        self.pendingCalls[id] = pending
        self.gather(request(id))
        return pending
    }

    /// Asks for the health of all nodes.
    func askNodes(
        for call: (any ServiceCall)?,
        then proceed: @escaping (NodesReport) -> Void
    ) -> PendingCall {
        self.ask(.status, for: call, .nodes(proceed)) { .nodes($0) }
    }

    /// Asks for a revision that contains every write that was acknowledged before now; `store` has it then.
    @discardableResult
    func askReadIndex(
        for call: (any ServiceCall)? = nil,
        then proceed: @escaping (Result<Revision, Status>) -> Void
    ) -> PendingCall {
        let completion = PendingCall.Completion.reply { result in
            guard case .readable(let revision) = result else {
                return proceed(.failure(result.failure))
            }
            proceed(.success(revision))
        }
        return self.ask(.linearizableRead, for: call, completion) { .read($0) }
    }

    func whenCurrent(for call: any ServiceCall, _ proceed: @escaping (Revision) -> Void) {
        call.userState = self.askReadIndex(for: call) { result in
            switch result {
            case .success(let revision): proceed(revision)
            case .failure(let status): call.fail(status)
            }
        }
    }

    private func gather(_ request: ConsensusRequest) {
        self.gathered.append(request)
        guard !self.isFlushScheduled else { return }
        self.isFlushScheduled = true
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.eventLoop.execute {
            let loop = bound.value
            loop.isFlushScheduled = false
            loop.services.ask(exchange(&loop.gathered, with: []))
            for write in exchange(&loop.unplanned, with: []) { write.plan() }
        }
    }

    /// Takes the news of the consensus loop, if there are any.
    func collect() {
        guard let delivery = self.port?.collect(), !delivery.isEmpty else { return }
        self.isBehind = delivery.isBehind ?? self.isBehind
        if let publication = delivery.publication {
            self.generation += 1
            self.watches.adopt(publication, committedAt: delivery.committedAt)
            self.notifySubscribers(of: publication.organizations)
            self.releaseSyncs(after: publication)
        }
        if !delivery.replies.isEmpty { self.leader = delivery.leader }
        for reply in delivery.replies {
            if case .reply(let finish)? = self.end(reply.call) { finish(reply.result) }
        }
        for view in delivery.views {
            if case .nodes(let finish)? = self.end(view.call) { finish(view.report) }
        }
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

    /// Forgets a request, and measures how long it took.
    private func end(_ id: CallID) -> PendingCall.Completion? {
        guard let pending = self.pendingCalls.removeValue(forKey: id) else { return nil }
        guard let call = pending.call else { return pending.completion }
        if pending.operation == .write {
            self.metrics.writes.record(since: pending.startedAt.uptimeNanoseconds)
        }
        self.services.requestLog.finished(pending)
        if call.userState === pending { call.userState = nil }
        return pending.completion
    }

    /// Gives up a request whose answer is no longer needed.
    func withdraw(_ id: CallID) {
        guard let completion = self.end(id) else { return }
        self.gather(.abandon(id))
        if case .reply(let finish) = completion { finish(.failed(Status(code: .cancelled))) }
    }

    func abandon(_ call: any ServiceCall) {
        switch call.userState {
        case let watch as WatchConnections.Watch: self.watches.end(watch)
        case let pending as PendingCall: self.withdraw(pending.id)
        case let ticket as WaitingTicket: ticket.leave()
        default: break
        }
    }
}

@available(*, unavailable)
extension ClientLoop: Sendable {}
