internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import LocalCluster
internal import NIOCore

/// Changes pushed to many subscribers, each on its own TLS connection to one node.
struct PushesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pushes",
        abstract: "Measures how long a change takes to reach every subscriber, and what it costs."
    )

    @OptionGroup var options: ClusterOptions

    @OptionGroup var pushes: PushOptions

    @ArgumentParser.Flag(
        help:
            "Then the same with as many readers of server-sent events over HTTPS (own cluster only)."
    )
    var http = false

    @Option(help: ClusterOptions.againstHelp)
    var against: String?

    @ArgumentParser.Flag(help: "Measure subscribers of a relay in turns with those of a node.")
    var relay = false

    @ArgumentParser.Flag(
        help: "Also measure the floor: a server in C that only encrypts and writes."
    )
    var floor = false

    /// The former way to ask for the floor, whose sources were in this folder.
    @Option(help: .hidden)
    var peers: String?

    func validate() throws {
        guard self.options.endpoints == nil || !(self.pushes.token || self.http) else {
            throw ValidationError("--token and --http need a cluster that is started for them")
        }
        let isPlain = self.options.endpoints == nil && !self.http && !self.floor
        guard !self.isComparison || isPlain else {
            throw ValidationError(
                "--against and --relay start both clusters: leave out --endpoints, --http and --floor"
            )
        }
    }

    private var isComparison: Bool { self.against != nil || self.relay }

    func run() async throws {
        let servers = self.isComparison ? 2 : 1
        try BenchProcess.requireFiles(connections: servers * self.pushes.subscribers)
        if self.isComparison { return print(try await self.compare().json()) }
        var floor: PushFigures?
        if self.floor || self.peers != nil {
            let broker = try await BrokerTurns(.floor, self.pushes, changes: self.pushes.changes)
            try await broker.takeTurn()
            floor = broker.figures
        }
        var configuration = PushTurns.configuration
        if self.http { configuration.web = .secured }
        let report = try await self.options.withCluster(configuration) { cluster in
            let turns = try await PushTurns(cluster, self.pushes, changes: self.pushes.changes)
            let outcome = try await self.measure(turns, cluster)
            return self.report(outcome, turns.figures, floor)
        }
        print(report.json())
    }

    private func compare() async throws -> Report {
        let other = self.against ?? self.options.binary
        if let other { try await Program.requireBandera(other) }
        let (configuration, changes) = (PushTurns.configuration, self.pushes.changesPerTurn)
        return try await self.options.withCluster(configuration) { cluster in
            let own = try await PushTurns(
                cluster,
                self.pushes,
                changes: changes,
                relays: self.relay ? 1 : 0
            )
            return try await ClusterOptions.withCluster(of: other, configuration) { cluster in
                let others = try await PushTurns(cluster, self.pushes, changes: changes)
                try await Turns.alternate([own, others], count: PushOptions.turnCount)
                var report = self.pushes.comparison("pushes")
                report.add("program", .object(own.figures.report))
                report.add("against", .object(others.figures.report))
                report.add("ratios", .object(own.figures.ratios(over: others.figures)))
                for relay in own.relays { await relay.destroy() }
                return report
            }
        }
    }

    private func measure(_ turns: PushTurns, _ cluster: LocalCluster) async throws -> PushOutcome {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        BenchProcess.progress("pushing \(self.pushes.changes) changes")
        var outcome = try await turns.push()
        let (key, environment, node) = (turns.key, turns.environment, turns.node)
        if self.pushes.acknowledgeEach {
            outcome.emergency = try await self.emergency(key, in: environment, on: node, client)
        }
        turns.close()
        if self.http {
            outcome.events = try await self.measureEvents(
                cluster,
                key,
                in: environment,
                from: node,
                client
            )
        }
        return outcome
    }

    /// The same changes to readers of server-sent events.
    private func measureEvents(
        _ cluster: LocalCluster,
        _ key: FlagKey,
        in environment: EnvironmentID,
        from node: UInt64,
        _ client: AdministrationClient
    ) async throws -> EventOutcome {
        guard let certificates = cluster.certificates, let port = try cluster.node(node).webPort
        else {
            throw BenchError("the node serves no HTTP")
        }
        let idle = try cluster.usage(of: node)
        BenchProcess.progress("\(self.pushes.subscribers) readers of events")
        let load = try await EventLoad.make(
            port: port,
            authority: certificates.authorityPath,
            environment: environment,
            readers: self.pushes.subscribers,
            on: BenchProcess.eventLoop
        )
        let before = try cluster.usage(of: node)
        var outcome = EventOutcome()
        for number in 1...self.pushes.changes {
            var patch = FlagPatch()
            patch.variations = LoadTenant.variations(LoadTenant.value(UInt64(number), bytes: 32))
            let start = BenchProcess.nanoseconds()
            let delivered = load.next()
            _ = try await client.write(.updateFlag(environment, key, patch))
            outcome.lastReader.record(nanoseconds: try await delivered.get() - start)
            try await Task.sleep(for: .milliseconds(self.pushes.intervalMs))
        }
        let after = try cluster.usage(of: node)
        outcome.microsecondsPerDelivery =
            Double(after.processorMicroseconds - before.processorMicroseconds)
            / Double(self.pushes.changes * self.pushes.subscribers)
        outcome.bytesPerReader = before.bytes(over: idle) / Double(self.pushes.subscribers)
        load.close()
        return outcome
    }

    /// Rolls the flag back; answers what the subscribers' node measured.
    private func emergency(
        _ key: FlagKey,
        in environment: EnvironmentID,
        on node: UInt64,
        _ client: AdministrationClient
    ) async throws -> Alert.Delivery {
        let revision = try await client.write(.emergencyRollback(environment, key))
        let request = AlertsRequest(organization: environment.organization, atLeast: revision)
        let limit = Duration.seconds(BenchLimits.stallSeconds)
        return try await Patience.wait(limit, for: "the node's own measurement") {
            let alerts = (try? await client.alerts(request).alerts) ?? []
            let alert = alerts.first { $0.id == revision }
            return alert?.deliveries.first { $0.node == node }
        }
    }

    private func report(_ outcome: PushOutcome, _ own: PushFigures, _ floor: PushFigures?) -> Report
    {
        var report = self.pushes.heading("pushes", messageBytes: outcome.messageBytes)
        let (last, cost) = (outcome.lastSubscriber.milliseconds(50), outcome.cost)
        report.add("last_subscriber_ms_median", last)
        report.add("p50_ms", outcome.deliveries.milliseconds(50))
        report.add("p99_ms", outcome.deliveries.milliseconds(99))
        report.add("max_ms", outcome.deliveries.maxMilliseconds)
        report.add("write_p50_ms", outcome.writes.milliseconds(50))
        report.add("cpu_us_per_delivery", cost)
        report.add("bytes_per_subscriber", own.bytes, digits: 0)
        if let usesIOURing = own.usesIOURing { report.add("io_uring", .bool(usesIOURing)) }
        report.add("acknowledged_ms_median", outcome.acknowledged.milliseconds(50))
        report.add(
            "emergency_acknowledged_ms",
            outcome.emergency.map { Double($0.milliseconds) }
        )
        report.add("emergency_acknowledged", outcome.emergency.map { Int($0.acknowledged) } ?? 0)
        report.add("deliveries", outcome.deliveries.count)
        report.add("coalesced", outcome.coalesced)
        if let events = outcome.events {
            var part = Report()
            let median = events.lastReader.milliseconds(50)
            part.add("last_reader_ms_median", median)
            part.add("cpu_us_per_delivery", events.microsecondsPerDelivery)
            part.add("bytes_per_reader", events.bytesPerReader, digits: 0)
            report.add("http", .object(part))
            report.add("http_over_binary", median.flatMap { median in last.map { median / $0 } })
        }
        guard let floor else { return report }
        report.add("floor", .object(floor.report))
        report.add("last_subscriber_over_floor", last.map { $0 / floor.milliseconds.median })
        report.add("cpu_over_floor", cost.map { $0 / floor.costs.median })
        report.add("memory_over_floor", own.bytes / floor.bytes)
        return report
    }
}

/// The bearer token of the clusters that a measurement starts for itself: no secret.
enum BenchToken {
    static let text = "bandera-bench-token"
    static let sha256 = "0f0095afe6b0abae3a7ea4d2e4a6fd41e54424932355ef305fefaa44336fcf68"
}
