internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The organization that a drill writes to; nothing else in the cluster is touched.
struct DrillTenant: Sendable {
    let organization: String
    /// What writers and applications use.
    let environment: EnvironmentID
    /// What connections watch that there are thousands of.
    let quiet: EnvironmentID
    /// What is written in large pieces.
    let bulk: EnvironmentID

    /// - Parameter startedAt: by the cluster's time, in milliseconds since 1970.
    init(startedAt: Int64) {
        let number = String(startedAt, radix: 36)
        let suffix = String(UInt16.random(in: 0 ... .max), radix: 36)
        self.organization = "\(DrillOrganization.prefix)\(number)-\(suffix)"
        self.environment = EnvironmentID(organization: self.organization, environment: "drill")
        self.quiet = EnvironmentID(organization: self.organization, environment: "quiet")
        self.bulk = EnvironmentID(organization: self.organization, environment: "bulk")
    }

    /// Makes the organization, and removes what a drill left that was killed.
    func prepare(_ client: AdministrationClient, now: Int64) async throws {
        for left in try await client.tenancy().organizations
        where left.id.hasPrefix(DrillOrganization.prefix) && left.name == Self.name {
            let age = now - (DrillOrganization.start(of: left.id) ?? 0)
            // One that has just begun writes nothing yet, and the last writes of a killed one may still arrive.
            let wait = DrillRunLimits.startMilliseconds - max(0, age)
            try await Task.sleep(for: max(.milliseconds(wait), DrillRunLimits.writesExpectedWithin))
            let environment = EnvironmentID(organization: left.id, environment: "drill")
            let before = try await Self.newest(in: environment, client)
            try await Task.sleep(for: DrillRunLimits.writesExpectedWithin)
            guard try await Self.newest(in: environment, client) == before else {
                throw DrillError(["another drill is running in this cluster: wait for its end"])
            }
            _ = try await client.write(Self.removal(of: left.id))
        }
        _ = try await client.write(
            .putOrganization(Organization(id: self.organization, name: Self.name))
        )
        for environment in [self.environment, self.quiet, self.bulk] {
            _ = try await client.write(
                .putEnvironment(Environment(id: environment, name: environment.environment))
            )
        }
        _ = try await client.write(.createFlag(self.quiet, Self.definition(0)))
    }

    /// The revision of the last write to an environment.
    private static func newest(
        in environment: EnvironmentID,
        _ client: AdministrationClient
    ) async throws(BanderaError) -> Revision {
        do throws(BanderaError) {
            return try await client.listFlags(in: environment).flags.map(\.revision).max() ?? .zero
        } catch  where error.code == .notFound {
            return .zero
        }
    }

    /// Removes everything.
    func remove(_ client: AdministrationClient) async throws {
        _ = try await client.write(Self.removal(of: self.organization))
    }

    /// Marks the organizations that the next drill may remove.
    static let name = "Failover drill"

    static func removal(of organization: String) -> Command {
        .tenancy(TenancyCommand(kind: .removeOrganization(organization)))
    }

    /// The flag that a numbered write creates or changes.
    static func key(_ number: UInt64) -> FlagKey {
        FlagKey("write-\(number % DrillRunLimits.flagsMax)")
    }

    /// What the write makes of it.
    func command(_ number: UInt64) -> Command {
        guard number >= DrillRunLimits.flagsMax else {
            return .createFlag(self.environment, Self.definition(number))
        }
        var patch = FlagPatch()
        patch.variations = Self.variations(number)
        return .updateFlag(self.environment, Self.key(number), patch)
    }

    private static func definition(_ number: UInt64) -> FlagDefinition {
        FlagDefinition(
            key: self.key(number),
            enabled: true,
            status: .active,
            rollout: .all,
            variations: self.variations(number),
            onVariation: "on",
            offVariation: "off"
        )
    }

    /// What the flag then is for everybody.
    static func value(_ number: UInt64) -> String { "value-\(number)" }

    private static func variations(_ number: UInt64) -> [Variation] {
        [
            Variation(name: "on", value: .string(self.value(number))),
            Variation(name: "off", value: .string("")),
        ]
    }
}
