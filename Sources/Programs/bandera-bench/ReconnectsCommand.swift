internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import CHandshakes
internal import DrillRunner
internal import Flags
internal import LocalCluster
internal import NIOCore
internal import NIOPosix

/// A node that has thousands of subscribers dies, and all of them connect to the others.
struct ReconnectsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reconnects",
        abstract: "Measures how soon the subscribers of a node that died are connected elsewhere.",
        discussion: """
            Every subscriber has a connection with mutual TLS. The ceiling is what OpenSSL alone \
            makes of handshakes on the same processors, client and server together, without sockets.
            """
    )

    @OptionGroup var options: ClusterOptions

    @Option(help: "Subscribers, each with its own connection.")
    var subscribers = 10_000

    @Option(help: "For how many seconds the ceiling is measured.")
    var ceilingSeconds = 3

    @ArgumentParser.Flag(
        help: "Give each subscriber a standby connection, as the SDK's standbyAfter does."
    )
    var standby = false

    func validate() throws {
        try self.require("--subscribers", self.subscribers, in: 1...BenchLimits.subscribersMax)
        try self.require("--ceiling-seconds", self.ceilingSeconds, in: 1...60)
        guard self.options.endpoints == nil else {
            throw ValidationError("reconnects takes a node away, so it needs a cluster of its own")
        }
    }

    func run() async throws {
        try BenchProcess.requireFiles(connections: self.subscribers * (self.standby ? 2 : 1))
        let report = try await self.options.withCluster { cluster in
            try await self.measure(cluster)
        }
        print(report.json())
    }

    private func measure(_ cluster: LocalCluster) async throws -> Report {
        let client = try cluster.access.client()
        defer { client.shutdown() }
        let tenant = LoadTenant(client: client)
        try await tenant.prepare()
        let environment = try await tenant.environment("reconnects")
        try await tenant.fill(environment, flags: 1)
        let leader = try await cluster.leader(within: LocalClusterLimits.electionTimeout)
        let site = try await DrillSite(cluster.access)
        let victim = cluster.nodes.map(\.id).first { $0 != leader } ?? leader
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let load = try await WatcherLoad(
            self.subscribers,
            at: victim,
            of: site,
            environment,
            on: group.next()
        )
        BenchProcess.progress("connecting \(self.subscribers) subscribers")
        let first = try await load.start()
        if self.standby { try await load.standBy(self.subscribers) }
        BenchProcess.progress("killing node \(victim)")
        let again = try await load.reconnected(within: .seconds(BenchLimits.fillSecondsMax)) {
            try cluster.killNow(victim)
        }
        try await load.stop()
        try await group.shutdownGracefully()
        try await cluster.restart(victim)
        BenchProcess.progress("measuring OpenSSL alone")
        let ceiling = try self.ceiling(cluster)
        var report = Report()
        report.add("bench", "reconnects")
        report.add("subscribers", self.subscribers)
        report.add("standbys", self.standby ? self.subscribers : 0)
        report.add("first_connected_s", first)
        report.add("reconnected_s", again)
        report.add("handshakes_per_second", Double(self.subscribers) / again, digits: 0)
        report.add("ceiling_per_second", ceiling, digits: 0)
        report.add("of_ceiling", Double(self.subscribers) / again / ceiling)
        return report
    }

    /// Handshakes per second of all processors, if each made as many as one does alone.
    ///
    /// Threads of one process would wait for each other's locks in OpenSSL, which clients and nodes do
    /// not.
    private func ceiling(_ cluster: LocalCluster) throws -> Double {
        guard let certificates = cluster.certificates else {
            throw BenchError("the cluster has no certificates")
        }
        let seconds = Double(self.ceilingSeconds)
        let count = unsafe chandshakes_make(
            certificates.authorityPath,
            certificates.certificatePath("operator"),
            certificates.keyPath("operator"),
            seconds
        )
        guard count > 0 else { throw BenchError("a handshake failed") }
        return Double(count) / seconds * Double(System.coreCount)
    }
}
