internal import ArgumentParser
internal import BanderaClient
internal import Drills
internal import LocalCluster

/// `bandera demo`.
struct DemoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demo",
        abstract: "Run a local demo cluster with example data, the panel and a shop, until Ctrl-C.",
        discussion: """
            The nodes use TLS and write to disk as in production. Certificates and data are in a \
            temporary folder, which is deleted when you stop the demo.
            """
    )

    @Option(help: "The regions, separated by commas. Each region has one node.")
    var regions: String = DemoCluster.standardRegions

    @ArgumentParser.Flag(
        help: """
            Simulate round trips of 40, 50 and 70 ms between the regions, for nodes and for \
            clients that name their region.
            """
    )
    var distance = false

    func run() async throws {
        let regions = try DemoCluster.regions(self.regions)
        let distances = self.distance ? RegionDistances.latinAmerica : nil
        let pairs = distances?.pairs(among: regions) ?? []
        guard !self.distance || !pairs.isEmpty else {
            throw CommandFailure.usage("--distance needs at least two regions")
        }
        Interruption.endsCommand()
        let cluster = try await DemoCluster.start(
            regions: regions,
            distances: distances,
            web: .plain
        )
        let links = try await DemoCluster.links(of: cluster)
        StandardStreams.output(
            Self.introduction(
                endpoints: cluster.nodes.map(\.client.address),
                regions: regions,
                certificates: cluster.certificates?.folder ?? "",
                links: links,
                distances: Self.guide(to: pairs)
            )
        )
        while !Interruption.isRequested {
            try await Task.sleep(for: Self.interval)
        }
        await cluster.destroy()
    }

    /// Between two looks whether the user wants the cluster to stop.
    private static let interval = Duration.milliseconds(50)

    /// The distances, and commands that show them; empty without any.
    private static func guide(to pairs: [RegionDistances.Pair]) -> String {
        guard let far = pairs.max(by: { $0.milliseconds < $1.milliseconds }) else { return "" }
        let times = pairs.map(DrillWords(.english).roundTrip).joined(separator: ", ")
        let evaluate = "time bandera evaluate new_search --user ana --region \(far.to)"
        return """
            Simulated round trips: \(times).
            A client is in the region that it names. Compare a near answer with a distant one:
              \(evaluate)
              \(evaluate) --served-by \(far.from)


            """
    }

    /// What the program prints when the cluster is running.
    private static func introduction(
        endpoints: [String],
        regions: [String],
        certificates: String,
        links: (panel: String, shop: String),
        distances: String
    ) -> String {
        let nodes = zip(regions, endpoints).map { "  \($0)  \($1)\n" }.joined()
        return """
            The demo cluster is running with \(regions.count) nodes. Client endpoints:
            \(nodes)
            Open Panel 365. The link works once, within 10 minutes; 'bandera panel' prints another:
              \(links.panel)

            Open the example shop beside it, and change the rollout of crm_advanced_features:
              \(links.shop)

            In another terminal:
              export BANDERA_ENDPOINTS=\(endpoints.joined(separator: ","))
              export BANDERA_CA=\(certificates)/ca.crt
              export BANDERA_CERTIFICATE=\(certificates)/operator.crt
              export BANDERA_KEY=\(certificates)/operator.key
              export BANDERA_CLUSTER=demo BANDERA_ENVIRONMENT=acme/production
              bandera cluster status
              bandera overview
              bandera flag watch
              bandera flag rollout crm_advanced_features 50
              bandera evaluate crm_advanced_features --user ana --plan PREMIUM --role ADMIN \
            --user-region MX --served-by AR
              bandera flag explain new_search --user ana
              bandera release show new_search
              bandera flag emergency-rollback new_search --wait 5s
              bandera drill run leader-kill

            \(distances)Press Ctrl-C to stop the cluster and delete its data.

            """
    }
}
