import Accounts
import Advice
import BanderaClientProtocol
import BanderaCrypto
import BanderaReleases
import BanderaWire
import Changes
import FlagStore
import Flags
import Foundation
import Ledger
import Logging
import PeerProtocol
import Service
import Testing
import Views

import struct Raft.NodeID

/// The objects that a caller sees of its own, a foreign and a missing organization.
struct CallerViewTests {
    static let own = EnvironmentID(organization: "acme", environment: "production")
    static let staging = EnvironmentID(organization: "acme", environment: "staging")
    static let foreign = EnvironmentID(organization: "globex", environment: "production")
    static let missing = EnvironmentID(organization: "nobody", environment: "production")
    static let key = FlagKey("checkout")
    static let live = FlagKey("search")
    static let now = Timestamp(milliseconds: 1_000_000)

    private let node: NodeProfile
    var store = FlagStore()
    var alerts: [EnvironmentID: Revision] = [:]
    var sets: [EnvironmentID: Revision] = [:]

    init() throws {
        self.node = NodeProfile(
            cluster: "dev",
            local: Member(
                id: NodeID(1),
                name: "",
                region: "",
                zone: "",
                peerAddress: "",
                clientAddress: ""
            ),
            access: try AccessPolicy(cluster: "dev", tokens: []).acceptingSessions(),
            clientLevels: ClientLevels(),
            logger: Logger(label: "test")
        )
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
            var flag = FlagDefinition(key: Self.live, enabled: true, status: .active)
            flag.rollout = .all
            self.apply(.createFlag(id, flag))
            self.propose(in: id)
        }
    }

    @Test(
        arguments: [
            (
                Role.organizationAdmin,
                [AccessAction.readFlags, .readReleases, .readTenancy, .readAccess, .release]
            ),
            (.releaseManager, [.readFlags, .readReleases, .readTenancy, .release]),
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
        self.expect(view, in: Self.staging, has: [.readFlags, .readReleases, .release])
        self.expect(view, in: Self.own, has: [])
        #expect(view.organization("acme")?.name == "acme")
    }

    @Test func estimatesNameNoCompaniesThatTheCallerCannotRead() {
        var later = self
        later.apply(.emergencyRollback(Self.own, Self.live))
        func change(_ environment: String) -> ReachChange? {
            let authority = Authority(role: .viewer, organization: "acme", environment: environment)
            return self.view(authority).reachChange(
                of: Self.live,
                in: Self.own,
                until: later.view(authority)
            )
        }
        #expect(change("")?.examples.map { $0.user.company } == ["c1"])
        #expect(change("production")?.loss.companies == 1)
        #expect(change("production")?.examples.isEmpty == true)
    }

    @Test(arguments: [["off", "control"], ["control", "on"], ["on", "control"], ["on", "off"]])
    func theEstimateAndTheAnalysisAgreeOnGainsAndLosses(served: [String]) throws {
        var patch = FlagPatch()
        patch.variations = [
            Variation(name: "on", value: true), Variation(name: "off", value: false),
            Variation(name: "control", value: false),
        ]
        patch.rules = [Rule(id: "all", clauses: [], serve: .variation(served[0]))]
        let start = try self.view(.platform).plan([
            WriteRequest(command: .updateFlag(Self.own, Self.live, patch))
        ]).after
        patch.rules = [Rule(id: "all", clauses: [], serve: .variation(served[1]))]
        let run = try start.plan([
            WriteRequest(command: .updateFlag(Self.own, Self.live, patch))
        ])
        let estimate = try #require(
            run.before.reachChange(of: Self.live, in: Self.own, until: run.after)
        )
        let kinds = run.plan.impact.notes.map(\.kind)
        #expect(
            kinds.contains(.gain) == (served[1] == "on")
                && kinds.contains(.loss) == (served[0] == "on")
        )
        #expect(estimate.gain.users == (kinds.contains(.gain) ? 1 : 0))
        #expect(estimate.loss.users == (kinds.contains(.loss) ? 1 : 0))
    }

    @Test func aPreviewShowsOnlyItsRangeOfParts() throws {
        let id = try #require(self.sets[Self.own])
        let kinds = [0..<1, 1..<2, 2..<3].map { range in
            self.view(.platform).plan(ofSet: id, in: Self.own, parts: range)?.previews(
                seenFrom: Self.own
            ).map(\.kind)
        }
        #expect(kinds == [["flag"], ["environment"], []])
    }

    @Test func aPlanChangesOnlyItsCopyAndKeepsTheLimits() throws {
        let view = self.view(Authority(role: .developer, organization: "acme"))
        let draft = FlagDefinition(key: FlagKey("new"), status: .draft)
        func plan(in id: EnvironmentID) throws -> CallerView {
            let changes = [WriteRequest(command: .createFlag(id, draft))]
            let request = ChangeRequest(
                organization: id.organization,
                changes: changes,
                terms: ChangeTerms()
            )
            return try view.plan(request).after
        }
        let after = try plan(in: Self.own)
        #expect(after.flag(Self.own, draft.key) != nil && view.flag(Self.own, draft.key) == nil)
        self.expect(after, in: Self.foreign, has: [])
        for id in [Self.foreign, Self.missing] {
            let error = #expect(throws: Status.self) { try plan(in: id) }
            #expect(error?.code == .permissionDenied)
        }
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
        let draft = FlagDefinition(key: FlagKey("new"), status: .draft)
        let run = try before.plan([WriteRequest(command: .createFlag(Self.own, draft))])
        #expect(run.previews(seenFrom: Self.own).count == 1)
        let view = run.after
        #expect(view.flag(Self.own, draft.key) != nil && before.flag(Self.own, draft.key) == nil)
        self.expect(view, in: Self.foreign, has: [])
        for id in [Self.foreign, Self.missing] {
            let error = #expect(throws: Status.self) {
                try view.plan([WriteRequest(command: .createFlag(id, draft))])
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
        let anonymous = AnonymousView(of: self.store, on: self.node, now: Self.now)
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

    private mutating func propose(in id: EnvironmentID) {
        var environment = Environment(id: id, name: "")
        environment.approvals = 2
        self.apply(.putEnvironment(environment))
        environment.name = "Renamed"
        var patch = FlagPatch()
        patch.enabled = false
        var portion = ChangeSetPortion(organization: id.organization)
        portion.parts = [
            ChangePart(.updateFlag(id, Self.live, patch)), ChangePart(.putEnvironment(environment)),
        ]
        let submission = ChangeSubmission(
            organization: id.organization,
            portion: portion,
            home: id.environment
        )
        self.apply(.tenancy(TenancyCommand(kind: .submitChanges(submission))), isProposal: true)
        self.sets[id] = self.store.applied
    }

    func view(_ authority: Authority) -> CallerView {
        let caller = Caller(actor: "token/acme/test", authority: authority)
        return CallerView(of: self.store, for: caller, on: self.node, now: Self.now)
    }

    private mutating func apply(_ command: Command, isProposal: Bool = false) {
        let revision = Revision(self.store.applied.rawValue + 1)
        let stamp = CommandStamp(
            revision: revision,
            time: Self.now,
            actor: "operator/test",
            isProposal: isProposal
        )
        #expect(self.store.apply(command, stamp: stamp).outcome == .done(revision))
    }
}
