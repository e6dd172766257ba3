internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import NIOCore
internal import Service

/// Connects the tasks of features with a client loop.
struct NodeHost: FeatureHost {
    /// The call is named in the log if an operation is slow.
    private let bound: NIOLoopBound<(loop: ClientLoop, call: (any ServiceCall)?)>
    private let executor: LoopExecutor
    @Indirect private var services: NodeServices

    init(_ loop: ClientLoop, for call: (any ServiceCall)? = nil) {
        self.bound = NIOLoopBound((loop, call), eventLoop: loop.eventLoop)
        self.executor = loop.executor
        self.services = loop.services
    }

    var node: NodeProfile { self.services.profile }
    var runtime: any Runtime { self.services.runtime }
    var now: Timestamp { self.services.time.now }

    /// Starts a task on the loop.
    func spawn(_ work: @escaping @Sendable () async -> Void) -> Task<Void, Never> {
        Task(executorPreference: self.executor) { await work() }
    }

    func state() async throws(Status) -> FlagStore {
        try await self.executor.run {
            let loop = self.bound.value.loop
            loop.collect()
            return loop.store
        }
    }

    func nodes() async throws(Status) -> NodesReport {
        try await self.ask { loop, call, promise in
            loop.askNodes(for: call) { promise.resolve(.success($0)) }
        }
    }

    func commit(
        _ write: WriteRequest,
        work: Int?,
        as caller: Caller,
        claim: KeyClaim?
    ) async throws(Status) -> Outcome {
        try await self.ask { loop, call, promise in
            loop.submit(
                write,
                packed: write.encode(),
                work: work,
                as: caller,
                claim: claim,
                for: call
            ) {
                promise.resolve($0)
            }
        }
    }

    /// Waits until the state contains every write that was acknowledged before now.
    func catchUp() async throws(Status) {
        let _: Revision = try await self.ask { loop, call, promise in
            loop.askReadIndex(for: call) { promise.resolve($0) }
        }
    }

    func records<Found: Sendable>(
        atLeast revision: Revision,
        _ read: @escaping @Sendable (Ledger) throws(Status) -> Found
    ) async throws(Status) -> Found {
        try await Promise.wait(endsOnCancel: false) { promise in
            let job = LedgerThread.Read(atLeast: revision) { ledger in
                promise.fulfill { () throws(Status) in
                    guard let ledger else { throw .recordsClosed }
                    return try read(ledger)
                }
            }
            if !self.services.ledger.submit(.read(job)) { job.perform(nil) }
        }
    }

    func compute<Found: Sendable>(
        _ workload: Workload,
        _ work: @escaping @Sendable () throws(Status) -> Found
    ) async throws(Status) -> Found {
        try await self.services.workers.run(workload, work)
    }

    /// Makes a request of the consensus loop, and withdraws it if the task is cancelled.
    private func ask<Found: Sendable>(
        _ start: @escaping @Sendable (ClientLoop, (any ServiceCall)?, Promise<Found>) -> PendingCall
    ) async throws(Status) -> Found {
        try await self.executor.wait { promise in
            let id = start(self.bound.value.loop, self.bound.value.call, promise).id
            promise.onCancel { self.executor.schedule { self.bound.value.loop.withdraw(id) } }
        }
    }
}

extension Status {
    fileprivate static let recordsClosed = Status(
        code: .unavailable,
        message: .recordsClosed,
        detail: ErrorDetail(
            reason: .recordsClosed,
            retryAfterMilliseconds: ServiceLimits.overloadRetryMilliseconds
        )
    )
}
