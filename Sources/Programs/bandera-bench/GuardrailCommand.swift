internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import LocalCluster

/// How fast a guardrail reacts, and what the units of an experiment cost.
struct GuardrailCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "guardrail",
        abstract: "Measures the time from the first error to the rollback, and the cost of units."
    )

    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    @Option(help: "Rollbacks with a healthy leader; as many follow with a killed one.")
    var rounds = 5

    @Option(help: "How long a release runs without errors first.")
    var healthySeconds = 3

    @Option(help: "Units that are reported to one release; 0 skips this part.")
    var units = 1_000_000

    @OptionGroup var background: BackgroundEvents

    func validate() throws {
        try self.require("--rounds", self.rounds, in: 0...100)
        try self.require("--healthy-seconds", self.healthySeconds, in: 0...600)
        try self.require("--units", self.units, in: 0...ExperimentLimits.unitsMax)
    }

    func run() async throws {
        var report = Report()
        report.add("bench", "guardrail")
        var parameters = Report()
        parameters.add("rounds", self.rounds)
        parameters.add("healthy_seconds", self.healthySeconds)
        parameters.add("requests_per_second", GuardrailLoad.requestsPerSecond)
        parameters.add("units", self.units)
        parameters.add("events", self.background.events)
        report.add("parameters", .object(parameters))
        try await ClusterOptions.withCluster(of: self.binary) { cluster in
            let client = try cluster.access.client(timeout: .seconds(20))
            defer { client.shutdown() }
            let tenant = LoadTenant(client: client)
            try await tenant.prepare()
            let environment = try await tenant.environment("guardrail")
            let load = GuardrailLoad(cluster: cluster, client: client, environment: environment)
            for (name, kills) in [("rollback_ms", false), ("rollback_leader_killed_ms", true)] {
                BenchProcess.progress("measuring \(name)")
                var times: [Double] = []
                for round in 0..<self.rounds {
                    // The errors begin at different points of the reporting intervals.
                    let healthy = self.healthySeconds * 1_000 + round * 1_000 / self.rounds
                    let key = FlagKey("\(name)-\(round)")
                    times.append(
                        try await self.background.during(in: environment, of: cluster) {
                            try await load.rollBack(key, after: healthy, killsLeader: kills)
                        }
                    )
                }
                var spread = Report()
                spread.add("median", times.isEmpty ? nil : times.median, digits: 0)
                spread.add("max", times.max(), digits: 0)
                report.add(name, .object(spread))
            }
            if self.units > 0 { report.add("units", .object(try await load.fill(self.units))) }
        }
        print(report.json())
    }
}
