internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The current state of the organizations and environments in a file.
struct CurrentState: Sendable {
    /// By id.
    var organizations: [String: Organization] = [:]
    var environments: [EnvironmentID: Environment] = [:]
    /// By `organization/id`.
    var plans: [String: Plan] = [:]
    /// By `organization/id`.
    var companies: [String: Company] = [:]
    /// By environment and key.
    var segments: [EnvironmentID: [String: Segment]] = [:]
    /// By environment and key, including archived flags, whose keys cannot be reused.
    var flags: [EnvironmentID: [FlagKey: Flag]] = [:]
    /// The running experiments, by id.
    var experiments: [Revision: Experiment] = [:]

    /// The revision that the objects are at least as new as; `nil` before anything is read.
    private(set) var revision: Revision?

    /// Nothing.
    init() {}

    /// Notes the revision of an answer.
    mutating func read(at revision: Revision) {
        self.revision = min(self.revision ?? revision, revision)
    }

    /// Reads the current state for `desired` from the cluster.
    init(for desired: DesiredState, from client: AdministrationClient) async throws {
        for owner in desired.owners {
            let tenancy = try await client.tenancy(organization: owner)
            for item in tenancy.organizations { self.organizations[item.id] = item }
            for item in tenancy.environments { self.environments[item.id] = item }
            for item in tenancy.plans { self.plans["\(owner)/\(item.id)"] = item }
            guard desired.companies.contains(where: { $0.organization == owner }) else { continue }
            for item in try await client.companies(of: owner) {
                self.companies["\(owner)/\(item.id)"] = item
            }
        }
        for place in desired.places where self.environments[place] != nil {
            try await self.load(place, from: client)
        }
        try await self.loadExperiments(from: client)
    }

    /// Adds the segments and flags of an environment.
    mutating func load(
        _ environment: EnvironmentID,
        from client: AdministrationClient
    ) async throws {
        let segments = try await client.segments(in: environment)
        self.read(at: segments.revision)
        self.segments[environment] = Dictionary(
            uniqueKeysWithValues: segments.segments.map { ($0.key, $0) }
        )
        let flags = try await client.listFlags(in: environment, includeArchived: true)
        self.read(at: flags.revision)
        self.flags[environment] = Dictionary(
            uniqueKeysWithValues: flags.flags.map { ($0.key, $0) }
        )
    }
}
