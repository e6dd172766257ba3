import BanderaReleases
import FlagStore
import Flags
import Testing

/// Archived flags, environments and organizations can be forgotten for good.
@Suite struct RemovalTests {
    private static let key = FlagKey("checkout")
    private static let admin = Authority(role: .organizationAdmin, organization: "acme")

    private func tenancy(_ kind: TenancyCommand.Kind) -> Command {
        .tenancy(TenancyCommand(kind: kind))
    }

    @Test func anArchivedFlagIsDeletedAndItsKeyIsFree() {
        var log = Log.prepared(isCurrent: true)
        log.create("checkout")
        let delete = self.tenancy(.deleteFlag(Log.production, Self.key))
        #expect(log.apply(delete, as: Self.admin).refusal == .illegalTransition)
        log.apply(.archiveFlag(Log.production, Self.key))
        let manager = Authority(role: .releaseManager, organization: "acme")
        #expect(log.apply(delete, as: manager).refusal == .permissionDenied)
        let deleted = log.apply(delete, as: Self.admin)
        #expect(deleted.row == nil && deleted.changes.isEmpty && deleted.refusal == nil)
        #expect(log.flag("checkout") == nil)
        #expect(log.create("checkout").refusal == nil)
    }

    @Test("Another flag of the key would be without what the platform forces")
    func aForcedFlagStays() {
        var log = Log.prepared(isCurrent: true)
        log.create("checkout")
        let lock = Override(level: .platform, variation: "off", isLocked: true)
        log.apply(.setOverride(Log.production, Self.key, lock))
        log.apply(.archiveFlag(Log.production, Self.key))
        let commands = [
            self.tenancy(.deleteFlag(Log.production, Self.key)),
            self.tenancy(.removeEnvironment(Log.production)),
        ]
        for command in commands {
            #expect(log.apply(command, as: Self.admin).refusal == .permissionDenied)
        }
        #expect(log.apply(commands[1]).refusal == nil)
    }

    @Test func anEnvironmentGoesWithEverythingInIt() {
        var log = AccessTests.filled()
        for raise in Command.formatRaises { log.apply(raise) }
        let hash = String(repeating: "cd", count: 32)
        log.apply(
            .createToken(
                AccessToken(
                    id: "web",
                    organization: "acme",
                    environment: "production",
                    role: .clientSDK,
                    sha256: hash
                )
            )
        )
        #expect(log.apply(self.tenancy(.removeEnvironment(Log.production))).refusal == nil)
        let contents = log.store.contents()
        #expect(contents.environments.isEmpty && contents.flags.isEmpty && contents.alerts.isEmpty)
        #expect(contents.releases.isEmpty && contents.segments.isEmpty && contents.totals.isEmpty)
        #expect(!contents.tokens.contains { $0.id == "web" } && !contents.members.isEmpty)
        #expect(log.store.nextDue == nil && log.store.overview().activeFeatures == 0)
        #expect(FlagStore(restoring: contents).stateHash() == log.store.stateHash())
        log.apply(.putEnvironment(Environment(id: Log.production, name: "Again")))
        #expect(log.create("checkout").refusal == nil)
    }

    @Test func anOrganizationGoesWithItsHistory() {
        var log = AccessTests.filled()
        for raise in Command.formatRaises { log.apply(raise) }
        let remove = self.tenancy(.removeOrganization("acme"))
        #expect(log.apply(remove, as: Self.admin).refusal == .permissionDenied)
        let removed = log.apply(remove)
        #expect(removed.effects.contains(.organizationRemoved("acme")))
        // The platform remembers that there was one.
        #expect(removed.rows.map(\.organization) == [""])
        let contents = log.store.contents()
        #expect(contents.organizations.isEmpty && contents.members.isEmpty)
        #expect(contents.tokens.isEmpty && contents.flags.isEmpty)
        #expect(log.apply(remove).refusal == .notFound)
    }
}
