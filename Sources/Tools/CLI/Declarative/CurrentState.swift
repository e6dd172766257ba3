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
        // Credentials for one environment or task can read flags and segments, but not the organization.
        var hidden: Set<String> = []
        for owner in desired.owners {
            let tenancy: TenancyResponse
            do throws(BanderaError) {
                tenancy = try await client.tenancy(organization: owner)
            } catch {
                guard error.code == .unauthorized, !desired.tenants.contains(owner) else {
                    throw error
                }
                hidden.insert(owner)
                continue
            }
            for item in tenancy.organizations { self.organizations[item.id] = item }
            for item in tenancy.environments { self.environments[item.id] = item }
            for item in tenancy.plans { self.plans["\(owner)/\(item.id)"] = item }
            guard desired.companies.contains(where: { $0.organization == owner }) else { continue }
            for item in try await client.companies(of: owner) {
                self.companies["\(owner)/\(item.id)"] = item
            }
        }
        for place in desired.places
        where self.environments[place] != nil || hidden.contains(place.organization) {
            try await self.load(place, from: client)
        }
        try await self.loadExperiments(from: client)
    }

    /// Keeps only some flags, with the prerequisites and segments that they need.
    mutating func keep(_ keys: [FlagKey], in place: EnvironmentID) throws(CommandFailure) {
        let (allFlags, allSegments) = (self.flags[place] ?? [:], self.segments[place] ?? [:])
        if let key = keys.first(where: { allFlags[$0]?.isArchived != false }) {
            throw CommandFailure(.failed, "flag \(key) does not exist in \(place), or is archived")
        }
        var (flags, segments) = ([FlagKey: Flag](), [String: Segment]())
        var (openFlags, openSegments) = (keys, [String]())
        while let key = openFlags.popLast() {
            guard let flag = allFlags[key], flags.updateValue(flag, forKey: key) == nil else {
                continue
            }
            openFlags += flag.targeting.prerequisites.map(\.flag)
            openSegments += flag.targeting.segmentKeys
        }
        while let key = openSegments.popLast() {
            guard let segment = allSegments[key], segments.updateValue(segment, forKey: key) == nil
            else { continue }
            openSegments += segment.definition.segmentKeys
        }
        (self.flags[place], self.segments[place]) = (flags, segments)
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
