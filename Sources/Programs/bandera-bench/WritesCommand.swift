internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import LocalCluster
internal import NIOCore
internal import NIOPosix

/// Durable writes: each acknowledged once a majority has it on disk.
struct WritesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "writes",
        abstract: "Measures durable writes per second and how long one takes."
    )

    @OptionGroup var options: ClusterOptions
    @OptionGroup var background: BackgroundEvents

    @Option(help: "Clients, each with its own session and one write in flight.")
    var clients = 1

    @Option(help: "Writes that are measured, all clients together.")
    var total = 10_000

    @Option(help: "What each write changes: the rollout, which the node plans, or a value.")
    var change = WritePlan.Change.rollout

    @Option(help: "The size of each flag's value.")
    var valueBytes = 256

    @Option(help: "Connections that the clients share; otherwise the clients, at most 8.")
    var connections: Int?

    @Option(help: "Writes before those that are measured; otherwise a tenth, at most 5000.")
    var warmup: Int?

    @Option(help: "Which nodes take the writes: leader, or any (round robin).")
    var target = WritePlan.Target.leader

    @Option(help: "Another bandera executable: both make --total writes, divided into turns.")
    var against: String?

    @ArgumentParser.Flag(help: "Then prune the history, and report the disk use before and after.")
    var prune = false

    var plan: WritePlan {
        WritePlan(
            clients: self.clients,
            change: self.change,
            valueBytes: self.valueBytes,
            connections: self.connections,
            target: self.target
        )
    }
    private var warmupCount: Int { self.warmup ?? min(5_000, self.total / 10) }

    func validate() throws {
        try self.require("--clients", self.clients, in: 1...BenchLimits.clientsMax)
        try self.require(
            "--total",
            self.total,
            in: (self.against == nil ? 1 : Self.turnCount)...BenchLimits.writesMax
        )
        try self.require("--warmup", self.warmupCount, in: 0...BenchLimits.writesMax)
        try self.require("--value-bytes", self.valueBytes, in: 1...FlagsLimits.valueBytesMax / 2)
        guard (self.connections ?? 1) > 0 else {
            throw ValidationError("--connections must be at least 1")
        }
        guard !self.prune || (self.against == nil && self.options.endpoints == nil) else {
            throw ValidationError(
                "--prune needs its own cluster: leave out --against and --endpoints"
            )
        }
        guard self.against == nil || self.background.events == 0 else {
            throw ValidationError("--events measures one program: leave out --against")
        }
        guard self.against == nil || self.options.endpoints == nil else {
            throw ValidationError("--against starts both clusters itself: leave out --endpoints")
        }
    }

    func run() async throws {
        if let against = self.against { return print(try await self.compare(with: against).json()) }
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
        let environment = try await tenant.environment("writes")
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let floor = try await self.floor(cluster, environment, on: group.next())
        BenchProcess.progress(
            "\(self.clients) clients over \(self.plan.connectionCount) connections: preparing"
        )
        let load = try await self.plan.load(cluster, environment, on: group.next())
        try await load.run(writes: self.warmupCount)
        BenchProcess.progress("measuring \(self.total) writes")
        let leader = try await cluster.leader(within: LocalClusterLimits.electionTimeout)
        let logBefore = try await cluster.client(of: leader).status()
        let before = cluster.processorMicroseconds
        let outcome = try await self.background.during(in: environment, of: cluster) {
            try await load.run(writes: self.total)
        }
        let after = cluster.processorMicroseconds
        let logAfter = try await cluster.client(of: leader).status()
        load.close()
        try await group.shutdownGracefully()
        var report = self.report(outcome)
        report.add(
            "server_cpu_us_per_write",
            cluster.isOwned ? Double(after &- before) / Double(self.total) : nil
        )
        // Counted by the leader itself, for its own log, in the measured run.
        let appends = logAfter.logAppends &- logBefore.logAppends
        let entries = logAfter.logEntries &- logBefore.logEntries
        report.add("leader_fsyncs", Int(clamping: appends))
        report.add("entries_per_fsync", Double(entries) / Double(max(1, appends)))
        report.add("one_client", .object(floor.report))
        if self.prune {
            report.add(
                "pruning",
                .object(try await self.measurePruning(cluster, environment, leader: leader))
            )
        }
        return report
    }

    /// What a write of one client takes against its parts, while nobody else writes.
    private func floor(
        _ cluster: LocalCluster,
        _ environment: EnvironmentID,
        on eventLoop: any EventLoop
    ) async throws -> CommitFloor {
        BenchProcess.progress("one client, and the floor of what it does")
        var plan = self.plan
        plan.clients = 1
        let load = try await plan.load(cluster, environment, on: eventLoop)
        defer { load.close() }
        try await load.run(writes: 100)
        var floor = CommitFloor()
        try await floor.measure(load, folder: BenchProcess.temporaryFolder, bytes: self.valueBytes)
        return floor
    }

    private func report(_ outcome: WriteOutcome) -> Report {
        var report = self.heading
        report.add("writes_per_second", Double(self.total) / outcome.seconds, digits: 1)
        report.add("p50_ms", outcome.latencies.milliseconds(50))
        report.add("p99_ms", outcome.latencies.milliseconds(99))
        report.add("max_ms", outcome.latencies.maxMilliseconds)
        report.add("seconds", outcome.seconds)
        report.add("retries", outcome.retries)
        return report
    }

    /// A report that says only what is measured.
    var heading: Report {
        var report = Report()
        report.add("bench", "writes")
        var parameters = Report()
        parameters.add("clients", self.clients)
        parameters.add("total", self.total)
        parameters.add("change", self.change.rawValue)
        parameters.add("value_bytes", self.valueBytes)
        parameters.add("connections", self.plan.connectionCount)
        parameters.add("warmup", self.warmupCount)
        parameters.add("target", self.target.rawValue)
        report.add("parameters", .object(parameters))
        return report
    }
}
