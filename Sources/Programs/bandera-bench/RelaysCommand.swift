internal import ArgumentParser
internal import LocalCluster

/// The load of a leader that feeds all relays itself.
struct RelaysCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "relays",
        abstract:
            "Measures the leader while it feeds more and more relays, with one subscriber each."
    )

    @Argument(help: "The numbers of relays.")
    var counts = [0, 10, 200]

    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    @Option(help: "For how many seconds the leader is measured without changes.")
    var idleSeconds = 10

    @Option(help: "Changes, one after the other.")
    var changes = 200

    func validate() throws {
        for count in self.counts { try self.require("a number of relays", count, in: 0...1_000) }
        try self.require("--idle-seconds", self.idleSeconds, in: 1...600)
        try self.require("--changes", self.changes, in: 1...BenchLimits.changesMax)
    }

    func run() async throws {
        var report = Report()
        report.add("bench", "relays")
        for count in self.counts {
            let part = try await ClusterOptions.withCluster(
                of: self.binary,
                PushTurns.configuration
            ) {
                try await self.measure($0, relays: count)
            }
            report.add(String(count), .object(part))
        }
        print(report.json())
    }

    private func measure(_ cluster: LocalCluster, relays: Int) async throws -> Report {
        let options = try PushOptions.parse(["--subscribers", "1"])
        let turns = try await PushTurns(cluster, options, changes: self.changes, relays: relays)
        let first = try cluster.usage(of: turns.node)
        try await Task.sleep(for: .seconds(self.idleSeconds))
        let idle = try cluster.usage(of: turns.node)
        let start = BenchProcess.nanoseconds()
        let outcome = try await turns.push()
        let seconds = Double(BenchProcess.nanoseconds() - start) / 1e9
        let busy = try cluster.usage(of: turns.node)
        let idleRate =
            Double(idle.processorMicroseconds - first.processorMicroseconds)
            / Double(self.idleSeconds)
        let cost =
            Double(busy.processorMicroseconds - idle.processorMicroseconds) - idleRate * seconds
        var report = Report()
        report.add("leader_idle_percent_of_core", idleRate / 1e4)
        report.add("leader_cpu_us_per_change", cost / Double(self.changes), digits: 0)
        report.add("leader_mib", Double(busy.residentBytes) / 1_048_576, digits: 1)
        report.add("last_subscriber_ms_median", outcome.lastSubscriber.milliseconds(50))
        if let relay = turns.relays.first?.usage {
            report.add("relay_mib", Double(relay.residentBytes) / 1_048_576, digits: 1)
        }
        turns.close()
        for relay in turns.relays { await relay.destroy() }
        return report
    }
}
