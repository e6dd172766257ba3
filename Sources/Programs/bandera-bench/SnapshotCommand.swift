internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import DrillRunner
internal import Flags
internal import LocalCluster
internal import NIOCore
internal import NIOPosix

/// A new node is brought up to date by a snapshot while clients write.
struct SnapshotCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "snapshot",
        abstract: "Measures a snapshot to a new learner, and what it does to writes meanwhile.",
        discussion: """
            Fills the record store with large values, lets the log be compacted to less than \
            that, and adds a node with an empty folder. Writes of 256 bytes are begun at a \
            steady rate before and meanwhile; one that is late counts from when it should have \
            begun.
            """
    )

    @OptionGroup var options: ClusterOptions

    @Option(help: "The size to which the record store is filled.")
    var megabytes = 1_024

    @Option(help: "Writes per second before and meanwhile.")
    var writesPerSecond = 200

    @Option(help: "How long the writes before are measured.")
    var seconds = 10

    @Option(help: "Bytes of snapshots that a node sends in a second; otherwise the product's.")
    var bytesPerSecond: UInt64?

    private static let steadyClients = 64

    func validate() throws {
        // A smaller store fits into the log, and the new node would need no snapshot.
        try self.require("--megabytes", self.megabytes, in: 64...65_536)
        if let bytesPerSecond {
            try self.require("--bytes-per-second", bytesPerSecond, in: 1 << 20...1 << 40)
        }
        try self.require("--writes-per-second", self.writesPerSecond, in: 1...5_000)
        try self.require("--seconds", self.seconds, in: 1...60)
        guard self.options.endpoints == nil else {
            throw ValidationError("snapshot starts a node, so it needs a cluster of its own")
        }
    }

    func run() async throws {
        var configuration = StoreFill.configuration
        configuration.tuning.snapshots = self.bytesPerSecond.map { ["bytes_per_second": $0] }
        let report = try await self.options.withCluster(configuration) { cluster in
            try await self.measure(cluster)
        }
        print(report.json())
    }

    private func measure(_ cluster: LocalCluster) async throws -> Report {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        let environment = try await tenant.environment("snapshot")
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let fill = try await StoreFill.run(
            cluster,
            environment,
            megabytes: self.megabytes,
            on: group.next()
        )
        let steady = try await WritePlan(clients: Self.steadyClients)
            .load(cluster, environment, on: group.next())
        BenchProcess.progress("\(self.writesPerSecond) writes per second, for \(self.seconds) s")
        let before = try await steady.steadily(perSecond: self.writesPerSecond) {
            try await Task.sleep(for: .seconds(self.seconds))
        }
        BenchProcess.progress("adding a node")
        let meanwhile = try await steady.steadily(perSecond: self.writesPerSecond) {
            try await self.addNode(cluster)
        }
        steady.close()
        try await group.shutdownGracefully()
        var report = self.report(fill, before.outcome, meanwhile.outcome, meanwhile.success)
        let node = cluster.nodes[0]
        let copy = try await DiskCopy.seconds(
            of: "\(node.dataFolder)/ledger.sqlite",
            under: node.folder
        )
        report.add("disk_copy_seconds", copy)
        report.add("caught_up_over_disk_copy", meanwhile.success.0 / copy)
        return report
    }

    // MARK: - Steps

    /// Seconds until the new node has everything, and the size of what it has then.
    private func addNode(_ cluster: LocalCluster) async throws -> (Double, UInt64) {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        let start = BenchProcess.nanoseconds()
        let node = try await cluster.addNode(region: "MX")
        let status = try await client.status()
        let goal = status.nodes.map(\.applied).max() ?? 0
        try await cluster.caughtUp(
            node.id,
            to: Revision(goal),
            within: .seconds(BenchLimits.catchUpSecondsMax)
        )
        let time = Double(BenchProcess.nanoseconds() - start) / 1e9
        return (time, FolderSize.ledger(in: node.dataFolder))
    }

    // MARK: - Report

    private func report(
        _ fill: StoreFill,
        _ before: WriteOutcome,
        _ meanwhile: WriteOutcome,
        _ added: (seconds: Double, bytes: UInt64)
    ) -> Report {
        var report = Report()
        report.add("bench", "snapshot")
        var parameters = Report()
        parameters.add("megabytes", self.megabytes)
        parameters.add("writes_per_second", self.writesPerSecond)
        parameters.add("seconds", self.seconds)
        parameters.add("bytes_per_second", self.bytesPerSecond.map { .integer(Int($0)) } ?? .null)
        report.add("parameters", .object(parameters))
        report.add("fill_seconds", fill.seconds)
        report.add("fill_writes", fill.writes)
        report.add("ledger_mib", Int(fill.ledgerBytes >> 20))
        report.add("log_mib_before", Int(fill.logBytes >> 20))
        report.add("caught_up_seconds", added.seconds)
        report.add("new_ledger_mib", Int(added.bytes >> 20))
        report.add("mib_per_second", Double(added.bytes >> 20) / max(added.seconds, 1e-9))
        report.add("writes_before", .object(Self.report(before)))
        report.add("writes_meanwhile", .object(Self.report(meanwhile)))
        return report
    }

    private static func report(_ outcome: WriteOutcome) -> Report {
        var report = Report()
        report.add("count", outcome.latencies.count)
        report.add("p50_ms", outcome.latencies.milliseconds(50))
        report.add("p99_ms", outcome.latencies.milliseconds(99))
        report.add("max_ms", outcome.latencies.maxMilliseconds)
        report.add("retries", outcome.retries)
        return report
    }
}
