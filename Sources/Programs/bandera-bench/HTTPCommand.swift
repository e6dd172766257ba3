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

    @Option(help: "How long each load lasts, in seconds.")
    var seconds = 5

    @Option(help: "Connections of the load.")
    var connections = 32

    @Option(help: "Rounds; of each figure the median is printed.")
    var rounds = 3

    @Option(help: "Flags of the environment, all of which a bulk evaluation answers.")
    var flags = 20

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
        let report = try await ClusterOptions.withCluster(of: self.binary, configuration) {
            try await self.measure($0)
        }
        print(report.json())
    }

    private func measure(_ cluster: LocalCluster) async throws -> Report {
        let client = try cluster.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        try await tenant.fill(try await tenant.environment(Self.environmentName), flags: self.flags)
        let scratch = try ScratchFolder(under: BenchProcess.temporaryFolder)
        defer { scratch.remove() }
        let load = HTTPLoad(
            folder: scratch.path,
            seconds: self.seconds,
            connections: self.connections
        )
        let node = cluster.nodes[0]
        let port = try cluster.webPort(of: node.id)
        var found: [String: [HTTPLoad.Outcome]] = [:]
        for round in 1...self.rounds {
            BenchProcess.progress("round \(round) of \(self.rounds)")
            for (name, path) in [("single", "/load-0"), ("bulk", "")] {
                let address = "http://127.0.0.1:\(port)/ofrep/v1/evaluate/flags\(path)"
                let size = try await load.size(of: address)
                var outcome = try await load.run(address) { try cluster.usage(of: node.id) }
                outcome.bodyBytes = size
                found[name, default: []].append(outcome)
                found["\(name)_nginx", default: []].append(try await load.runNginx(bytes: size))
            }
        }
        return self.report(found)
    }

    private func report(_ found: [String: [HTTPLoad.Outcome]]) -> Report {
        var report = Report()
        report.add("bench", "http")
        for name in ["single", "bulk"] {
            let (own, nginx) = (found[name] ?? [], found["\(name)_nginx"] ?? [])
            var part = Report()
            part.add("body_bytes", own.first?.bodyBytes ?? 0)
            let cost = own.map(\.microseconds).median
            let floor = nginx.map(\.microseconds).median
            part.add("requests_per_second", own.map(\.perSecond).median, digits: 0)
            part.add("p99_ms", own.map(\.p99Milliseconds).median)
            part.add("cpu_us_per_request", cost)
            part.add("per_second_and_core", 1e6 / cost, digits: 0)
            part.add("nginx_requests_per_second", nginx.map(\.perSecond).median, digits: 0)
            part.add("nginx_cpu_us_per_request", floor)
            part.add("ratio_to_nginx", floor / cost)
            report.add(name, .object(part))
        }
        return report
    }
}
