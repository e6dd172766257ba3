internal import BanderaClient
internal import BanderaTLS
internal import Certificates
internal import Drills
internal import Flags
internal import FoundationEssentials
internal import LocalCluster

/// The relays of a drill, which serve only its own environment, on the machine of the drill.
struct DrillRelays: Sendable {
    private(set) var all: [LocalRelay] = []
    /// The way of the applications to the nodes.
    private(set) var access: ClusterAccess

    /// Starts so many relays in each region.
    init(
        _ count: Int,
        of site: DrillSite,
        _ environment: EnvironmentID,
        authority: CertificateAuthority?
    ) async throws {
        self.access = site.access
        self.access.endpoints = site.endpoints
        guard count > 0, let authority else { return }
        self.access.cluster = site.cluster
        let source = try await LocalRelay.Source(
            self.access,
            environment,
            authority: authority,
            executable: BanderaExecutable.running
        )
        self.access = source.access
        do {
            self.all = try await LocalRelay.start(
                source,
                regions: site.regions.flatMap { Array(repeating: $0, count: count) },
                under: FileManager.default.temporaryDirectory.path
            )
        } catch {
            throw DrillError(["cannot start the relays: \(error)"])
        }
    }

    /// Where the applications of a region begin.
    func endpoints(in region: String) -> [Endpoint] {
        let own = self.all.map(\.endpoint).filter { $0.region == region }
        return own.isEmpty ? self.access.endpoints : own
    }

    /// The first relay in the region of each node.
    func first(beside nodes: [DrillNode]) -> [LocalRelay] {
        Set(nodes.map(\.region)).compactMap { region in
            self.all.first { $0.endpoint.region == region }
        }
    }

    func destroy() async {
        for relay in self.all { await relay.destroy() }
    }
}
