import BanderaClientProtocol
import BanderaCrypto
import BanderaWire
import FlagStore
import Flags
import Foundation
import Ledger
import Service
import Testing

/// The objects that a caller sees of its own, a foreign and a missing organization.
struct CallerViewTests {
    private typealias Query = (CallerView, EnvironmentID) -> Bool

    private static let own = EnvironmentID(organization: "acme", environment: "production")
    private static let staging = EnvironmentID(organization: "acme", environment: "staging")
    private static let foreign = EnvironmentID(organization: "globex", environment: "production")
    private static let missing = EnvironmentID(organization: "nobody", environment: "production")
    private static let key = FlagKey("checkout")
    private static let now = Timestamp(milliseconds: 1_000_000)

    private let access: AccessPolicy
    private var store = FlagStore()
    private var alerts: [EnvironmentID: Revision] = [:]

    init() throws {
        self.access = try AccessPolicy(cluster: "dev", tokens: [])
        for raise in Command.formatRaises { self.apply(raise) }
        for id in ["acme", "globex"] {
            var organization = Organization(id: id, name: id)
            organization.quotas.flags = 100
            organization.branding.host = "\(id).example.com"
            self.apply(.putOrganization(organization))
            self.apply(.putPlan(Plan(organization: id, id: "FREE", name: "")))
            self.apply(
                .putCompany(
                    Company(organization: id, id: "c1", name: "", plan: "FREE", region: "MX")
                )
            )
            self.apply(.putMember(TeamMember(organization: id, name: "ana", role: .releaseManager)))
            let hash = SHA256.hex(Array(id.utf8))
            let token = AccessToken(
                id: "t1",
                organization: id,
                environment: "",
                role: .viewer,
                member: "ana",
                sha256: hash,
                expiresAt: nil
            )
            self.apply(.createToken(token))
        }
        for id in [Self.own, Self.staging, Self.foreign] {
            self.apply(.putEnvironment(Environment(id: id, name: "")))
            self.apply(.putSegment(id, SegmentDefinition(key: "beta")))
            self.apply(
                .createFlag(id, FlagDefinition(key: Self.key, enabled: true, status: .active))
            )
            self.apply(
                .startRelease(
                    id,
                    Self.key,
                    ReleasePlan(steps: [ReleaseStep(rollout: .all, holdMilliseconds: 60_000)])
                )
            )
            self.apply(.emergencyRollback(id, Self.key))
            self.alerts[id] = self.store.applied
        }
    }

    /// Whether each query finds something, by the permission that it requires.
    private var queries: [(name: String, right: AccessAction, finds: Query)] {
        [
            ("environment", .readFlags, { $0.hasEnvironment($1) }),
            (
                "environments", .readFlags,
                { $0.environments(of: $1.organization).map(\.id).contains($1) }
            ),
            ("view", .readFlags, { $0.view(of: $1) != nil }),
            ("flag", .readFlags, { $0.flag($1, Self.key) != nil }),
            ("segment", .readFlags, { $0.segment($1, "beta") != nil }),
            ("segments", .readFlags, { !$0.segments(in: $1).isEmpty }),
            ("releases", .readReleases, { !$0.releases(in: $1).isEmpty }),
            ("alerts", .readReleases, { !$0.alerts(in: $1, includeAcknowledged: true).isEmpty }),
            ("alert", .readReleases, { $0.alert(self.alerts[$1] ?? .zero) != nil }),
            ("plans", .readTenancy, { !$0.plans(of: $1.organization).isEmpty }),
            ("company", .readTenancy, { $0.company("c1", of: $1.organization) != nil }),
            ("companies", .readTenancy, Self.visitsCompanies),
            ("size", .readTenancy, { $0.size(of: $1.organization).companies > 0 }),
            ("overview", .readTenancy, { $0.overview(of: $1.organization)?.companies == 1 }),
            ("quotas", .readTenancy, { $0.organization($1.organization)?.quotas.flags == 100 }),
            ("members", .readAccess, { !$0.members(of: $1.organization).isEmpty }),
            ("member", .readAccess, { $0.member("ana", of: $1.organization) != nil }),
            ("member count", .readAccess, { $0.size(of: $1.organization).members > 0 }),
            ("tokens", .readAccess, { !$0.tokens(of: $1.organization).isEmpty }),
        ]
    }

    @Test(
        arguments: [
            (
                Role.organizationAdmin,
                [AccessAction.readFlags, .readReleases, .readTenancy, .readAccess]
            ),
            (.releaseManager, [.readFlags, .readReleases, .readTenancy]),
            (.developer, [.readFlags, .readReleases, .readTenancy]),
            (.viewer, [.readFlags, .readReleases, .readTenancy]),
            (.serverSDK, [.readFlags]),
            (.clientSDK, []),
        ] as [(Role, [AccessAction])]
    )
    func aRoleSeesOnlyItsOwnOrganization(role: Role, rights: [AccessAction]) {
        let view = self.view(Authority(role: role, organization: "acme"))
        self.expect(view, in: Self.own, has: rights)
        self.expect(view, in: Self.foreign, has: [])
        self.expect(view, in: Self.missing, has: [])
        #expect(view.organizations.map(\.id) == ["acme"])
        #expect(view.organization("globex") == nil)
    }

    @Test func thePlatformSeesAllOrganizations() {
        let view = self.view(.platform)
        self.expect(view, in: Self.own, has: AccessAction.allCases)
        self.expect(view, in: Self.foreign, has: AccessAction.allCases)
        self.expect(view, in: Self.missing, has: [])
        #expect(view.organizations.map(\.id) == ["acme", "globex"])
    }

    @Test func aTokenOfOneEnvironmentSeesNoCompaniesAndNoOtherEnvironment() {
        let view = self.view(
            Authority(role: .organizationAdmin, organization: "acme", environment: "staging")
        )
        self.expect(view, in: Self.staging, has: [.readFlags, .readReleases])
        self.expect(view, in: Self.own, has: [])
        #expect(view.organization("acme")?.name == "acme")
    }

    @Test func estimatesUseCompaniesThatTheCallerCannotRead() {
        func sample(_ environment: String, in id: EnvironmentID) -> [String?] {
            self.view(Authority(role: .viewer, organization: "acme", environment: environment))
                .sampleUsers(in: id, limit: 5).map { $0.colleague("u", role: "").context?.company }
        }
        #expect(sample("", in: Self.own) == ["c1"])
        #expect(sample("production", in: Self.own) == [nil])
        #expect(sample("staging", in: Self.own).isEmpty && sample("", in: Self.foreign).isEmpty)
    }

    @Test func onlyPeopleOfAnOrganizationLearnWhomToAsk() {
        let question = AccessQuestion(.release, Self.own)
        #expect(
            self.view(Authority(role: .viewer, organization: "acme")).members(who: question) == [
                "ana"
            ]
        )
        #expect(
            self.view(Authority(role: .viewer, organization: "globex")).members(who: question) == []
        )
        #expect(
            self.view(Authority(role: .serverSDK, organization: "acme")).members(who: question)
                == []
        )
    }

    @Test func tokensComeWithoutTheirHashes() throws {
        let view = self.view(.platform)
        let token = try #require(view.tokens(of: "acme").first)
        #expect(token.sha256.isEmpty && view.isValid(token))
        #expect(
            !self.view(Authority(role: .organizationAdmin, organization: "globex")).isValid(token)
        )
    }

    @Test func aDryRunChangesOnlyItsCopyAndKeepsTheLimits() throws {
        let before = self.view(Authority(role: .developer, organization: "acme"))
        var view = before
        let draft = FlagDefinition(key: FlagKey("new"), status: .draft)
        #expect(
            try view.rehearse(WriteRequest(command: .createFlag(Self.own, draft))).previews.count
                == 1
        )
        #expect(view.flag(Self.own, draft.key) != nil && before.flag(Self.own, draft.key) == nil)
        self.expect(view, in: Self.foreign, has: [])
        for id in [Self.foreign, Self.missing] {
            let error = #expect(throws: Status.self) {
                try view.rehearse(WriteRequest(command: .createFlag(id, draft)))
            }
            #expect(error?.code == .permissionDenied)
        }
    }

    @Test func recordsRequireThePermissionInTheirEnvironment() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "bandera-\(UUID())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let ledger = try Ledger.open(
            path: folder.path + "/ledger.sqlite",
            identity: LedgerIdentity(cluster: "dev", node: 1)
        )
        func opens(_ id: EnvironmentID, _ authority: Authority) -> Bool {
            (try? EnvironmentRecords(ledger, of: id, for: self.view(authority))) != nil
        }
        for role in Role.allCases where role != .superAdmin {
            let authority = Authority(role: role, organization: "acme")
            #expect(opens(Self.own, authority) == role.isHuman)
            #expect(!opens(Self.foreign, authority) && !opens(Self.missing, authority))
        }
        let limited = Authority(role: .viewer, organization: "acme", environment: "staging")
        #expect(opens(Self.staging, limited) && !opens(Self.own, limited))
        #expect(opens(Self.foreign, .platform))
    }

    @Test func aVisitorWithoutASessionSeesOnlyTheBrandingOfAHost() {
        let anonymous = AnonymousView(of: self.store, access: self.access, now: Self.now)
        let hosted = anonymous.organization(atHost: "acme.example.com")
        #expect(hosted?.name == "acme" && hosted?.quotas == Quotas())
        #expect(anonymous.organization(atHost: "other.example.com") == nil)
        for session in [nil, "", SignInSecret().text] {
            #expect(throws: Status.self) { try anonymous.view(session: session) }
        }
    }

    private func expect(
        _ view: CallerView,
        in id: EnvironmentID,
        has rights: [AccessAction],
        sourceLocation: SourceLocation = #_sourceLocation
    ) {
        let found = self.queries.filter { $0.finds(view, id) }.map(\.name)
        let expected = self.queries.filter { rights.contains($0.right) }.map(\.name)
        #expect(found == expected, sourceLocation: sourceLocation)
    }

    private static func visitsCompanies(_ view: CallerView, _ id: EnvironmentID) -> Bool {
        var count = 0
        view.visitCompanies(of: id.organization) { _ in count += 1 }
        return count > 0
    }

    private func view(_ authority: Authority) -> CallerView {
        let caller = Caller(actor: "token/acme/test", authority: authority)
        return CallerView(of: self.store, for: caller, access: self.access, now: Self.now)
    }

    private mutating func apply(_ command: Command) {
        let revision = Revision(self.store.applied.rawValue + 1)
        let stamp = CommandStamp(revision: revision, time: Self.now, actor: "operator/test")
        #expect(self.store.apply(command, stamp: stamp).outcome == .done(revision))
    }
}
