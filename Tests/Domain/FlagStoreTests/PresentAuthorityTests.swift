import Advice
import BanderaReleases
import FlagStore
import Flags
import Testing

/// What somebody may do is looked up when a command is applied, in every check.
@Suite struct PresentAuthorityTests {
    private static let key = FlagKey("checkout")
    private static let digits = Array("0123456789abcdef")

    /// A log with a flag, and members with a token each, which `maker` created.
    private func log(_ members: [String: Role], maker: String = "operator/dev") -> Log {
        var log = Log.prepared(isCurrent: true)
        log.create("checkout")
        for (index, (name, role)) in members.sorted(by: { $0.key < $1.key }).enumerated() {
            log.apply(.putMember(TeamMember(organization: "acme", name: name, role: role)))
            log.apply(self.token(name, role, Self.digits[index]), actor: maker)
        }
        return log
    }

    private func token(_ member: String, _ role: Role, _ digit: Character) -> Command {
        .createToken(
            AccessToken(
                id: "t-\(member)",
                organization: "acme",
                role: role,
                member: member,
                sha256: String(repeating: digit, count: 64)
            )
        )
    }

    private func apply(
        _ command: Command,
        by member: String,
        as role: Role,
        to log: inout Log
    ) -> Applied {
        log.apply(
            command,
            actor: "member/acme/\(member)",
            as: Authority(role: role, organization: "acme"),
            token: "t-\(member)"
        )
    }

    @Test func aLoweredRoleDoesNotCountForWritesUnderWay() {
        var log = self.log(["luis": .releaseManager])
        log.apply(.putMember(TeamMember(organization: "acme", name: "luis", role: .developer)))
        var patch = FlagPatch()
        patch.rollout = .all
        let update = Command.updateFlag(Log.production, Self.key, patch)
        // The node that took it in did not know yet.
        let applied = self.apply(update, by: "luis", as: .releaseManager, to: &log)
        #expect(applied.refusal == .permissionDenied && applied.effects.isEmpty)
        let archive = Command.archiveFlag(Log.production, Self.key)
        let archived = self.apply(archive, by: "luis", as: .releaseManager, to: &log)
        #expect(archived.refusal == .permissionDenied)
    }

    @Test func aMemberCanHaveAnotherRoleInOneEnvironment() throws {
        var log = self.log(["luis": .releaseManager])
        let staging = EnvironmentID(organization: "acme", environment: "staging")
        log.apply(.putEnvironment(Environment(id: staging, name: "Staging")))
        let exception = EnvironmentRole(environment: "staging", role: .releaseManager)
        var luis = TeamMember(
            organization: "acme",
            name: "luis",
            role: .viewer,
            environmentRoles: [exception]
        )
        log.apply(.putMember(luis))
        func create(_ place: EnvironmentID) -> Command {
            .createFlag(place, FlagDefinition(key: FlagKey("new"), status: .active))
        }
        #expect(self.apply(.openSession, by: "luis", as: .viewer, to: &log).session != nil)
        #expect(self.apply(create(staging), by: "luis", as: .viewer, to: &log).refusal == nil)
        let refused = self.apply(create(Log.production), by: "luis", as: .viewer, to: &log)
        #expect(refused.refusal == .permissionDenied)
        // A client that does not know exceptions keeps them; the same role as elsewhere is none.
        luis.environmentRoles = []
        log.apply(.putMember(luis))
        #expect(log.store.members(of: "acme").first?.environmentRoles == [exception])
        luis.environmentRoles = [EnvironmentRole(environment: "staging", role: .viewer)]
        log.apply(.putMember(luis))
        #expect(log.store.members(of: "acme").first?.environmentRoles == [])
    }

    @Test func whoCreatedATokenCountsAsItsHand() throws {
        var log = self.log(["ana": .organizationAdmin, "luis": .releaseManager])
        // Ana makes a token for Sofia, and would approve her own release with it.
        let sofia = TeamMember(organization: "acme", name: "sofia", role: .releaseManager)
        log.apply(.putMember(sofia))
        log.apply(self.token("sofia", .releaseManager, "f"), actor: "member/acme/ana")
        let step = ReleaseStep(approvals: 1)
        let plan = ReleasePlan(steps: [step, ReleaseStep(rollout: .all)])
        let start = Command.startRelease(Log.production, Self.key, plan)
        let approve = Command.controlRelease(Log.production, Self.key, .approve, step: 0)
        #expect(self.apply(start, by: "ana", as: .organizationAdmin, to: &log).refusal == nil)
        let forged = self.apply(approve, by: "sofia", as: .releaseManager, to: &log)
        #expect(forged.refusal == .permissionDenied, "\(forged.message)")
        let approved = self.apply(approve, by: "luis", as: .releaseManager, to: &log)
        #expect(approved.refusal == nil)
        #expect(approved.releases.first?.approvals.map(\.token) == ["t-luis"])
        // History says which token it was.
        #expect(approved.rows.first?.token == "t-luis")
    }

    @Test func whoCreatedATokenForItsCreatorCountsToo() {
        var log = self.log(["ana": .organizationAdmin, "luis": .releaseManager])
        for (name, maker, digit) in [("sock", "ana", "e"), ("puppet", "sock", "f")] {
            log.apply(
                .putMember(TeamMember(organization: "acme", name: name, role: .releaseManager))
            )
            let token = self.token(name, .releaseManager, Character(digit))
            log.apply(token, actor: "member/acme/\(maker)")
        }
        let plan = ReleasePlan(steps: [ReleaseStep(approvals: 1), ReleaseStep(rollout: .all)])
        let start = Command.startRelease(Log.production, Self.key, plan)
        let approve = Command.controlRelease(Log.production, Self.key, .approve, step: 0)
        #expect(self.apply(start, by: "ana", as: .organizationAdmin, to: &log).refusal == nil)
        let forged = self.apply(approve, by: "puppet", as: .releaseManager, to: &log)
        #expect(forged.refusal == .permissionDenied)
        #expect(forged.message.contains("member/acme/puppet uses a token that member/acme/ana"))
        #expect(self.apply(approve, by: "luis", as: .releaseManager, to: &log).refusal == nil)
    }

    @Test func aMemberWhoReturnsInAnotherLetterCaseIsOnePerson() {
        var log = self.log(["ana": .organizationAdmin, "luis": .organizationAdmin])
        let pipeline = AccessToken(
            id: "ci",
            organization: "acme",
            role: .releaseManager,
            sha256: String(repeating: "e", count: 64)
        )
        log.apply(.createToken(pipeline), actor: "member/acme/ana")
        #expect(log.apply(.removeMember("acme", "ana")).refusal == nil)
        log.apply(.putMember(TeamMember(organization: "acme", name: "Ana", role: .releaseManager)))
        let author = Principal(actor: ActorID.token(organization: "acme", id: "ci").name)
        #expect(log.store.canBeOne(author, Principal(actor: "member/acme/Ana")))
        #expect(!log.store.canBeOne(author, Principal(actor: "member/acme/luis")))
    }

    @Test func anAdministratorHasNoLesserRoleAnywhere() {
        var log = self.log(["luis": .viewer])
        let lesser = [EnvironmentRole(environment: "production", role: .developer)]
        func put(_ role: Role, _ roles: [EnvironmentRole]) -> Applied {
            log.apply(
                .putMember(
                    TeamMember(
                        organization: "acme",
                        name: "luis",
                        role: role,
                        environmentRoles: roles
                    )
                )
            )
        }
        #expect(put(.organizationAdmin, lesser).refusal == .invalid)
        #expect(put(.viewer, lesser).refusal == nil)
        #expect(put(.organizationAdmin, []).refusal == nil)
        #expect(log.store.members(of: "acme").first?.environmentRoles == [])
    }

    @Test func onlyThePlatformGivesOutHosts() {
        var log = Log.prepared(isCurrent: true)
        log.apply(.putOrganization(Organization(id: "globex", name: "Globex")))
        let admin = Authority(role: .organizationAdmin, organization: "globex")
        var globex = Organization(id: "globex", name: "Globex")
        globex.branding.host = "flags.acme.example"
        #expect(log.apply(.putOrganization(globex), as: admin).refusal == .permissionDenied)
        #expect(log.apply(.putOrganization(globex)).refusal == nil)
        globex.name = "Globex Corp"
        #expect(log.apply(.putOrganization(globex), as: admin).refusal == nil)
        var older = Log.prepared()
        older.apply(.putOrganization(Organization(id: "globex", name: "Globex")))
        #expect(older.apply(.putOrganization(globex), as: admin).refusal == nil)
    }

    @Test func aRefusalSaysWhoHasTheRole() throws {
        let log = self.log(["bea": .organizationAdmin, "luis": .releaseManager, "eva": .viewer])
        let viewer = Authority(role: .viewer, organization: "acme")
        let question = AccessQuestion(.release, Log.production)
        let advice = log.store.advising(.verbatim(""), on: question, to: viewer).english
        #expect(advice.contains("release_manager") && advice.contains("bea, luis"))
        #expect(!advice.contains("eva"))
        // Neither programs nor strangers learn names.
        for other in [
            Authority(role: .serverSDK, organization: "acme", environment: "production"),
            Authority(role: .viewer, organization: "globex"),
        ] {
            let words = log.store.advising(.verbatim(""), on: question, to: other).english
            #expect(words.contains("release_manager") && !words.contains("bea"))
        }
        // It is not the role that is missing.
        let manager = Authority(role: .releaseManager, organization: "globex")
        #expect(log.store.advising(.verbatim(""), on: question, to: manager).english.isEmpty)
    }
}
