internal import BanderaClientProtocol
internal import BanderaUsage
internal import BanderaWire
internal import Flags
internal import Measurement
internal import Node
internal import Relaying
internal import Service
internal import Subscribers

/// Answers the calls of applications with what `Service` finds in the relay's copy of an environment.
extension RelayLoop {
    func serve(
        _ asked: MethodCall,
        packed: [UInt8],
        for call: any ServiceCall,
        by caller: Caller,
        watch: (WatchRequest) throws(Status) -> Void
    ) throws(Status) {
        func feed(_ environment: EnvironmentID) throws(Status) -> RelayFeed {
            try self.feed(of: environment, usedBy: caller, for: call)
        }
        func read(_ environment: EnvironmentID) throws(Status) {
            self.answer(asked, from: try feed(environment), for: call, by: caller)
        }
        switch asked {
        case .watch(let request):
            _ = try feed(request.environment)
            try watch(request)
        case .evaluate(let request): try self.evaluate(request, for: call, caller)
        case .evaluateAll(let request):
            self.evaluate(request, in: try feed(request.environment), for: call, by: caller)
        case .getFlag(let request): try read(request.environment)
        case .listFlags(let request): try read(request.environment)
        case .segments(let request): try read(request.environment)
        case .rules(let request): try read(request.environment)
        case .whoAmI: self.answer(asked, from: self, for: call, by: caller)
        case .topology(let request): call.answer(try self.topology(request, for: call, caller))
        case .reportUsage(let report):
            try report.check(from: caller)
            try feed(report.environment).usage.forward(report, of: caller, for: call)
        case .forwardUsage(let usage):
            try caller.checkRelaying()
            try feed(usage.environment).usage.forward(usage, for: call)
        case .syncRelay(let request):
            try caller.checkRelaying()
            let feed = try feed(request.environment)
            feed.whenReadable(request.freshness, for: call) {
                call.isStale = feed.isStale && !request.isLinearizable
                self.sync(request, with: feed, for: call)
            }
        case .reportRoster(let roster):
            try caller.checkRelaying()
            _ = try feed(roster.environment)
            self.subscribers.keep(roster.checked(now: self.now), isFed: true)
            call.answer(SubscriberReceipt())
        case .forwardAcknowledgement(let acknowledgement):
            try caller.checkRelaying()
            // In a circle of relays, it would travel for ever.
            guard try !feed(acknowledgement.environment).isBehind else { throw .relayBehind }
            self.deliver(acknowledgement, then: call.confirm)
        default: throw .notOnRelay
        }
    }

    func host(for call: any ServiceCall) -> any FeatureHost {
        RelayHost(node: self.profile, runtime: self.runtime, time: self.time, workers: self.workers)
    }

    /// An environment that the relay lacks may well exist.
    func refusal(ofUnknown environment: EnvironmentID) -> Status {
        Status(
            code: .unavailable,
            message: "this relay does not serve that environment; ask a node",
            detail: ErrorDetail(reason: .notRelayed)
        )
    }

    private func feed(
        of environment: EnvironmentID,
        usedBy caller: Caller,
        for call: any ServiceCall
    ) throws(Status) -> RelayFeed {
        let feed = try self.feed(of: environment)
        if let token = caller.token { feed.usedTokens.insert(token) }
        call.isStale = feed.isStale
        return feed
    }

    private func evaluate(
        _ request: EvaluateRequest,
        for call: any ServiceCall,
        _ caller: Caller
    ) throws(Status) {
        // The past needs the history.
        if let time = request.time, time < self.now { throw .notOnRelay }
        let feed = try self.feed(of: request.environment, usedBy: caller, for: call)
        self.evaluate(request, in: feed, for: call, by: caller)
    }

    func count(
        _ evaluation: Evaluation,
        of request: EvaluateRequest,
        to caller: Caller,
        isQuick: Bool
    ) {
        guard evaluation.errorCode != .flagNotFound || caller.authority.role == .serverSDK else {
            return
        }
        self.feeds[request.environment]?.usage.count(request, evaluation, of: caller, now: self.now)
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
        topology.answeredBy = self.configuration.id
        topology.time = self.now.milliseconds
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
                if !request.wantsAccess(of: response.tag) { response.access = nil }
                response.acknowledgements = self.registry.mailbox.take(for: request)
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
        response.access = own.access
        response.path = [id] + own.path
        return response
    }
}

extension Status {
    static let notOnRelay = Status(
        code: .unimplemented,
        message: "a relay only serves the current flags and takes usage; ask a node",
        detail: ErrorDetail(reason: .notRelayed)
    )
}
