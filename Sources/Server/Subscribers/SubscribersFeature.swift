internal import BanderaClientProtocol
internal import BanderaWire
package import FlagStore
package import Flags
internal import PeerProtocol
internal import Raft
internal import Replica
package import Service

/// Lists the subscribers of a cluster and the flags that they read, from the memory of all nodes.
package struct SubscribersFeature: Feature {
    package let directory: SubscriberDirectory
    package let reads = FlagReads()
    package let peers: Peers
    /// The runtime's uptime when the node started.
    private let startedAt: Duration
    /// The lists that wait for other nodes.
    private let polls = ConcurrencyLimit(
        perOrganization: SubscriberLimits.pollsMax,
        refusal: .busy(.tooManyLists)
    )

    package init(directory: SubscriberDirectory, peers: Peers, startedAt: Duration) {
        self.directory = directory
        self.peers = peers
        self.startedAt = startedAt
    }

    package func addMethods(to methods: inout MethodTable) {
        methods.add(SubscribersRequest.self) { try await self.answer($0, in: $1) }
        methods.add(FlagReadsRequest.self) { try await self.answer($0, in: $1) }
        methods.add(RosterExchange.self, readsState: false) { try await self.answer($0, in: $1) }
        methods.add(SubscriberRoster.self, readsState: false) { roster, context in
            try context.caller.checkRelaying()
            try context.require(roster.environment)
            self.directory.keep(roster.checked(now: context.now), isFed: true)
            return SubscriberReceipt()
        }
    }

    package func addMetrics(to text: inout PrometheusText, now: Timestamp) {
        let failures = self.reads.failures
        text.add(
            "bandera_evaluation_failures_total",
            "Evaluations of applications that returned their default.",
            by: "code",
            EvaluationErrorCode.allCases.map { ($0.rawValue, Double(failures[$0] ?? 0)) }
        )
    }

    /// Names the subscribers that a command cuts off.
    package func warnings(about command: Command, in store: FlagStore, now: Timestamp) -> [Phrase] {
        guard case .revokeToken(let organization, let token) = command, !organization.isEmpty else {
            return []
        }
        let users = store.environments(of: organization).flatMap {
            self.directory.users(of: token, in: $0.id, now: now)
        }
        return users.isEmpty ? [] : [.tokenInUse(users.total, users.names)]
    }

    // MARK: Lists

    private func answer(
        _ request: SubscribersRequest,
        in context: ServiceContext
    ) async throws(Status) -> SubscribersResponse {
        let environment = request.environment
        try context.require(environment)
        try context.enter(self.polls, for: environment.organization)
        let report = try await context.host.nodes()
        let views = report.nodes
        let linked = Set(report.links.filter(\.isUp).flatMap { [$0.first, $0.second] })
        let known = self.directory.kept(of: environment).prefix(ListMax.rosterVersion).map {
            RosterVersion(id: $0.id, sequence: $0.sequence)
        }
        let answers = await self.peers.ask(
            RosterExchange(wanted: request, known: known),
            of: views,
            on: context.host
        )
        let store = try await context.host.state()
        let uptime = UInt64((context.host.runtime.uptime - self.startedAt) / .milliseconds(1))
        return try await context.compute(for: environment.organization) { () throws(Status) in
            var rosters = answers.compactMapValues { try? $0.get().rosters }
            for roster in rosters.values.joined() { self.directory.keep(roster, isFed: false) }
            rosters[context.node.id] = [
                self.directory.roster(
                    of: environment,
                    applied: store.applied,
                    now: context.host.now
                )
            ]
            let older = answers.filter {
                if case .failure(let status) = $0.value {
                    status.code == .unimplemented
                } else {
                    false
                }
            }
            let nodes = views.map { view in
                PolledNode(
                    id: view.member.id.rawValue,
                    region: view.member.region,
                    roster: rosters[view.member.id.rawValue]?.first,
                    isOlder: older.keys.contains(view.member.id.rawValue),
                    // A node that is cut off itself cannot tell whether others are down.
                    silentMilliseconds: view.isReachable || context.isBehind
                        || linked.contains(view.member.id.rawValue)
                        ? nil : view.lastHeardMilliseconds ?? uptime
                )
            }
            return try request.answer(
                from: nodes,
                kept: self.directory.kept(of: environment),
                in: store
            )
        }
    }

    private func answer(
        _ request: FlagReadsRequest,
        in context: ServiceContext
    ) async throws(Status) -> FlagReadsResponse {
        try context.require(request.environment)
        try context.enter(self.polls, for: request.environment.organization)
        let views = try await context.host.nodes().nodes.filter(\.isReachable)
        let answers = await self.peers.ask(
            RosterExchange(reads: request),
            of: views,
            on: context.host
        )
        return try await context.compute(for: request.environment.organization) {
            let others = answers.values.flatMap { (try? $0.get().reads) ?? [] }
            return FlagReadsResponse(reads: (self.reads.reads(for: request) + others).merged)
        }
    }

    // MARK: Other nodes

    private func answer(
        _ exchange: RosterExchange,
        in context: ServiceContext
    ) async throws(Status) -> RosterExchangeResponse {
        let environment = exchange.wanted?.environment ?? exchange.reads?.environment
        context.hasLargeAnswer = environment != nil
        return try await context.host.compute(.query(of: environment?.organization ?? "")) {
            if exchange.isGreeting { self.directory.reshareAll() }
            for roster in exchange.rosters { self.directory.keep(roster, isFed: false) }
            var response = RosterExchangeResponse(reads: exchange.reads.map(self.reads.reads) ?? [])
            guard let environment = exchange.wanted?.environment else { return response }
            let known = Dictionary(exchange.known.map { ($0.id, $0.sequence) }) { $1 }
            let own = self.directory.roster(
                of: environment,
                applied: context.store.applied,
                now: context.now
            )
            let news = self.directory.kept(of: environment).filter {
                $0.sequence > known[$0.id] ?? 0
            }
            response.rosters =
                ([own] + news).batches(bytesMax: SubscriberLimits.responseBytesMax)[0]
            return response
        }
    }

    package func run(on host: any FeatureHost) async {
        await withDiscardingTaskGroup { group in
            group.addTask(executorPreference: host.runtime.executor) { await self.greet(on: host) }
            group.addTask(executorPreference: host.runtime.executor) {
                await host.runtime.every(SubscriberLimits.shareInterval) {
                    await self.flush(to: host)
                }
            }
            group.addTask(executorPreference: host.runtime.executor) {
                await host.runtime.every(SubscriberLimits.upkeepInterval) {
                    self.directory.expire(now: host.now)
                    if let store = try? await host.state() {
                        self.reads.expire(in: store, now: host.now)
                    }
                }
            }
        }
    }

    /// Asks the other nodes for their rosters, so that those of ended processes outlive a rolling restart.
    private func greet(on host: any FeatureHost) async {
        var greeted: Set<UInt64> = [host.node.id]
        for _ in 0..<SubscriberLimits.greetingsMax {
            try? await host.runtime.sleep(for: SubscriberLimits.shareInterval)
            guard
                let views = try? await host.nodes().nodes.filter({
                    !greeted.contains($0.member.id.rawValue)
                }), !views.isEmpty
            else { return }
            for (node, result) in await self.peers.ask(
                RosterExchange(isGreeting: true),
                of: views.filter(\.isReachable),
                on: host
            ) {
                if case .failure(let status) = result, status.code != .unimplemented { continue }
                greeted.insert(node)
            }
        }
    }

    /// Sends the other nodes the rosters that have changed; after a failed call, a node gets the next refresh.
    package func flush(to host: any FeatureHost) async {
        guard self.directory.owesRosters, let applied = try? await host.state().applied,
            var views = try? await host.nodes().nodes
        else { return }
        self.directory.note(absent: Set(views.filter { !$0.isReachable }.map(\.member.id.rawValue)))
        views.removeAll { !$0.isReachable }
        let rosters = self.directory.unshared.flatMap {
            self.directory.takeUnshared(of: $0, applied: applied, now: host.now)
        }
        for batch in rosters.batches(bytesMax: SubscriberLimits.requestBytesMax) {
            let results = await self.peers.ask(RosterExchange(rosters: batch), of: views, on: host)
            views.removeAll { (try? results[$0.member.id.rawValue]?.get()) == nil }
        }
    }
}

extension ServiceContext {
    fileprivate func require(_ environment: EnvironmentID) throws(Status) {
        guard self.store.hasEnvironment(environment) else { throw .noEnvironment(environment) }
    }
}
