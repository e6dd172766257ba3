internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaUsage
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import NIOCore
internal import Service

/// Answers the calls of applications with what `Service` finds in the relay's copy of an environment.
extension RelayLoop {
    func dispatch(
        _ call: any ServiceCall,
        method name: String,
        read: (Caller) throws(Status) -> (asked: MethodCall, packed: [UInt8]),
        watch: (WatchRequest) throws(Status) -> Void
    ) {
        self.metrics.count { $0.requests += 1 }
        do throws(Status) {
            let caller = try self.caller(of: call)
            let asked = try self.read(for: caller, read)
            try self.authorize(asked, by: caller)
            try caller.checkContext(of: asked)
            switch asked {
            case .watch(let request):
                call.isStale = try self.feed(of: request.environment, usedBy: caller).isStale
                try watch(request)
            case .evaluate(let request):
                self.metrics.count { $0.evaluations += 1 }
                try self.evaluate(request, for: call, caller)
            case .evaluateAll(let request):
                self.metrics.count { $0.evaluations += 1 }
                try self.answer(request, in: request.environment, call, caller)
            case .getFlag(let request):
                try self.answer(request, in: request.environment, call, caller)
            case .listFlags(let request):
                try self.answer(request, in: request.environment, call, caller)
            case .segments(let request):
                try self.answer(request, in: request.environment, call, caller)
            case .rules(let request):
                try self.answer(request, in: request.environment, call, caller)
            case .reportUsage(let report):
                try self.answer(report, in: report.environment, call, caller)
            case .forwardUsage(let usage):
                try self.answer(usage, in: usage.environment, call, caller)
            case .syncRelay(let request):
                try self.answer(request, in: request.environment, call, caller)
            case .whoAmI(let request):
                call.isStale = self.isStale
                try self.finish(
                    try request.answer(in: self.context(of: call, caller, SharedStore(self.store))),
                    nil,
                    call,
                    caller
                )
            case .topology(let request): call.answer(try self.topology(request, for: call, caller))
            default: throw .notOnRelay
            }
        } catch {
            if error.code == .permissionDenied || error.code == .unauthenticated {
                self.metrics.count { $0.denied += 1 }
            }
            call.refuse(error)
        }
    }

    /// Reads a request; an environment that the relay lacks may well exist.
    private func read(
        for caller: Caller,
        _ read: (Caller) throws(Status) -> (asked: MethodCall, packed: [UInt8])
    ) throws(Status) -> MethodCall {
        do throws(Status) {
            return try read(caller).asked
        } catch {
            guard error.code == .notFound, error.message.contains("environment") else {
                throw error
            }
            throw Status(
                code: .unavailable,
                message: "this relay does not serve that environment; ask a node",
                detail: ErrorDetail(reason: "NOT_RELAYED")
            )
        }
    }

    private func feed(
        of environment: EnvironmentID,
        usedBy caller: Caller
    ) throws(Status) -> RelayFeed {
        let feed = try self.feed(of: environment)
        if let token = caller.token { feed.usedTokens.insert(token) }
        return feed
    }

    private func evaluate(
        _ request: EvaluateRequest,
        for call: any ServiceCall,
        _ caller: Caller
    ) throws(Status) {
        // The past needs the history.
        if let time = request.time, time < self.now { throw .notOnRelay }
        try self.answer(request, in: request.environment, call, caller) { feed, response in
            guard call.countsEvaluation, response.evaluation.errorCode != .flagNotFound else {
                return
            }
            feed.usage.count(request, response.evaluation, of: caller, now: self.now)
        }
    }

    /// - Parameter served: sees an answer that comes from the state.
    private func answer<Request: ServedRequest>(
        _ request: Request,
        in environment: EnvironmentID,
        _ call: any ServiceCall,
        _ caller: Caller,
        served: @escaping (RelayFeed, Request.Answer) -> Void = { _, _ in }
    ) throws(Status) {
        let feed = try self.feed(of: environment, usedBy: caller)
        let freshness = request.freshness
        self.whenReadable(freshness.atLeast, freshness.isLinearizable, in: feed, for: call) {
            () throws(Status) in
            call.isStale = feed.isStale && !freshness.isLinearizable
            let source = try request.answer(in: self.context(of: call, caller, feed.watches.shared))
            if case .state(let answer) = source { served(feed, answer) }
            try self.finish(source, feed, call, caller)
        }
    }

    /// Runs `proceed` once the feed is as fresh as the call demands; ends the call if either fails.
    func whenReadable(
        _ atLeast: Revision,
        _ isLinearizable: Bool,
        in feed: RelayFeed,
        for call: any ServiceCall,
        _ proceed: @escaping () throws(Status) -> Void
    ) {
        let run = { (result: Result<Revision, Status>) in
            do throws(Status) {
                let readable = try result.get()
                guard atLeast <= readable else { throw .notYet(atLeast, readable) }
                try proceed()
            } catch {
                call.refuse(error)
            }
        }
        let applied = feed.store.applied
        guard isLinearizable || atLeast > applied else { return run(.success(applied)) }
        let ticket = WaitingTicket()
        call.userState = ticket
        feed.whenCurrent { result in
            guard ticket.isWaitedFor else { return }
            call.userState = nil
            run(feed.isServing ? result : .failure(.notServed(feed.environment, by: feed)))
        }
    }

    private func finish<Answer: WireMessage & Sendable>(
        _ source: AnswerSource<Answer>,
        _ feed: RelayFeed?,
        _ call: any ServiceCall,
        _ caller: Caller
    ) throws(Status) {
        switch (source, feed) {
        case (.state(let answer), _): call.answer(answer)
        case (.computed(let organization, let compute), _):
            let packer = call.packer
            let answer: AwaitedAnswer<PackedAnswer>? = self.awaitAnswer(
                to: call,
                about: organization,
                among: self.answers.calls,
                otherwise: .tooManyAnswers
            ) { call.answer($0) }
            guard let answer else { return }
            let isTaken = self.answers.submit {
                answer.fulfil { () throws(Status) in packer.pack(try compute()) }
            }
            if !isTaken { answer.fulfil { () throws(Status) in throw .answersStopped } }
        case (.node(.count(let report)), let feed?):
            try feed.usage.forward(report, of: caller, for: call)
        case (.node(.countRelayed(let usage)), let feed?): try feed.usage.forward(usage, for: call)
        case (.node(.syncRelay(let request)), let feed?): self.sync(request, with: feed, for: call)
        default: throw .notOnRelay
        }
    }

    private func context(
        of call: any ServiceCall,
        _ caller: Caller,
        _ store: SharedStore
    ) -> ServiceContext {
        var context = ServiceContext(
            cluster: self.configuration.identity?.cluster ?? "",
            local: self.local,
            store: store,
            now: self.now,
            uptimeMilliseconds: 0,
            caller: caller,
            answerBytesMax: call.answerBytesMax
        )
        context.isStale = call.isStale
        context.certificate = call.certificate
        return context
    }

    /// The nodes as the upstream told them, and the relays of this region.
    private func topology(
        _ request: TopologyRequest,
        for call: any ServiceCall,
        _ caller: Caller
    ) throws(Status) -> TopologyResponse {
        // Whoever asks may be looking for a server to use.
        if !call.isWatching, !call.hasStream { try self.checkCurrent() }
        let feed = request.relayedEnvironment(for: caller).flatMap { self.feeds[$0] }
        let told = feed?.topology ?? self.feeds.values.lazy.compactMap(\.topology).first
        var topology = told ?? TopologyResponse(nodes: [], roundTrips: [], answeredBy: 0)
        var relays = feed?.topology?.nodes.filter(\.isRelay) ?? []
        // The list can be older than this relay's announcement.
        if let feed, feed.isServing, self.configuration.identity != nil,
            !relays.contains(where: { $0.id == self.configuration.id })
        {
            relays.append(TopologyNode(self.status(of: feed)))
        }
        topology.nodes =
            request.choose(among: relays, regionMap: topology.regionMap)
            + topology.nodes.filter { !$0.isRelay }
        (topology.answeredBy, topology.time) = (self.configuration.id, self.now.milliseconds)
        call.isStale = self.isStale
        return topology
    }

    // MARK: Relays that this one feeds

    private func sync(_ request: RelaySyncRequest, with feed: RelayFeed, for call: any ServiceCall)
    {
        self.registry.heard(
            request,
            isCertified: call.isCertifiedRelay,
            by: self.configuration.id,
            now: self.now
        )
        if feed.usedTokens.count < RelayTiming.usedTokensMax {
            feed.usedTokens.formUnion(request.usedTokens)
        }
        self.syncs.hold(request, of: call, tag: self.grant(for: feed)?.tag ?? 0) {
            do throws(Status) {
                guard var response = self.grant(for: feed) else {
                    throw .notServed(feed.environment, by: feed)
                }
                try self.authorize(.syncRelay(request), by: try self.caller(of: call))
                if response.tag == request.tag || request.isLinearizable { response.access = nil }
                call.answer(response)
            } catch {
                call.refuse(error)
            }
        }
    }

    /// What the relays below this one are told.
    func grant(for feed: RelayFeed) -> RelaySyncResponse? {
        guard feed.isServing, let own = feed.grant else { return nil }
        let id = "\(self.configuration.id)"
        var response = feed.watches.syncResponse(
            tag: HyperLogLog.hash(id, seed: own.tag) | 1,
            in: feed.environment
        )
        (response.access, response.path) = (own.access, [id] + own.path)
        return response
    }
}

extension Status {
    fileprivate static let notOnRelay = Status(
        code: .unimplemented,
        message: "a relay only serves the current flags and takes usage; ask a node",
        detail: ErrorDetail(reason: "NOT_RELAYED")
    )
}
