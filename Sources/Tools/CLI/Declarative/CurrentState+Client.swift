internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import FlagStore
internal import Flags

extension CurrentState {
    /// Reads the current state for `desired` from the cluster.
    init(for desired: DesiredState, from client: AdministrationClient) async throws {
        self.init()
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

    /// Reads the experiments of the loaded flags, if the credentials permit it.
    mutating func loadExperiments(from client: AdministrationClient) async throws {
        for (place, flags) in self.flags
        where flags.values.contains(where: { $0.experiment != nil }) {
            do throws(BanderaError) {
                let request = ExperimentsRequest(
                    environment: place,
                    atLeast: self.revision ?? .zero
                )
                for item in try await client.portions(request).experiments {
                    self.experiments[item.id] = item
                }
            } catch {
                guard error.code == .unauthorized else { throw error }
            }
        }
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
