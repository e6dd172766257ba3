internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import Flags
internal import LocalCluster

/// What an application notices of its `BanderaClient`.
struct SDKCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sdk",
        abstract: "Measures evaluations in an application, and how soon they follow a change.",
        discussion: """
            Evaluates alone, with counting, with hooks and with raw events. Then changes a flag \
            --changes times: first while the application is idle, then while --threads threads evaluate \
            without a pause.
            """
    )

    @OptionGroup var options: ClusterOptions

    @Option(help: "Evaluations per round.")
    var iterations = 200_000

    @Option(help: "Rounds; the median is reported.")
    var rounds = 9

    @Option(help: "Changes that are followed, idle and busy.")
    var changes = 60

    @Option(help: "Threads that evaluate without a pause.")
    var threads = 2

    private struct EmptyHook: EvaluationHook {}

    private static let context = EvaluationContext(
        targetingKey: "user-17-0c6b6a4e",
        company: "company-3",
        plan: "PREMIUM",
        role: "ADMIN",
        region: "MX"
    )

    func validate() throws {
        try self.require("--iterations", self.iterations, in: 1...100_000_000)
        try self.require("--rounds", self.rounds, in: 1...1_000)
        try self.require("--changes", self.changes, in: 1...100_000)
        try self.require("--threads", self.threads, in: 1...64)
    }

    func run() async throws {
        let report = try await self.options.withCluster { try await self.measure($0) }
        print(report.json())
    }

    private func measure(_ cluster: LocalCluster) async throws -> Report {
        let administration = try cluster.access.client(timeout: .seconds(20))
        defer { administration.shutdown() }
        let tenant = LoadTenant(client: administration)
        try await tenant.prepare()
        let environment = try await tenant.environment("sdk")
        let name = String(UInt64.random(in: .min ... .max), radix: 36)
        let flag = FlagDefinition(
            key: FlagKey("half-\(name)"),
            enabled: true,
            status: .active,
            rollout: RolloutPercentage(thousandths: 50_000) ?? .all
        )
        let created = try await administration.write(.createFlag(environment, flag))
        var report = Report()
        report.add("bench", "sdk")
        // A client collects raw events until its first receipt shows that the environment keeps none.
        let collecting = UsageReporting.on(interval: .seconds(60))
        let kinds: [(String, UsageReporting, [any EvaluationHook])] = [
            ("evaluate_ns", .off, []), ("evaluate_counted_ns", .standard, []),
            ("evaluate_counted_hooked_ns", .standard, [EmptyHook()]),
            ("evaluate_raw_events_ns", collecting, []),
        ]
        for (name, usage, hooks) in kinds {
            let client = try self.client(cluster, environment, usage: usage, hooks: hooks)
            try await client.waitForRevision(created)
            if usage == .standard {
                _ = Self.round(client, flag.key, 1)
                try await client.flush()
            }
            report.add(name, self.evaluationNanoseconds(client, flag.key), digits: 1)
            await client.shutdown()
        }
        let key = FlagKey("changes-\(name)")
        _ = try await administration.write(
            .createFlag(environment, LoadTenant.definition(key, value: "0"))
        )
        let client = try self.client(cluster, environment, usage: .standard, hooks: [])
        try await client.waitUntilReady()
        let load = SDKLoad(client: client, key: key, context: Self.context)
        for (name, threads) in [("idle", 0), ("busy", self.threads)] {
            BenchProcess.progress("\(self.changes) changes, \(threads) threads evaluate")
            let times = try await load.follow(
                self.changes,
                with: administration,
                in: environment,
                threads: threads
            )
            report.add(name, .object(times.report))
        }
        await client.shutdown()
        return report
    }

    private func client(
        _ cluster: LocalCluster,
        _ environment: EnvironmentID,
        usage: UsageReporting,
        hooks: [any EvaluationHook]
    ) throws -> BanderaClient {
        try BanderaClient(
            ClientConfiguration(
                endpoints: cluster.access.endpoints,
                environment: environment,
                credentials: cluster.access.credentials,
                cluster: cluster.access.cluster,
                usage: usage,
                hooks: hooks
            )
        )
    }

    private func evaluationNanoseconds(_ client: BanderaClient, _ key: FlagKey) -> Double {
        var times: [Double] = []
        for _ in 0...self.rounds {
            let start = BenchProcess.nanoseconds()
            let count = Self.round(client, key, self.iterations)
            precondition(count == 0 || count == self.iterations, "a user has changing values")
            times.append(Double(BenchProcess.nanoseconds() - start) / Double(self.iterations))
        }
        // The first round finds what is counted.
        return Array(times.dropFirst()).median
    }

    @inline(never)
    private static func round(_ client: BanderaClient, _ key: FlagKey, _ iterations: Int) -> Int {
        let context = Self.context
        var count = 0
        for _ in 0..<iterations where client.isEnabled(key, context: context) { count += 1 }
        return count
    }
}
