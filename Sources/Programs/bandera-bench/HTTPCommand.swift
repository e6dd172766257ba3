internal import ArgumentParser
internal import LocalCluster

/// Evaluations over HTTP, beside nginx, which answers the same requests with a fixed text.
///
/// `wrk` makes the load. It needs one processor of two, so that the cost of a request is the fairer figure: the
/// processor time that the server's process took for it.
struct HTTPCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "http",
        abstract: "Measures OFREP evaluations per second and their cost, beside nginx.",
        discussion: "Needs the Debian packages wrk and nginx-light."
    )

    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    @Option(help: ClusterOptions.againstHelp)
    var against: String?

    @Option(help: "How long each load lasts, in seconds.")
    var seconds = 5

    @Option(help: "Connections of the load.")
    var connections = 32

    @Option(help: "Rounds; of each figure the median is printed.")
    var rounds = 3

    @Option(help: "Flags of the environment, all of which a bulk evaluation answers.")
    var flags = 20

    private enum Workload: String, CaseIterable {
        case single, bulk
        /// One flag for a new user in each request, while the environment keeps raw events.
        case newUsers = "new_users"
    }

    func validate() throws {
        try self.require("--seconds", self.seconds, in: 1...60)
        try self.require("--connections", self.connections, in: 1...1_000)
        try self.require("--rounds", self.rounds, in: 1...20)
        try self.require("--flags", self.flags, in: 1...BenchLimits.flagsMax)
    }

    func run() async throws {
        try Program.require(HTTPLoad.wrk, HTTPLoad.nginx, from: "wrk nginx-light")
        let configuration = EvaluationSite.configuration(.plain)
        if let against { try await Program.requireBandera(against) }
        let report = try await ClusterOptions.withCluster(of: self.binary, configuration) { own in
            guard let against else { return try await self.measure([own]) }
            return try await ClusterOptions.withCluster(of: against, configuration) {
                try await self.measure([own, $0])
            }
        }
        print(report.json())
    }

    private func measure(_ clusters: [LocalCluster]) async throws -> Report {
        var sites: [EvaluationSite] = []
        for cluster in clusters {
            sites.append(try await EvaluationSite(cluster, flags: self.flags))
        }
        var report = Report()
        report.add("bench", "http")
        report.add("flags", self.flags)
        report.add("users", EvaluationSite.users)
        for workload in Workload.allCases {
            BenchProcess.progress(workload.rawValue)
            report.add(workload.rawValue, .object(try await self.measure(workload, sites)))
        }
        return report
    }

    private func measure(_ workload: Workload, _ sites: [EvaluationSite]) async throws -> Report {
        let scratch = try ScratchFolder(under: BenchProcess.temporaryFolder)
        defer { scratch.remove() }
        let load = HTTPLoad(
            folder: scratch.path,
            connections: self.connections,
            hasNewUsers: workload == .newUsers
        )
        let path = workload == .bulk ? EvaluationSite.bulkPath : EvaluationSite.singlePath
        func address(_ port: Int) -> String { "http://127.0.0.1:\(port)\(path)" }
        let own = sites[0]
        let droppedBefore = try await own.droppedEvents()
        let text = try await HTTPLoad.fetch(
            address(own.port),
            token: own.token,
            body: EvaluationSite.body(user: "0")
        )
        let port = try LoopbackPorts.one()
        let server = try await load.startNginx(port: port, text: text)
        let nginx = try await CallTurns(
            seconds: self.seconds,
            usage: { try server.usage },
            connect: { { try await load.run(address(Int(port)), token: own.token, seconds: $0) } }
        )
        var programs: [CallTurns] = []
        for site in sites {
            if workload == .newUsers { try await site.keepEvents() }
            let turns = try await CallTurns(seconds: self.seconds, usage: site.usage) {
                { try await load.run(address(site.port), token: site.token, seconds: $0) }
            }
            programs.append(turns)
        }
        try await Turns.alternate(programs + [nginx], count: self.rounds)
        let dropped = try await own.droppedEvents() - droppedBefore
        let figures = programs[0].figures
        var report = Report()
        report.add("body_bytes", text.utf8.count)
        report.add("dropped_percent", 100 * dropped / programs[0].calls)
        report.add("bandera", .object(figures.report))
        for (name, other) in zip(["nginx", "against"], [nginx] + programs.dropFirst()) {
            report.add(name, .object(other.figures.report))
            report.add("over_\(name)", .object(figures.ratios(over: other.figures)))
        }
        return report
    }
}
