internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import Flags
internal import LocalCluster

/// Recovery from the loss of two of three nodes.
struct RecoveryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recovery",
        abstract: "Measures a recovery from quorum loss, from the decision to the first write."
    )

    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    @Option(help: "Flags in the cluster.")
    var flags = 10_000

    @Option(help: "Rounds, each with a new cluster; of each figure the median is printed.")
    var rounds = 3

    func validate() throws {
        try self.require("--rounds", self.rounds, in: 1...20)
        try self.require("--flags", self.flags, in: 1...BenchLimits.flagsMax)
    }

    func run() async throws {
        var rounds: [Round] = []
        for _ in 0..<self.rounds {
            rounds.append(
                try await ClusterOptions.withCluster(of: self.binary) { try await self.measure($0) }
            )
        }
        var report = Report()
        report.add("bench", "recovery")
        report.add("flags", self.flags)
        report.add("stop_ms", rounds.map(\.stopped).median)
        report.add("recover_ms", rounds.map { $0.recovered - $0.stopped }.median)
        report.add("start_to_write_ms", rounds.map { $0.written - $0.recovered }.median)
        report.add("decision_to_write_ms", rounds.map(\.written).median)
        print(report.json())
    }

    /// Milliseconds since the decision.
    private struct Round {
        let stopped: Double
        let recovered: Double
        let written: Double
    }

    private func measure(_ cluster: LocalCluster) async throws -> Round {
        let client = try cluster.access.client(timeout: .seconds(60))
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        let environment = try await tenant.environment("recovery")
        try await tenant.fill(environment, flags: self.flags)
        func write(_ key: String) async throws -> Revision {
            try await client.write(
                .createFlag(environment, LoadTenant.definition(FlagKey(key), value: key))
            )
        }
        try await cluster.caughtUp(3, to: try await write("before"))
        try await cluster.kill(1)
        try await cluster.kill(2)

        let decision = BenchProcess.nanoseconds()
        func elapsed() -> Double { Double(BenchProcess.nanoseconds() - decision) / 1e6 }
        _ = try await cluster.terminate(3)
        let stopped = elapsed()
        let outcome = try await CommandOutcome.run(
            try BanderaExecutable.locate(self.binary),
            arguments: [
                "cluster", "recover", "--config", try cluster.node(3).configurationPath,
                "--confirm", cluster.access.cluster,
            ],
            limit: .seconds(600)
        )
        guard outcome.code == 0 else { throw BenchError(outcome.error) }
        let recovered = elapsed()
        try cluster.start(3)
        _ = try await write("after")
        return Round(stopped: stopped, recovered: recovered, written: elapsed())
    }
}
