internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTransport
internal import DrillRunner
internal import Flags
internal import LocalCluster
internal import NIOCore
internal import NIOPosix

/// How much one tenant delays another on the same node.
struct FairnessCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "fairness",
        abstract: "Measures evaluations of one tenant while another keeps the node busy.",
        discussion: """
            One organization has an environment with many flags. Another evaluates a flag every \
            millisecond on the same node: first alone, then while --clients clients of the first do \
            --beside at once, --rounds times.
            """
    )

    @OptionGroup var options: ClusterOptions

    @Option(help: "Flags of the large environment.")
    var flags = 20_000

    @Option(help: "What the clients of the large environment do.")
    var beside = Rival.watches

    @Option(help: "How many they are, each with its own connection.")
    var clients = 20

    @Option(help: "How often they do it.")
    var rounds = 5

    @Option(help: "How long the evaluations are measured alone.")
    var quietSeconds = 5

    func validate() throws {
        try self.require("--flags", self.flags, in: 1...FlagsLimits.flagsPerEnvironmentMax)
        try self.require("--clients", self.clients, in: 1...BenchLimits.rivalsMax)
        try self.require("--rounds", self.rounds, in: 1...BenchLimits.roundsMax)
        try self.require("--quiet-seconds", self.quietSeconds, in: 1...60)
    }

    func run() async throws {
        let report = try await self.options.withCluster { cluster in
            try await self.measure(cluster)
        }
        print(report.json())
    }

    private func measure(_ cluster: LocalCluster) async throws -> Report {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        let environment = try await tenant.environment("fairness")
        try await tenant.fill(environment, flags: self.flags)
        let (request, revision) = try await self.prepareOther(client)
        let leader = try await cluster.leader(within: LocalClusterLimits.electionTimeout)
        if cluster.isOwned { try await cluster.caughtUp(leader, to: revision) }

        // The two tenants share no thread here, so that they meet on the node only.
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        let (first, second) = (group.next(), group.next())
        let endpoint = try cluster.node(leader).client
        let readers = try await LoadDialer(cluster.access, on: first).dial(endpoint, count: 4)
        let rivals = try await LoadDialer(cluster.access, on: second)
            .dial(endpoint, count: self.clients)
        let reads = try await SteadyReads.make(request, connections: readers, on: first)
        let load = try await self.load(environment, rivals, on: second)
        BenchProcess.progress("evaluating alone")
        try await reads.start()
        try await Task.sleep(for: .seconds(self.quietSeconds))
        let quiet = try await reads.stop()
        BenchProcess.progress("\(self.clients) clients, \(self.rounds) times: \(self.beside)")
        var busy = Latencies()
        var rounds = Latencies()
        for round in 0..<self.rounds {
            // What the node may have kept of the last round is of no use in this one.
            var patch = FlagPatch()
            patch.description = round % 2 == 0 ? "a" : "b"
            _ = try await client.write(.updateFlag(environment, FlagKey("load-0"), patch))
            try await reads.start()
            let startedAt = BenchProcess.nanoseconds()
            try await load()
            rounds.record(nanoseconds: BenchProcess.nanoseconds() - startedAt)
            busy.add(try await reads.stop())
        }
        for connection in readers + rivals { connection.close() }
        try await group.shutdownGracefully()
        return self.report(quiet, busy, rounds)
    }

    /// What the clients of the large environment do in each round.
    private func load(
        _ environment: EnvironmentID,
        _ connections: [TransportConnection],
        on eventLoop: any EventLoop
    ) async throws -> () async throws -> Void {
        if let call = self.beside.call(about: environment) {
            let load = RivalLoad(
                method: call.method,
                body: call.body,
                connections: connections,
                eventLoop: eventLoop
            )
            return { try await load.run() }
        }
        guard let request = self.beside.watch(of: environment) else {
            throw BenchError("\(self.beside) is neither a call nor a watch")
        }
        let load = try await SnapshotLoad.make(request, connections: connections, on: eventLoop)
        let found = try await load.measure()
        guard found >= self.flags else { throw BenchError("a watch got \(found) flags only") }
        return { try await load.run() }
    }

    /// Makes the flag that the other tenant evaluates.
    private func prepareOther(
        _ client: AdministrationClient
    ) async throws -> (EvaluateRequest, Revision) {
        let environment = EnvironmentID(organization: "bench-other", environment: "production")
        _ = try await client.write(
            .putOrganization(Organization(id: environment.organization, name: "Other"))
        )
        _ = try await client.write(
            .putEnvironment(Environment(id: environment, name: "Production"))
        )
        let key = FlagKey("fairness-\(String(UInt64.random(in: .min ... .max), radix: 36))")
        let revision = try await client.write(
            .createFlag(environment, LoadTenant.definition(key, value: "on"))
        )
        let request = EvaluateRequest(
            environment: environment,
            key: key,
            context: EvaluationContext(targetingKey: "user-1")
        )
        return (request, revision)
    }

    private func report(_ quiet: Latencies, _ busy: Latencies, _ rounds: Latencies) -> Report {
        var report = Report()
        report.add("bench", "fairness")
        var parameters = Report()
        parameters.add("flags", self.flags)
        parameters.add("beside", self.beside.rawValue)
        parameters.add("clients", self.clients)
        parameters.add("rounds", self.rounds)
        report.add("parameters", .object(parameters))
        for (name, latencies) in [("quiet", quiet), ("busy", busy)] {
            var part = Report()
            part.add("evaluations", latencies.count)
            part.add("p50_ms", latencies.milliseconds(50))
            part.add("p99_ms", latencies.milliseconds(99))
            part.add("max_ms", latencies.maxMilliseconds)
            report.add(name, .object(part))
        }
        report.add("round_ms_median", rounds.milliseconds(50))
        return report
    }
}
