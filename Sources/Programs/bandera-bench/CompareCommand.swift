internal import ArgumentParser
internal import LocalCluster

/// Bandera beside other systems, in turns on this machine.
struct CompareCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare",
        abstract: "Measures Bandera beside etcd or Redis, or gRPC beside its other protocols.",
        subcommands: [Etcd.self, Etcdctl.self, Redis.self, GRPC.self]
    )

    struct Etcd: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract:
                "Compares durable writes to three nodes with TLS: rollouts, and values of 256 bytes.",
            discussion: "Needs the Debian packages \(EtcdTurns.packages)."
        )

        @OptionGroup var options: TurnOptions

        @Option(help: "Clients, each with one write in flight.")
        var clients = 500

        @Option(help: "Writes of each turn; otherwise 40 for each client, and at least 1000.")
        var writes: Int?

        private var writesPerTurn: Int { self.writes ?? max(1_000, 40 * self.clients) }

        func validate() throws {
            try self.require("--clients", self.clients, in: 1...BenchLimits.clientsMax)
            guard (self.clients...BenchLimits.writesMax).contains(self.writesPerTurn) else {
                throw ValidationError("--writes must be from --clients to \(BenchLimits.writesMax)")
            }
        }

        func run() async throws {
            try Program.require(EtcdTurns.etcd, EtcdTurns.etcdctl, from: EtcdTurns.packages)
            // In one cluster, the clients of both loads would exceed the sessions of one caller.
            try await ClusterOptions.withCluster(of: self.options.binary) { first in
                try await ClusterOptions.withCluster(of: self.options.binary) {
                    try await self.compare(rollouts: first, values: $0)
                }
            }
        }

        private func compare(rollouts first: LocalCluster, values second: LocalCluster) async throws
        {
            let plan = WritePlan(clients: self.clients)
            let rollouts = WritePlan(clients: self.clients, change: .rollout)
            let own = try await WriteTurns(first, rollouts, writesPerTurn: self.writesPerTurn)
            let values = try await WriteTurns(second, plan, writesPerTurn: self.writesPerTurn)
            let etcd = try await EtcdTurns(plan, writesPerTurn: self.writesPerTurn)
            try await Turns.alternate([own, values, etcd], count: self.options.turns)
            var report = Report()
            report.add("bench", "compare etcd")
            report.add("etcd_version", try await Program.version(of: EtcdTurns.etcd))
            report.add("clients", self.clients)
            report.add("turns", self.options.turns)
            report.add("writes_per_turn", self.writesPerTurn)
            report.add("bandera", .object(own.figures.report))
            report.add("etcd", .object(etcd.figures.report))
            report.add("over_etcd", .object(own.figures.ratios(over: etcd.figures)))
            report.add("values", .object(values.figures.report))
            report.add("values_over_etcd", .object(values.figures.ratios(over: etcd.figures)))
            print(report.json())
        }
    }

    struct Redis: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Compares pushes over mutual TLS with Redis, and with a minimal server in C.",
            discussion: """
                Needs the Debian package redis-server, and three open files for each subscriber. \
                Only Bandera's changes are replicated and durable before they are pushed.
                """
        )

        @OptionGroup var pushes: PushOptions

        @Option(help: ClusterOptions.binaryHelp)
        var binary: String?

        func validate() throws {
            guard self.pushes.token else { return }
            throw ValidationError(
                "all subscribers of this comparison show certificates: omit --token"
            )
        }

        func run() async throws {
            try Program.require(BrokerTurns.redis, from: "redis-server")
            try BenchProcess.requireFiles(connections: 3 * self.pushes.subscribers)
            let changes = self.pushes.changesPerTurn
            try await ClusterOptions.withCluster(of: self.binary, PushTurns.configuration) {
                cluster in
                let redis = try await BrokerTurns(.redis, self.pushes, changes: changes)
                let floor = try await BrokerTurns(.floor, self.pushes, changes: changes)
                let own = try await PushTurns(cluster, self.pushes, changes: changes)
                try await Turns.alternate([own, redis, floor], count: PushOptions.turnCount)
                var report = self.pushes.comparison("compare redis")
                report.add("redis_version", try await Program.version(of: BrokerTurns.redis))
                report.add("bandera", .object(own.figures.report))
                for (name, other) in [("redis", redis.figures), ("floor", floor.figures)] {
                    report.add(name, .object(other.report))
                    report.add("over_\(name)", .object(own.figures.ratios(over: other)))
                }
                print(report.json())
            }
        }
    }
}

/// The program that is measured in turns, and how often.
struct TurnOptions: ParsableArguments {
    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    @Option(help: "Turns; of each figure the median is printed.")
    var turns = 7

    func validate() throws {
        try self.require("--turns", self.turns, in: 1...BenchLimits.roundsMax)
    }
}
