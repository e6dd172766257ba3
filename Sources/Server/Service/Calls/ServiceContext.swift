package import BanderaClientProtocol
package import BanderaTLS
package import BanderaWire
package import FlagStore
package import Flags
package import Ledger
internal import Synchronization

/// One call of a method: its caller, the state at its start, and the host that serves it.
package final class ServiceContext: Sendable {
    private struct Progress {
        var permit: ConcurrencyLimit.Permit?
        var hasLargeAnswer = false
        var encoder: (any ThreadPool)?
        var hasSubmitted = false
        var afterAnswer: (@Sendable () -> Void)?
    }

    package let host: any FeatureHost
    package let call: any OpenCall
    package let caller: Caller
    package let credentials: Credentials
    /// The verified client certificate, if the caller showed one.
    package let certificate: PeerCertificate?
    /// The cluster's time at the start of the call.
    package let now: Timestamp
    /// The most bytes of an answer that the caller takes.
    package let answerBytesMax: Int
    /// Whether the node is cut off from the cluster or behind it.
    package let isBehind: Bool
    /// Whether its flags may be old: it is behind, or cannot tell yet.
    package let isStale: Bool
    /// Whether the caller has flags pushed from this node.
    package let isWatching: Bool
    private let shared: SharedStore
    private let key: IdempotencyKey?
    private let deadline: Duration
    private let progress = Mutex(Progress())

    /// Copies what a task may know of `request`, which stays on its event loop.
    package init(
        _ request: any ServiceCall,
        as call: any OpenCall,
        by caller: Caller,
        on host: any FeatureHost,
        store: SharedStore,
        isBehind: Bool
    ) {
        self.host = host
        self.call = call
        self.caller = caller
        self.credentials = request.credentials
        self.certificate = request.certificate
        self.now = host.now
        self.answerBytesMax = request.answerBytesMax
        self.isBehind = isBehind
        self.isStale = request.isStale
        self.isWatching = request.isWatching || request.hasStream
        self.shared = store
        self.key = (request as? KeyedCall)?.key
        self.deadline = host.runtime.uptime + .milliseconds(request.millisecondsRemaining)
    }

    package var node: NodeProfile { self.host.node }

    /// The replicated state at the start of the call.
    package var store: FlagStore { _read { yield self.shared.store } }

    /// How long the caller still waits.
    package var timeRemaining: Duration { self.deadline - self.host.runtime.uptime }

    /// Whether the answer is encoded outside the event loop: by default, if it was computed there.
    package var hasLargeAnswer: Bool {
        get { self.progress.withLock { $0.hasLargeAnswer } }
        set { self.progress.withLock { $0.hasLargeAnswer = newValue } }
    }

    /// Work that runs on the call's event loop, once its transport has the answer.
    package var afterAnswer: (@Sendable () -> Void)? {
        get { self.progress.withLock { $0.afterAnswer } }
        set { self.progress.withLock { $0.afterAnswer = newValue } }
    }

    /// Has the answer encoded on a feature's own threads, so that it delays no other.
    package func encodeAnswer(on pool: any ThreadPool) {
        self.progress.withLock { $0.encoder = pool }
    }

    /// Encodes the answer on the threads for its size.
    package func encode(
        _ answer: any WireMessage & Sendable,
        with packer: any AnswerPacker
    ) async throws(Status) -> PackedAnswer {
        if let pool = self.progress.withLock({ $0.encoder }) {
            return try await pool.run { packer.pack(answer) }
        }
        guard self.hasLargeAnswer else { return packer.pack(answer) }
        return try await self.host.compute(.encoding) { packer.pack(answer) }
    }

    /// Whether the call has submitted a write.
    package var hasSubmitted: Bool { self.progress.withLock { $0.hasSubmitted } }

    /// Counts the call against a limit until its next step, or until its answer is encoded.
    ///
    /// Work that can outlast the call keeps the returned permit.
    @discardableResult
    package func enter(
        _ limit: ConcurrencyLimit,
        for organization: String
    ) throws(Status) -> ConcurrencyLimit.Permit {
        self.leaveLimit()
        let permit = try limit.admit(organization)
        self.progress.withLock { $0.permit = permit }
        return permit
    }

    /// Returns the permit of the last `enter`.
    package func leaveLimit() { self.progress.withLock { $0.permit = nil } }

    /// Runs `work` on another thread, within the limit of an organization.
    ///
    /// - Parameter isPlan: whether it can take seconds, so that lists must not wait for it.
    package func compute<Found: Sendable>(
        for organization: String,
        isPlan: Bool = false,
        _ work: @escaping @Sendable () throws(Status) -> Found
    ) async throws(Status) -> Found {
        try self.enter(self.node.computations, for: organization)
        self.hasLargeAnswer = true
        return try await self.host.compute(
            isPlan ? .plan(of: organization) : .query(of: organization),
            work
        )
    }

    /// Evaluates on another thread, within the budget of a request.
    ///
    /// - Parameter work: gets the budget, and returns `nil` if that is too small.
    func evaluate<Found: Sendable>(
        for organization: String,
        _ work: @escaping @Sendable (_ budget: Int) -> Found?
    ) async throws(Status) -> Found {
        try self.enter(self.node.evaluations, for: organization)
        self.hasLargeAnswer = true
        return try await self.host.compute(.evaluation(of: organization)) { () throws(Status) in
            guard let found = work(FlagsLimits.requestWorkMax) else { throw .tooMuchWork }
            return found
        }
    }

    /// Reads the records once they contain `store`, within the limit of an organization.
    package func records<Found: Sendable>(
        of organization: String,
        _ read: @escaping @Sendable (Ledger) throws(Status) -> Found
    ) async throws(Status) -> Found {
        try self.enter(self.node.recordReads, for: organization)
        self.hasLargeAnswer = true
        return try await self.host.records(atLeast: self.store.applied, read)
    }

    /// Admits growth by the node's current state; keep the reservation until the commit has its result.
    package func admit(_ growth: Growth) async throws(Status) -> GrowthAdmission.Reservation? {
        guard growth.isLimited else { return nil }
        return try self.node.admission.admit(growth, in: try await self.host.state())
    }

    /// Commits a write in the caller's name, and returns its revision.
    ///
    /// - Parameters:
    ///   - work: that of applying it, if it is estimated already.
    ///   - answer: the answer as planned, which is kept with the call's idempotency key; `nil` if another write follows.
    package func commit(
        _ write: WriteRequest,
        work: Int? = nil,
        answer: (any WireMessage)?
    ) async throws(Status) -> Revision {
        self.progress.withLock { $0 = Progress(hasSubmitted: true) }
        let claim = answer.flatMap { self.key?.claim(answer: $0) }
        switch try await self.host.commit(write, work: work, as: self.caller, claim: claim) {
        case .done(let revision): return revision
        case .refused(let refusal):
            let store = try await self.host.state()
            throw Status(refusal, of: write.command, to: self.caller.authority, in: store)
        }
    }
}

/// The connection of a call that waits for a long time.
package protocol OpenCall: Sendable {
    /// Extends the deadline, if it is the door's and not the client's; returns whether it is.
    @discardableResult
    func extendDeadline(by time: Duration) async throws(Status) -> Bool

    /// Returns the current state, if the caller may still make the call and the node is not behind.
    func reauthorize(_ asked: MethodCall) async throws(Status) -> FlagStore
}
