internal import ArgumentParser
internal import LocalCluster

extension CompareCommand {
    struct GRPC: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "grpc",
            abstract: "Compares evaluations and pushes over gRPC with the other protocols.",
            discussion: """
                Needs the Debian package wrk. All clients use TLS and a token, and no \
                subscriber acknowledges.
                """
        )

        @OptionGroup var options: TurnOptions

        @Option(help: "Connections that evaluate, each with one call in flight.")
        var connections = 32

        @Option(help: "How long each turn of evaluations lasts, in seconds.")
        var seconds = 3

        @Option(help: "Subscribers of each protocol, each with its own connection.")
        var subscribers = 1_000

        @Option(help: "Changes of each turn.")
        var changes = 20

        func validate() throws {
            try self.require("--connections", self.connections, in: 1...1_000)
            try self.require("--seconds", self.seconds, in: 1...60)
            try self.require("--subscribers", self.subscribers, in: 1...BenchLimits.subscribersMax)
            let changesMax = BenchLimits.changesMax / self.options.turns
            try self.require("--changes", self.changes, in: 1...changesMax)
        }

        func run() async throws {
            try Program.require(HTTPLoad.wrk, from: "wrk")
            try BenchProcess.requireFiles(connections: 2 * self.subscribers)
            var report = Report()
            report.add("bench", "compare grpc")
            report.add("turns", self.options.turns)
            let evaluations = try await ClusterOptions.withCluster(
                of: self.options.binary,
                EvaluationSite.configuration(.secured),
                self.evaluations
            )
            report.add("evaluations", .object(evaluations))
            // In one cluster, the subscribers of both protocols would receive every change.
            let pushes = try await self.withCluster { first in
                try await self.withCluster { try await self.pushes(grpc: first, binary: $0) }
            }
            report.add("pushes", .object(pushes))
            print(report.json())
        }

        private func withCluster(
            _ body: (LocalCluster) async throws -> Report
        ) async throws -> Report {
            var configuration = PushTurns.configuration
            configuration.web = .secured
            return try await ClusterOptions.withCluster(
                of: self.options.binary,
                configuration,
                body
            )
        }

        private func evaluations(_ cluster: LocalCluster) async throws -> Report {
            let site = try await EvaluationSite(cluster, flags: 1)
            let scratch = try ScratchFolder(under: BenchProcess.temporaryFolder)
            defer { scratch.remove() }
            var doors: [(name: String, turns: CallTurns)] = []
            for door in EvaluationDoor.allCases {
                let turns = try await door.turns(
                    at: site,
                    connections: self.connections,
                    seconds: self.seconds,
                    folder: scratch.path
                )
                doors.append((door.rawValue, turns))
            }
            try await Turns.alternate(doors.map(\.turns), count: self.options.turns)
            var report = Report()
            report.add("connections", self.connections)
            for (name, turns) in doors { report.add(name, .object(turns.figures.report)) }
            for (name, turns) in doors.dropFirst() {
                let ratios = doors[0].turns.figures.ratios(over: turns.figures)
                report.add("grpc_over_\(name)", .object(ratios))
            }
            return report
        }

        private func pushes(grpc: LocalCluster, binary: LocalCluster) async throws -> Report {
            let options = try PushOptions.parse([
                "--subscribers", "\(self.subscribers)", "--token", "--acknowledge-ms", "0",
            ])
            let web = try await PushTurns(grpc, options, changes: self.changes, usesGRPC: true)
            let own = try await PushTurns(binary, options, changes: self.changes)
            try await Turns.alternate([web, own], count: self.options.turns)
            var report = Report()
            report.add("subscribers", self.subscribers)
            report.add("changes_per_turn", self.changes)
            report.add("grpc", .object(web.figures.report))
            report.add("binary", .object(own.figures.report))
            report.add("grpc_over_binary", .object(web.figures.ratios(over: own.figures)))
            return report
        }
    }
}
