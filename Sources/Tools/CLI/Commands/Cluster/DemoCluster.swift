internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Drills
internal import LocalCluster

/// A cluster of processes on this machine, with example data, that is gone when the program ends.
enum DemoCluster {
    static let standardRegions = "MX,CO,AR"

    /// Starts a node in each region and loads the example.
    static func start(
        regions: [String],
        distances: RegionDistances? = nil,
        web: LocalClusterConfiguration.Web = .none
    ) async throws -> LocalCluster {
        var configuration = LocalClusterConfiguration(cluster: "demo", regions: regions)
        configuration.executable = BanderaExecutable.running
        configuration.allowsDrills = true
        configuration.web = web
        for region in regions {
            configuration.roundTrips[region] = distances?.roundTrips(from: region, among: regions)
        }
        configuration.nodeArguments = ["--with-parent"]
        OpenFiles.raiseLimit()
        ScratchFolder.removeAbandoned(under: configuration.parentFolder)
        do {
            let cluster = try await LocalCluster.start(configuration)
            let client = try cluster.access.client()
            defer { client.shutdown() }
            _ = try await ExampleTenant.load(into: client)
            return cluster
        } catch let error as LocalClusterError {
            throw CommandFailure(.failed, "cannot start the demo cluster: \(error.message)")
        }
    }

    /// The links to the panel and the example shop of a cluster that serves HTTP.
    static func links(of cluster: LocalCluster) async throws -> (panel: String, shop: String) {
        let client = try cluster.access.client()
        defer { client.shutdown() }
        let origins = cluster.nodes.compactMap(\.webPort).map { "http://127.0.0.1:\($0)" }
        try await ExampleShop.allow(origins, in: client)
        let token = try await ExampleShop.makeToken(in: client)
        let panel = try await client.call(SignInLinkRequest())
        return (panel.origin + panel.path, ExampleShop.link(origins: origins, token: token))
    }

    /// Reads the regions of an option.
    static func regions(_ text: String) throws(CommandFailure) -> [String] {
        let regions = text.split(separator: ",", omittingEmptySubsequences: false).map(
            \.trimmingSpaces
        )
        let isComplete = regions.allSatisfy { !$0.isEmpty }
        guard isComplete, (1...LocalClusterLimits.nodesMax).contains(regions.count) else {
            throw .usage(
                "invalid value '\(text)' for --regions: expected 1 to "
                    + "\(LocalClusterLimits.nodesMax) regions, separated by commas"
            )
        }
        // Names that differ only in case are one region.
        return regions.map { name in regions.first { $0.isSameRegion(as: name) } ?? name }
    }
}
