internal import Administration
internal import BanderaClientProtocol
internal import Drills
internal import Flags
internal import Synchronization

/// The second organization of a drill, which sends costly requests while the first one rolls back.
final class GreedyTenant: Sendable {
    private struct State {
        var clients: [AdministrationClient] = []
        var tasks: [Task<Void, Never>] = []
        var running: [GreedyLoad] = []
        /// The last error of each load that ended without a successful request.
        var failures: [GreedyLoad: String] = [:]
        var rounds = 0
        var hasFlags = false
    }

    private static let wide = FlagKey("wide")

    private let site: DrillSite
    private let tenant: DrillTenant
    private let recorder: DrillRecorder
    private let changes: Int
    private let probedNode: UInt64
    private let organization: String
    private let state = Mutex(State())

    /// `nil` if the plan has no greedy load.
    init?(
        _ plan: DrillPlan,
        on site: DrillSite,
        beside tenant: DrillTenant,
        _ recorder: DrillRecorder
    ) {
        guard let step = plan.steps.first(where: { $0.fault == .greedy }),
            let node = step.target.nodes(among: site.nodes).first
        else { return nil }
        (self.site, self.tenant, self.recorder) = (site, tenant, recorder)
        (self.changes, self.probedNode) = (plan.load.changes, node.id)
        self.organization = "\(tenant.organization)-greedy"
    }

    /// Creates the organization, and begins the other one's rollbacks at the node of the first load.
    func prepare() async throws {
        let client = try self.client(of: self.probedNode)
        let places = stride(from: 0, to: self.changes, by: DrillRunLimits.flagsPerEnvironment)
            .map(self.environment(ofChange:))
        var commands = [
            Command.putOrganization(Organization(id: self.organization, name: DrillTenant.name))
        ]
        commands += ([self.costly] + places).map {
            .putEnvironment(Environment(id: $0, name: $0.environment))
        }
        commands += try (0..<DrillRunLimits.slowFlags).map {
            try Self.creation("slow-\($0)", in: self.costly, rules: GreedyLoad.slowRules)
        }
        commands.append(try Self.creation(Self.wide.rawValue, in: self.costly))
        for command in commands { _ = try await client.write(command) }
        let probe = RollbackProbe(
            client: client,
            environment: EnvironmentID(
                organization: self.tenant.organization,
                environment: "rollback"
            ),
            recorder: self.recorder,
            isBesideSets: { [weak self] in self?.isRunning(.changeSets) == true }
        )
        try await probe.prepare()
        self.state.withLock { $0.tasks.append(Task { await probe.run() }) }
    }

    /// Sends one request after the other to a node; the last one begins before the time is over.
    func begin(_ load: GreedyLoad, at node: UInt64, milliseconds: Int64) throws {
        let client = try self.client(of: node)
        self.state.withLock { state in
            state.running.append(load)
            state.tasks.append(Task { await self.run(load, client, milliseconds: milliseconds) })
        }
    }

    func isRunning(_ load: GreedyLoad) -> Bool { self.state.withLock { $0.running.contains(load) } }

    /// The reason why no request of a load succeeded; `nil` if one did.
    func failure(of load: GreedyLoad) -> String? { self.state.withLock { $0.failures[load] } }

    /// Ends the loads and the rollbacks; the recording then has all of them.
    func stop() async {
        let (tasks, clients) = self.state.withLock { ($0.tasks, $0.clients) }
        for task in tasks { task.cancel() }
        for client in clients { client.shutdown() }
        for task in tasks { await task.value }
    }

    func remove(_ client: AdministrationClient) async throws {
        _ = try await client.write(DrillTenant.removal(of: self.organization))
    }

    private func run(_ load: GreedyLoad, _ client: AdministrationClient, milliseconds: Int64) async
    {
        let start = DrillRecorder.now
        var requests = 0
        var failure: String?
        repeat {
            do {
                try await self.send(load, client)
                requests += 1
            } catch {
                failure = "\(error)"
                try? await Task.sleep(for: DrillRunLimits.watchInterval)
            }
        } while !Task.isCancelled && DrillRecorder.now - start < UInt64(milliseconds) * 1_000_000
        self.recorder.record {
            $0.greedyRuns.append(
                DrillRecording.GreedyRun(load, during: start...$1, requests: requests)
            )
        }
        self.state.withLock { state in
            state.failures[load] = requests == 0 ? failure : nil
            if let index = state.running.firstIndex(of: load) { state.running.remove(at: index) }
        }
    }

    private func send(_ load: GreedyLoad, _ client: AdministrationClient) async throws {
        let (round, hasFlags) = self.state.withLock { state in
            state.rounds += 1
            return (state.rounds, state.hasFlags)
        }
        switch load {
        case .evaluations:
            let context = try EvaluationContext(document: GreedyLoad.slowContext)
            _ = try await client.call(
                EvaluateAllRequest(environment: self.costly, context: context)
            )
        case .patterns:
            let patch = try FlagPatch(document: ["rules": GreedyLoad.wideRules(round: round)])
            _ = try await client.write(.updateFlag(self.costly, Self.wide, patch))
        case .changeSets:
            // Never the 50 % of a new flag.
            let patch = try FlagPatch(document: ["rollout_percentage": .whole(1 + round % 49)])
            let changes = try (0..<self.changes).map { number in
                let (key, place) = ("flag-\(number)", self.environment(ofChange: number))
                return WriteRequest(
                    command: try hasFlags
                        ? .updateFlag(place, FlagKey(key), patch) : Self.creation(key, in: place)
                )
            }
            _ = try await client.call(
                ChangeRequest(
                    organization: self.organization,
                    changes: changes,
                    terms: ChangeTerms()
                )
            )
            self.state.withLock { $0.hasFlags = true }
        }
    }

    /// Each has its own connection, so that no rollback waits behind a large request in this process.
    private func client(of node: UInt64) throws -> AdministrationClient {
        let client = try self.site.client(of: node, timeout: DrillRunLimits.greedyTimeout)
        self.state.withLock { $0.clients.append(client) }
        return client
    }

    private var costly: EnvironmentID {
        EnvironmentID(organization: self.organization, environment: "costly")
    }

    private func environment(ofChange number: Int) -> EnvironmentID {
        EnvironmentID(
            organization: self.organization,
            environment: "large-\(number / DrillRunLimits.flagsPerEnvironment)"
        )
    }

    private static func creation(
        _ key: String,
        in place: EnvironmentID,
        rules: Value = []
    ) throws -> Command {
        .createFlag(place, try FlagDefinition(document: GreedyLoad.flag(key, rules: rules)))
    }
}
