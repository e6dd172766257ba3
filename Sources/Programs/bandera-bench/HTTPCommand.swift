internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import Flags
internal import LocalCluster

/// Evaluations over HTTP, beside nginx with a file of the same size in the same run.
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

    /// The outcomes of one kind of request, round by round.
    private struct Rounds {
        /// The outcomes of the program, then those of `--against`.
        var programs: [[HTTPLoad.Outcome]]
        var nginx: [HTTPLoad.Outcome] = []
        var bodyBytes = 0
    }

    private static let environmentName = "http"

    func validate() throws {
        try self.require("--seconds", self.seconds, in: 1...60)
        try self.require("--connections", self.connections, in: 1...1_000)
        try self.require("--rounds", self.rounds, in: 1...20)
        try self.require("--flags", self.flags, in: 1...BenchLimits.flagsMax)
    }

    func run() async throws {
        try Program.require(HTTPLoad.wrk, HTTPLoad.nginx, from: "wrk nginx-light")
        var configuration = LocalClusterConfiguration(
            cluster: "bench",
            regions: ["MX"],
            environment: (LoadTenant.organization, Self.environmentName)
        )
        configuration.web = .plain
        configuration.tokens = [
            .init(
                sha256: BenchToken.sha256,
                identity: "spiffe://bench/sdk/\(LoadTenant.organization)/\(Self.environmentName)"
            )
        ]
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
        for cluster in clusters { try await self.fill(cluster) }
        let scratch = try ScratchFolder(under: BenchProcess.temporaryFolder)
        defer { scratch.remove() }
        let load = HTTPLoad(
            folder: scratch.path,
            seconds: self.seconds,
            connections: self.connections
        )
        var report = Report()
        report.add("bench", "http")
        for (name, path) in [("single", "/load-0"), ("bulk", "")] {
            var found = Rounds(programs: clusters.map { _ in [] })
            for round in 1...self.rounds {
                BenchProcess.progress("\(name): round \(round) of \(self.rounds)")
                for index in clusters.indices.map({ ($0 + round) % clusters.count }) {
                    let cluster = clusters[index]
                    let node = cluster.nodes[0].id
                    let port = try cluster.webPort(of: node)
                    let address = "http://127.0.0.1:\(port)/ofrep/v1/evaluate/flags\(path)"
                    if index == 0 { found.bodyBytes = try await load.size(of: address) }
                    let outcome = try await load.run(address) { try cluster.usage(of: node) }
                    found.programs[index].append(outcome)
                }
                found.nginx.append(try await load.runNginx(bytes: found.bodyBytes))
            }
            report.add(name, .object(self.report(found)))
        }
        return report
    }

    private func fill(_ cluster: LocalCluster) async throws {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        try await tenant.fill(try await tenant.environment(Self.environmentName), flags: self.flags)
    }

    private func report(_ found: Rounds) -> Report {
        let own = found.programs[0]
        let cost = own.map(\.microseconds).median
        let floor = found.nginx.map(\.microseconds).median
        var report = Report()
        report.add("body_bytes", found.bodyBytes)
        report.add("requests_per_second", own.map(\.perSecond).median, digits: 0)
        report.add("p99_ms", own.map(\.p99Milliseconds).median)
        report.add("cpu_us_per_request", cost)
        report.add("per_second_and_core", 1e6 / cost, digits: 0)
        report.add("nginx_requests_per_second", found.nginx.map(\.perSecond).median, digits: 0)
        report.add("nginx_cpu_us_per_request", floor)
        report.add("ratio_to_nginx", floor / cost)
        if let others = found.programs.dropFirst().first {
            var ratios = Report()
            ratios.add("requests_per_second", own.map(\.perSecond), over: others.map(\.perSecond))
            ratios.add("cpu_per_request", own.map(\.microseconds), over: others.map(\.microseconds))
            report.add("ratios", .object(ratios))
        }
        return report
    }
}
