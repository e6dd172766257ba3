internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import FoundationEssentials
internal import LocalCluster

/// Applies a large file with the real command, and measures how long other writes wait meanwhile.
struct ApplyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "apply",
        abstract: "Measures bandera apply, and the writes that wait for it.",
        discussion: """
            Each round applies a file to a new organization. Meanwhile another organization changes a flag, \
            and the same one rolls a flag back, each 10 ms after its last answer. The figures are medians \
            of the rounds.
            """
    )

    @Option(help: "Flags in the file.")
    var flags = 12_500

    @Option(help: "Companies in the file.")
    var companies = 0

    @Option(help: "How often a file is applied.")
    var rounds = 5

    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    private static let probe = FlagKey("probe")

    func validate() throws {
        try self.require("--flags", self.flags, in: 1...FlagsLimits.flagsPerEnvironmentMax - 1)
        try self.require(
            "--companies",
            self.companies,
            in: 0...ChangeSetLimits.partsMax - self.flags
        )
        try self.require("--rounds", self.rounds, in: 1...BenchLimits.roundsMax)
    }

    func run() async throws {
        try await ClusterOptions.withCluster(of: self.binary) { cluster in
            let client = try cluster.access.client(timeout: .seconds(20))
            defer { client.shutdown() }
            let other = try await Self.environment(of: "other", client)
            let term = try await client.status().newestTerm
            var rounds: [(apply: Double, write: Double, rollback: Double)] = []
            for round in 0..<self.rounds {
                let own = try await Self.environment(of: "round-\(round)", client)
                let write = Self.longestWait(client) { number in
                    var patch = FlagPatch()
                    patch.description = "\(number)"
                    return .updateFlag(other, Self.probe, patch)
                }
                let rollback = Self.longestWait(client) { _ in .emergencyRollback(own, Self.probe) }
                defer { for task in [write, rollback] { task.cancel() } }
                let seconds = try await self.apply(to: own, in: cluster)
                // Nodes write their record stores after the answer.
                try await Task.sleep(for: .seconds(2))
                for task in [write, rollback] { task.cancel() }
                rounds.append((seconds, try await write.value, try await rollback.value))
            }
            var report = Report()
            report.add("bench", "apply")
            report.add("flags", self.flags)
            report.add("companies", self.companies)
            report.add("apply_seconds", rounds.map(\.apply).median)
            report.add("longest_write_ms", rounds.map(\.write).median)
            report.add("longest_rollback_ms", rounds.map(\.rollback).median)
            report.add("longest_wait_of_all_ms", rounds.map { max($0.write, $0.rollback) }.max())
            report.add("elections", Int(try await client.status().newestTerm - term))
            print(report.json())
        }
    }

    /// Creates an organization with an environment and a flag.
    private static func environment(
        of organization: String,
        _ client: AdministrationClient
    ) async throws -> EnvironmentID {
        let id = EnvironmentID(organization: organization, environment: "production")
        _ = try await client.write(.putOrganization(Organization(id: organization, name: "Bench")))
        _ = try await client.write(.putEnvironment(Environment(id: id, name: "Production")))
        _ = try await client.write(.createFlag(id, LoadTenant.definition(Self.probe, value: "on")))
        return id
    }

    /// Writes until it is cancelled, and returns the longest wait in milliseconds.
    private static func longestWait(
        _ client: AdministrationClient,
        _ command: @escaping @Sendable (Int) -> Command
    ) -> Task<Double, any Error> {
        Task {
            var waits = Latencies()
            while (try? await Task.sleep(for: .milliseconds(10))) != nil {
                let (startedAt, write) = (BenchProcess.nanoseconds(), command(waits.count))
                // A task of its own is not cancelled in the middle of the write.
                _ = try await Task { try await client.write(write) }.value
                waits.record(nanoseconds: BenchProcess.nanoseconds() - startedAt)
            }
            return waits.maxMilliseconds ?? 0
        }
    }

    private func apply(
        to environment: EnvironmentID,
        in cluster: LocalCluster
    ) async throws -> Double {
        var lines = ["environment: \(environment)", "flags:"]
        lines += (0..<self.flags).map {
            "  - {key: f\($0), enabled: true, status: active, rollout_percentage: 25}"
        }
        if self.companies > 0 { lines.append("companies:") }
        lines += (0..<self.companies).map { "  - {id: c\($0), name: Company \($0)}" }
        let file = "\(try cluster.node(1).folder)/flags.yaml"
        try Data(lines.joined(separator: "\n").utf8).write(to: URL(filePath: file))
        BenchProcess.progress("applying to \(environment)")
        return try await Program.seconds(
            try BanderaExecutable.locate(self.binary),
            ["apply", "-f", file, "--yes", "-o", "table"] + cluster.connectionArguments
        )
    }
}

extension StatusResponse {
    fileprivate var newestTerm: UInt64 { self.nodes.map(\.term).max() ?? 0 }
}
