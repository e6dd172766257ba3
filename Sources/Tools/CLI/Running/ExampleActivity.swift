internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// What `example load --with-activity` adds: a team, a staging environment, usage and a rollback.
enum ExampleActivity {
    /// A flag that causes errors.
    ///
    /// It is rolled back and archived.
    static let faulty = FlagKey("price_rounding_v2")

    private static let production = ExampleTenant.environment
    private static let staging = Environment(
        id: EnvironmentID(organization: Self.production.organization, environment: "staging"),
        name: "Staging"
    )
    private static let members: [(String, Role)] = [
        ("valeria@acme.example", .organizationAdmin), ("sofia@acme.example", .releaseManager),
        ("mateo@acme.example", .developer), ("camila@acme.example", .viewer),
    ]

    /// Adds the activity, unless the staging environment exists.
    static func load(in session: ClusterSession) async throws {
        let client = session.client
        guard try await ExampleTenant.create(.putEnvironment(self.staging), in: client) else {
            return
        }
        for command in try self.objects { _ = try await ExampleTenant.create(command, in: client) }
        let isOwn = try await ExampleTenant.create(self.rounding, in: client)
        try await ExampleUsage(client).report(to: client)
        if isOwn { try await self.rollBack(in: session) }
    }

    /// Rolls the faulty flag back while an SDK is subscribed, so that the delivery is measured.
    private static func rollBack(in session: ClusterSession) async throws {
        let settings = try session.settings.administration()
        var timing = ClientTiming()
        timing.acknowledgementDelay = .zero
        let subscriber = try BanderaClient(
            ClientConfiguration(
                endpoints: settings.endpoints,
                environment: self.production,
                credentials: settings.credentials,
                cluster: settings.cluster,
                usage: .off,
                timing: timing
            )
        )
        do {
            _ = try await subscriber.waitUntilReady()
            let rollback = try await session.client.write(
                .emergencyRollback(self.production, self.faulty),
                on: ChangeTerms(reason: "totals off by one cent")
            )
            try await subscriber.waitForRevision(rollback.revision)
            let archived = try await session.client.write(
                .archiveFlag(self.production, self.faulty)
            )
            try await subscriber.waitForRevision(archived)
        } catch {
            await subscriber.shutdown()
            throw error
        }
        await subscriber.shutdown()
    }

    /// The objects that ``load(in:)`` would create if they do not exist.
    static func missing(in client: AdministrationClient) async throws -> [Command] {
        let state = try await client.tenancy(organization: self.production.organization)
        guard !state.environments.contains(where: { $0.id == self.staging.id }) else { return [] }
        return try [.putEnvironment(self.staging)] + self.objects + [self.rounding]
    }

    private static var objects: [Command] {
        get throws {
            let checkout = FlagDefinition(
                key: FlagKey("one_page_checkout"),
                name: "Checkout on one page",
                enabled: true,
                status: .active,
                rollout: try RolloutPercentage(parsing: "50")
            )
            let organization = self.production.organization
            return self.members.map { name, role in
                Command.putMember(TeamMember(organization: organization, name: name, role: role))
            } + [.createFlag(self.staging.id, checkout)]
        }
    }

    private static var rounding: Command {
        .createFlag(
            self.production,
            FlagDefinition(
                key: self.faulty,
                name: "Price rounding",
                description: "Rounds each line of an invoice instead of its total.",
                enabled: true,
                status: .active,
                rollout: .all
            )
        )
    }
}
