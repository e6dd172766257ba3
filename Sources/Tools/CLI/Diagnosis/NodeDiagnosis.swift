internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol

/// The responses of one node to `cluster diagnose`.
struct NodeDiagnosis: Sendable {
    /// A part of the diagnosis that the node did not return.
    struct Gap: Sendable {
        /// The member of the file, or `all`.
        let part: String
        let error: BanderaError
    }

    let address: String
    let status: Result<StatusResponse, BanderaError>
    let health: Result<ClusterHealthResponse, BanderaError>
    let disk: Result<DiskUseResponse, BanderaError>
    let relays: Result<RelaysResponse, BanderaError>
    let details: Result<DiagnoseResponse, BanderaError>

    /// Sends all requests at once, so that a silent node costs one timeout.
    init(asking endpoint: Endpoint, like cluster: AdministrationClient) async {
        let client = Result { () throws(BanderaError) in try cluster.only(endpoint) }
        defer { try? client.get().shutdown() }
        async let status = Self.ask(client, StatusRequest())
        async let health = Self.ask(client, ClusterHealthRequest())
        async let disk = Self.ask(client, DiskUseRequest())
        async let relays = Self.ask(client, RelaysRequest())
        async let details = Self.ask(client, DiagnoseRequest())
        self.address = endpoint.address
        self.status = await status
        self.health = await health
        self.disk = await disk
        self.relays = await relays
        self.details = await details
    }

    private static func ask<Request: MethodRequest>(
        _ client: Result<AdministrationClient, BanderaError>,
        _ request: Request
    ) async -> Result<Request.Answer, BanderaError> {
        do throws(BanderaError) {
            return .success(try await client.get().call(request))
        } catch {
            return .failure(error)
        }
    }

    private var errors: [(part: String, error: BanderaError?)] {
        [
            ("status", self.status.error), ("health", self.health.error), ("disk", self.disk.error),
            ("relays", self.relays.error), ("details", self.details.error),
        ]
    }

    var hasAnswered: Bool { self.errors.contains { $0.error == nil } }

    /// The parts that are missing; only one entry if the node returned none.
    var gaps: [Gap] {
        let gaps = self.errors.compactMap { part, error in error.map { Gap(part: part, error: $0) }
        }
        return self.hasAnswered ? gaps : gaps.prefix(1).map { Gap(part: "all", error: $0.error) }
    }
}

extension Result {
    fileprivate var error: Failure? { if case .failure(let error) = self { error } else { nil } }
}
