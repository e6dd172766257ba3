package import BanderaClientProtocol
package import BanderaWire
package import Doors
internal import FlagStore
package import Flags
internal import NIOCore
package import Service

/// The event loop of a node or a relay, which takes every call through the same steps.
///
/// Evaluations, writes and watches are answered on the loop. Other methods run as tasks, from the `MethodTable`.
package protocol Dispatcher: DoorHost {
    var profile: NodeProfile { get }
    var methods: MethodTable { get }
    var metrics: ClientMetrics { get }
    var executor: LoopExecutor { get }
    /// Rises when connections must authenticate again.
    var generation: UInt64 { get }
    /// Whether it has just started or was frozen, and expects to be current soon.
    var isConfirming: Bool { get }

    /// Finds who shows these credentials; `keep` gets a caller that a connection may reuse.
    func authenticate(_ credentials: Credentials, keep: (Caller) -> Void) throws(Status) -> Caller
    /// Whether they have a bearer token that the host lacks.
    func lacksToken(in credentials: Credentials) -> Bool
    /// The host of a call's task.
    func host(for call: any ServiceCall) -> any FeatureHost
    /// Sees a call before it is authenticated.
    func willDispatch(_ call: any ServiceCall)
    /// Counts a call that lacked credentials or permissions, for the audit log.
    func auditDenial(of method: String, by caller: Caller?, in organization: String)
    /// Counts an evaluation of the current state, for a door whose clients do not report it.
    ///
    /// - Parameter isQuick: whether it was cheap enough for the event loop.
    func count(
        _ evaluation: Evaluation,
        of request: EvaluateRequest,
        to caller: Caller,
        isQuick: Bool
    )

    /// Chooses how an authorized call is answered.
    func serve(
        _ asked: MethodCall,
        packed: [UInt8],
        for call: any ServiceCall,
        by caller: Caller,
        watch: (WatchRequest) throws(Status) -> Void
    ) throws(Status)
}

extension Dispatcher {
    package func caller(of call: any ServiceCall) throws(Status) -> Caller {
        let known = call.knownCaller
        if let caller = known?.caller(in: self.generation, now: self.now) { return caller }
        return try self.authenticate(call.credentials) { known?.keep($0, in: self.generation) }
    }

    package func needsCatchUp(for call: any ServiceCall) -> Bool {
        self.isConfirming
            || call.knownCaller?.isCurrent(in: self.generation) != true
                && self.lacksToken(in: call.credentials)
    }

    package func dispatch(
        _ call: any ServiceCall,
        method name: String,
        read: (Caller) throws(Status) -> (asked: MethodCall, packed: [UInt8]),
        watch: (WatchRequest) throws(Status) -> Void
    ) {
        self.metrics.count { $0.requests += 1 }
        self.willDispatch(call)
        let caller: Caller
        do throws(Status) {
            caller = try self.caller(of: call)
        } catch {
            return self.reject(call, name, by: nil, with: error)
        }
        let request: (asked: MethodCall, packed: [UInt8])
        do throws(Status) {
            request = try read(caller)
        } catch {
            return self.reject(call, name, by: caller, with: error)
        }
        do throws(Status) {
            try self.authorize(request.asked, by: caller)
            try caller.checkContext(of: request.asked)
            switch request.asked {
            case .evaluate, .evaluateAll: self.metrics.count { $0.evaluations += 1 }
            default: break
            }
            try self.serve(
                request.asked,
                packed: request.packed,
                for: call,
                by: caller,
                watch: watch
            )
        } catch {
            if request.asked.isChange { self.countRefusedWrite(error) }
            self.reject(
                call,
                request.asked.method.rawValue,
                by: caller,
                in: request.asked.namedOrganization,
                with: error
            )
        }
    }

    private func reject(
        _ call: any ServiceCall,
        _ method: String,
        by caller: Caller?,
        in organization: String = "",
        with status: Status
    ) {
        if status.code == .permissionDenied || status.code == .unauthenticated {
            self.metrics.count { $0.denied += 1 }
            self.auditDenial(of: method, by: caller, in: organization)
        }
        call.refuse(status)
    }

    /// Counts a write that was not made, and audits a lack of permissions.
    func countFailure(of asked: MethodCall, by caller: Caller, _ status: Status) {
        if asked.isChange { self.countRefusedWrite(status) }
        guard status.code == .permissionDenied,
            asked.isChange || asked.request is any ChangeSetMessage
        else { return }
        self.auditDenial(of: asked.method.rawValue, by: caller, in: asked.namedOrganization)
    }
}

// MARK: Evaluations

extension Dispatcher {
    /// Evaluates one flag.
    package func evaluate(
        _ request: EvaluateRequest,
        in state: some ServedState,
        for call: any ServiceCall,
        by caller: Caller
    ) {
        guard !state.isReadable(request.freshness) else {
            return self.evaluateNow(request, in: state, for: call, by: caller)
        }
        state.whenReadable(request.freshness, for: call) {
            self.evaluateNow(request, in: state, for: call, by: caller)
        }
    }

    private func evaluateNow(
        _ request: EvaluateRequest,
        in state: some ServedState,
        for call: any ServiceCall,
        by caller: Caller
    ) {
        call.isStale = state.isStale && !request.isLinearizable
        let answer = request.quickAnswer(
            in: state.shared.store,
            to: caller,
            from: self.profile.local,
            now: self.now,
            isStale: call.isStale
        )
        if let answer {
            if call.countsEvaluation {
                self.count(answer.evaluation, of: request, to: caller, isQuick: true)
            }
            return call.answer(answer)
        }
        let context = self.context(of: call, by: caller, in: state)
        let packer = call.packer
        self.spawn(for: call) {
            defer { context.leaveLimit() }
            let answer = try await request.answer(in: context)
            return (answer, try await context.encode(answer, with: packer))
        } then: { result in
            switch result {
            case .success(let (answer, packed)):
                if call.countsEvaluation, !request.readsHistory(of: context.store, for: caller) {
                    self.count(answer.evaluation, of: request, to: caller, isQuick: false)
                }
                call.answer(packed)
            case .failure(let status): call.fail(status)
            }
        }
    }

    /// Evaluates all flags of an environment.
    package func evaluate(
        _ request: EvaluateAllRequest,
        in state: some ServedState,
        for call: any ServiceCall,
        by caller: Caller
    ) {
        call.isStale = state.isStale
        guard state.isReadable(request.freshness),
            let answer = request.quickAnswer(
                in: state.shared.store,
                to: caller,
                now: self.now,
                isStale: call.isStale
            )
        else { return self.answer(.evaluateAll(request), from: state, for: call, by: caller) }
        call.answer(answer)
    }
}

// MARK: Methods in tasks

extension Dispatcher {
    /// Runs a method of the table, once the state is as new as the request demands.
    package func answer(
        _ asked: MethodCall,
        from state: some ServedState,
        for call: any ServiceCall,
        by caller: Caller
    ) {
        let freshness = asked.request.freshness
        state.whenReadable(freshness, for: call) {
            call.isStale = state.isStale && !freshness.isLinearizable
            self.start(asked, in: state, for: call, by: caller)
        }
    }

    /// Runs a method of the table on the state as it is.
    func start(
        _ asked: MethodCall,
        in state: some ServedState,
        for call: any ServiceCall,
        by caller: Caller
    ) {
        guard let handler = self.methods[asked.method] else {
            let message = "this node does not answer \(asked.method.rawValue)"
            return call.refuse(Status(code: .unimplemented, message: message))
        }
        if !handler.readsState { call.isStale = false }
        let context = self.context(of: call, by: caller, in: state)
        let packer = call.packer
        self.spawn(for: call) { () async throws -> PackedAnswer in
            defer { context.leaveLimit() }
            let answer = try await handler.answer(asked.request, context)
            return try await context.encode(answer, with: packer)
        } then: { result in
            // The result of a write does not come from this node's copy of the state.
            if context.hasSubmitted { call.isStale = false }
            switch result {
            case .success(let packed):
                if context.hasSubmitted { self.metrics.count { $0.writesApplied += 1 } }
                call.answer(packed)
            case .failure(let status):
                self.countFailure(of: asked, by: caller, status)
                call.fail(status)
            }
            context.afterAnswer?()
            // A large request, and the state that it has replaced, take long to free.
            guard context.hasLargeAnswer, context.hasSubmitted else { return }
            context.host.runtime.spawn { extendLifetime((asked, context)) }
        }
    }

    /// The context for a call's task.
    func context(
        of call: any ServiceCall,
        by caller: Caller,
        in state: some ServedState
    ) -> ServiceContext {
        ServiceContext(
            call,
            as: LoopCall(
                bound: NIOLoopBound((self, call), eventLoop: self.eventLoop),
                executor: self.executor
            ),
            by: caller,
            on: self.host(for: call),
            store: state.shared,
            isBehind: state.isBehind
        )
    }

    /// Runs `work` as a task that is cancelled with the call, and passes its result to `finish` on this loop.
    package func spawn<Found: Sendable>(
        for call: (any ServiceCall)?,
        _ work: @escaping @Sendable () async throws -> Found,
        then finish: @escaping (Result<Found, Status>) -> Void
    ) {
        let ticket = WaitingTicket()
        let end = { (result: Result<Found, Status>) in
            ticket.task = nil
            if call?.userState === ticket { call?.userState = nil }
            finish(ticket.isWaitedFor ? result : .failure(Status(code: .cancelled)))
        }
        let bound = NIOLoopBound(end, eventLoop: self.eventLoop)
        call?.userState = ticket
        ticket.task = Task(executorPreference: self.executor) { [executor = self.executor] in
            let result = await Result(awaiting: work)
            executor.schedule { bound.value(result) }
        }
    }
}

/// Reaches a call on its event loop.
private struct LoopCall: OpenCall {
    let bound: NIOLoopBound<(host: any DoorHost, call: any ServiceCall)>
    let executor: LoopExecutor

    func extendDeadline(by time: Duration) async throws(Status) -> Bool {
        try await self.executor.run { () throws(Status) in
            guard let call = self.bound.value.call as? any HoldableCall else { return false }
            guard call.isOpen else { throw Status(code: .cancelled) }
            call.hold(for: TimeAmount(time))
            return true
        }
    }

    func reauthorize(_ asked: MethodCall) async throws(Status) -> FlagStore {
        try await self.executor.run { () throws(Status) in
            let (host, call) = self.bound.value
            host.collect()
            try host.authorize(asked, by: try host.caller(of: call))
            try host.checkCurrent()
            return host.store
        }
    }
}
