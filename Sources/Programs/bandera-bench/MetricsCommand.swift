internal import ArgumentParser
internal import BanderaClient
internal import Flags
internal import LocalCluster
internal import NIOCore
internal import NIOPosix

/// The cost of a scrape, on the same node without and with watchers.
struct MetricsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "metrics",
        abstract: "Measures the cost of /metrics without watchers and with many.",
        discussion: "Needs curl. The watchers read server-sent events over HTTPS."
    )

    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    @Option(help: "Watchers during the second measurement.")
    var watchers = 10_000

    @Option(help: "Scrapes of each measurement, on one connection.")
    var scrapes = 1_000

    func validate() throws {
        try self.require("--watchers", self.watchers, in: 1...BenchLimits.subscribersMax)
        try self.require("--scrapes", self.scrapes, in: 1...5_000)
    }

    func run() async throws {
        try BenchProcess.requireFiles(connections: self.watchers)
        let configuration = EvaluationSite.configuration(.secured)
        let report = try await ClusterOptions.withCluster(of: self.binary, configuration) {
            try await self.measure($0)
        }
        print(report.json())
    }

    private func measure(_ cluster: LocalCluster) async throws -> Report {
        let node = cluster.nodes[0]
        guard let port = node.webPort, let authority = cluster.certificates?.authorityPath else {
            throw BenchError("the node serves no HTTP")
        }
        let tenant = LoadTenant(client: try cluster.client(of: node.id))
        try await tenant.prepare()
        let environment = try await tenant.environment("metrics")
        try await tenant.fill(environment, flags: 1)
        let request = [
            "-sSf", "--cacert", authority, "-H", "Authorization: Bearer \(BenchToken.text)",
        ]
        let address = "https://127.0.0.1:\(port)/metrics"
        var report = Report()
        report.add("bench", "metrics")
        report.add("without_watchers", try await self.scrape(address, request, of: cluster))
        BenchProcess.progress("\(self.watchers) watchers")
        let load = try await EventLoad.make(
            port: port,
            authority: authority,
            environment: environment,
            readers: self.watchers,
            on: MultiThreadedEventLoopGroup.singleton.next()
        )
        defer { load.close() }
        report.add("with_watchers", try await self.scrape(address, request, of: cluster))
        return report
    }

    private func scrape(
        _ address: String,
        _ request: [String],
        of cluster: LocalCluster
    ) async throws -> Report.Field {
        func curl(_ arguments: [String]) async throws -> String {
            let outcome = try await CommandOutcome.run(
                HTTPLoad.curl,
                arguments: request + arguments,
                limit: .seconds(300)
            )
            guard outcome.code == 0 else { throw BenchError(outcome.error) }
            return outcome.output
        }
        let body = try await curl([address])
        let gauge = body.split(separator: "\n").first { $0.hasPrefix("bandera_watches ") }
        let before = try cluster.usage(of: cluster.nodes[0].id).processorMicroseconds
        let times = try await curl(
            ["-w", "%{time_total} "]
                + repeatElement(["-o", "/dev/null", address], count: self.scrapes).joined()
        )
        let used = try cluster.usage(of: cluster.nodes[0].id).processorMicroseconds - before
        var report = Report()
        report.add("watches", gauge?.split(separator: " ").last.flatMap { Double($0) }, digits: 0)
        report.add("body_bytes", body.utf8.count)
        report.add("median_ms", times.split(separator: " ").compactMap { Double($0) }.median * 1e3)
        report.add("cpu_us_per_scrape", Double(used) / Double(self.scrapes), digits: 0)
        return .object(report)
    }
}
