internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Measurement
internal import Raft
internal import Relaying
internal import Replica
internal import Service

extension ClientLoop {
    func serve(
        _ asked: MethodCall,
        packed: [UInt8],
        for call: any ServiceCall,
        by caller: Caller,
        watch: (WatchRequest) throws(Status) -> Void
    ) throws(Status) {
        if caller.authority.role.isHuman, !call.isRepeated,
            let read = caller.read(by: asked, at: self.store.cluster.format)
        {
            self.services.usage.read(read)
        }
        if call.idempotencyKey != nil,
            let keyed = try KeyedCall(call, asking: asked, by: caller, store: { self.store })
        {
            let freshness = Freshness(
                atLeast: asked.request.freshness.atLeast,
                isLinearizable: true
            )
            return self.whenReadable(freshness, for: keyed) {
                keyed.isStale = false
                if !keyed.endIfSettled() { self.start(asked, in: self, for: keyed, by: caller) }
            }
        }
        switch asked {
        case .watch(let request): try watch(request)
        case .write(let request): self.write(request, packed: packed, for: call, by: caller)
        case .evaluate(let request)
        where self.isElsewhere(request) && !request.isHidden(from: caller, in: self.store):
            self.route(request, call)
        case .evaluate(let request): self.evaluate(request, in: self, for: call, by: caller)
        case .evaluateAll(let request): self.evaluate(request, in: self, for: call, by: caller)
        case .transfer(let piece): try self.transfer(piece, for: call, caller)
        case .administer(let request): self.administer(request.command, for: call)
        case .diagnose: self.diagnose(for: call)
        case .syncRelay(let request):
            self.whenReadable(request.freshness, for: call) { () throws(Status) in
                try caller.checkRelaying()
                self.sync(request, for: call)
            }
        case .forwardAcknowledgement(let acknowledgement):
            if case .node = ActorID(caller.actor) {
                return call.confirm(unless: self.services.deliver(acknowledgement))
            }
            try caller.checkRelaying()
            self.deliver(acknowledgement, then: call.confirm)
        default: self.answer(asked, from: self, for: call, by: caller)
        }
    }

    func count(
        _ evaluation: Evaluation,
        of request: EvaluateRequest,
        to caller: Caller,
        isQuick: Bool
    ) {
        let (served, environment) = (
            ServedEvaluation(request, error: evaluation.errorCode), request.environment
        )
        guard !isQuick else {
            return self.served.add(served, in: environment, to: caller, from: self.shared)
        }
        var batch = ServedBatch(in: environment, to: caller, from: self.shared, now: self.now)
        batch.evaluations = [served]
        self.spawn(for: nil) { [batch, usage = self.services.usage, host = NodeHost(self)] in
            try await host.compute(.evaluation(of: environment.organization)) { usage.count(batch) }
        } then: { _ in
        }
    }

    func host(for call: any ServiceCall) -> any FeatureHost { NodeHost(self, for: call) }

    func willDispatch(_ call: any ServiceCall) { call.isStale = self.isStale }

    func refusal(ofUnknown environment: EnvironmentID) -> Status { .noEnvironment(environment) }

    /// Changes the members or the leadership; a node that is to go first hands over its raw events.
    private func administer(_ action: ClusterAction, for call: any ServiceCall) {
        call.isStale = false
        guard let node = action.leavingNode else { return self.propose(action, for: call) }
        let successor: UInt64? = if case .replace(_, let new) = action { new } else { nil }
        let (events, host) = (self.services.features.measurement.events, NodeHost(self))
        // The change needs the rest of the caller's time.
        let limit = Duration.milliseconds(call.millisecondsRemaining / 2)
        self.spawn(for: call) {
            try await events.release(node, for: successor, on: host, within: limit)
        } then: { result in
            switch result {
            case .success(let warning): self.propose(action, for: call, warning: warning)
            case .failure(let status): call.refuse(status)
            }
        }
    }

    private func propose(_ action: ClusterAction, for call: any ServiceCall, warning: Phrase? = nil)
    {
        let completion = PendingCall.Completion.reply { result in
            guard case .administered(let revision) = result else {
                return call.fail(result.failure)
            }
            call.answer(
                AdministerResponse(
                    revision: revision,
                    leader: self.leader?.rawValue,
                    warnings: warning.map { [$0.english] } ?? []
                )
            )
        }
        call.userState = self.ask(.clusterChange, for: call, completion) { .administer($0, action) }
    }

    // MARK: Access

    func authenticate(_ credentials: Credentials, keep: (Caller) -> Void) throws(Status) -> Caller {
        let shared = self.shared
        do throws(Status) {
            let caller = try self.profile.access.caller(
                with: credentials,
                in: shared.store,
                now: self.now
            ) { keep($0) }
            self.usedTokens.add(caller)
            return caller
        } catch {
            // A node that is behind, or waits to be added, may lack a token that another node knows.
            if error.code == .unauthenticated,
                shared.store.applied == .zero || self.lacksToken(in: credentials)
            {
                try self.checkCurrent()
            }
            throw error.marked(by: shared.store)
        }
    }

    func lacksToken(in credentials: Credentials) -> Bool {
        self.profile.access.lacksToken(of: credentials, in: self.shared.store)
    }

    func catchUp(for call: any ServiceCall, then proceed: @escaping () -> Void) {
        if self.isBehind { proceed() } else { self.catchUps.add(call, proceed) }
    }

    func authorize(_ asked: MethodCall, by caller: Caller) throws(Status) {
        try self.profile.access.check(caller, makes: asked, in: self.shared.store)
    }

    func auditDenial(of method: String, by caller: Caller?, in organization: String) {
        self.services.usage.denied(
            caller?.counted(method, of: organization, at: self.store.cluster.format)
                ?? CallCount(actor: "anonymous", organization: "", method: method, count: 1)
        )
    }

    func countUnauthenticated(method: String) { self.auditDenial(of: method, by: nil, in: "") }
}
