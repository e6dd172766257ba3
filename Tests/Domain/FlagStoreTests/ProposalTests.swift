import BanderaReleases
import FlagStore
import Flags
import Testing

/// An environment can ask for approvals of every change of what users get.
@Suite struct ProposalTests {
    private static let key = FlagKey("checkout")

    private func guarded(approvals: UInt32 = 1) -> Log {
        var log = Log.prepared(isCurrent: true)
        log.create("checkout") { $0.rollout = .none }
        var production = Environment(id: Log.production, name: "Production")
        production.approvals = approvals
        log.apply(.putEnvironment(production))
        return log
    }

    private var rollout: Command {
        var patch = FlagPatch()
        patch.rollout = .all
        return .updateFlag(Log.production, Self.key, patch)
    }

    private func decide(_ id: Revision, _ isApproved: Bool = true) -> Command {
        let kind = TenancyCommand.Kind.decideProposal(Log.production, id, isApproved: isApproved)
        return .tenancy(TenancyCommand(kind: kind))
    }

    @Test func aChangeIsMadeWhenSomebodyElseHasApprovedIt() throws {
        var log = self.guarded()
        #expect(log.apply(self.rollout, actor: "operator/ana").refusal == .illegalTransition)
        let proposed = log.apply(
            self.rollout,
            actor: "operator/ana",
            reason: "launch",
            isProposal: true
        )
        let id = log.store.applied
        #expect(proposed.refusal == nil && proposed.changes.isEmpty)
        #expect(log.flag("checkout")?.rollout == RolloutPercentage.none)
        #expect(log.apply(self.decide(id), actor: "operator/ana").refusal == .permissionDenied)
        let made = log.apply(self.decide(id), actor: "operator/luis")
        #expect(made.refusal == nil && made.row?.actor == "operator/ana")
        // The history says who approved.
        #expect(made.row?.reason == "launch (proposal \(id), approved by operator/luis)")
        #expect(
            log.flag("checkout")?.rollout == .all
                && log.flag("checkout")?.updatedBy == "operator/ana"
        )
        let proposal = try #require(log.store.proposals(in: Log.production)?.first)
        #expect(proposal.state == .applied && proposal.approvals.map(\.actor) == ["operator/luis"])
        #expect(log.apply(self.decide(id), actor: "operator/eva").refusal == .illegalTransition)
    }

    @Test func severalMustApproveAndEachOnce() {
        var log = self.guarded(approvals: 2)
        log.apply(self.rollout, actor: "operator/ana", isProposal: true)
        let id = log.store.applied
        #expect(log.apply(self.decide(id), actor: "operator/luis").changes.isEmpty)
        #expect(log.apply(self.decide(id), actor: "operator/luis").refusal == .illegalTransition)
        #expect(log.apply(self.decide(id), actor: "operator/eva").changes.count == 1)
    }

    @Test("Nothing else is made than what was approved")
    func aChangeOfTheFlagOutdatesIt() {
        var log = self.guarded()
        log.apply(self.rollout, actor: "operator/ana", isProposal: true)
        let id = log.store.applied
        #expect(log.apply(.emergencyRollback(Log.production, Self.key)).refusal == nil)
        #expect(log.apply(self.decide(id), actor: "operator/luis").refusal == .stale)
        #expect(log.apply(self.decide(id, false), actor: "operator/luis").refusal == nil)
        #expect(log.store.proposals(in: Log.production, includeFinished: false) == [])
    }

    @Test("Who is in a segment decides who gets a flag")
    func aChangeOfASegmentOutdatesIt() throws {
        var log = self.guarded()
        let vip = SegmentDefinition(key: "vip", included: ["ana"])
        log.apply(.putSegment(Log.production, vip))
        let clause = Clause(attribute: "", .segment, [.string("vip")])
        log.apply(
            .putSegment(
                Log.production,
                SegmentDefinition(key: "outer", rules: [[clause]])
            )
        )
        var patch = FlagPatch()
        let outer = Clause(attribute: "", .segment, [.string("outer")])
        patch.rules = [Rule(id: "r", clauses: [outer], serve: .variation("on"))]
        log.apply(
            .updateFlag(Log.production, Self.key, patch),
            actor: "operator/ana",
            isProposal: true
        )
        let id = log.store.applied
        #expect(log.store.proposals(in: Log.production)?.first?.state == .open)
        // No flag uses it yet, so that nobody has to approve this.
        let all = SegmentDefinition(key: "vip", included: ["ana", "everybody"])
        #expect(log.apply(.putSegment(Log.production, all)).refusal == nil)
        #expect(log.store.proposals(in: Log.production)?.first?.state == .outdated)
        let refused = log.apply(self.decide(id), actor: "operator/luis")
        #expect(refused.refusal == .stale && refused.message.contains("segment vip"))
        #expect(log.store.contents().proposals.first?.state == .open)
    }

    @Test func approvalsCountWhileWhoGaveThemMayApprove() {
        var log = self.guarded(approvals: 2)
        for name in ["eva", "luis", "sofia"] {
            log.apply(
                .putMember(TeamMember(organization: "acme", name: name, role: .releaseManager))
            )
        }
        log.apply(self.rollout, actor: "operator/ana", isProposal: true)
        let id = log.store.applied
        #expect(log.apply(self.decide(id), actor: "member/acme/eva").refusal == nil)
        log.apply(.removeMember("acme", "eva"))
        #expect(log.apply(self.decide(id), actor: "member/acme/luis").changes.isEmpty)
        // One is enough from now on, and Luis has approved.
        var production = Environment(id: Log.production, name: "Production")
        production.approvals = 1
        log.apply(.putEnvironment(production))
        #expect(log.apply(self.decide(id), actor: "member/acme/luis").changes.count == 1)
    }

    @Test func developersWithdrawWhatTheyProposedAndNothingElse() throws {
        var log = self.guarded()
        let developer = Authority(role: .developer, organization: "acme")
        log.apply(self.rollout, actor: "operator/ana", reason: "launch", isProposal: true)
        let id = log.store.applied
        let refused = log.apply(self.decide(id, false), actor: "operator/eva", as: developer)
        #expect(refused.refusal == .permissionDenied)
        let withdrawn = log.apply(
            self.decide(id, false),
            actor: "operator/ana",
            as: developer,
            reason: "too early"
        )
        #expect(withdrawn.refusal == nil)
        let proposal = try #require(log.store.proposals(in: Log.production)?.first)
        #expect(proposal.state == .rejected && proposal.finishedReason == "too early")
    }

    @Test func theRuleIsLiftedByApprovalOrByThePlatform() {
        let admin = Authority(role: .organizationAdmin, organization: "acme")
        var open = Environment(id: Log.production, name: "Production")
        open.approvals = 0
        var log = self.guarded()
        #expect(log.apply(.putEnvironment(open), as: admin).refusal == .illegalTransition)
        log.apply(.putEnvironment(open), actor: "operator/ana", as: admin, isProposal: true)
        #expect(
            log.apply(self.decide(log.store.applied), actor: "operator/luis", as: admin).refusal
                == nil
        )
        #expect(log.store.environments().first?.approvals == nil)
        #expect(log.apply(self.rollout, as: admin).refusal == nil)
        var other = self.guarded()
        #expect(other.apply(.putEnvironment(open)).refusal == nil)
    }

    @Test func whatUsersGetIsGuardedAndNothingElse() {
        let place = Log.production
        func patch(_ change: (inout FlagPatch) -> Void) -> Command {
            var patch = FlagPatch()
            change(&patch)
            return .updateFlag(place, Self.key, patch)
        }
        let plan = ReleasePlan(steps: [ReleaseStep(), ReleaseStep(rollout: .all)])
        var open = Environment(id: place, name: "Production")
        open.approvals = 0
        let override = Override(level: .user, subject: "u", variation: "on")
        let definition = FlagDefinition(key: FlagKey("new"), status: .active)
        let guarded: [Command] = [
            self.rollout, patch { $0.enabled = false }, patch { $0.clientSide = false },
            .archiveFlag(place, Self.key), .startRelease(place, Self.key, plan),
            .setOverride(place, Self.key, override), .createFlag(place, definition),
            .putEnvironment(open),
            .tenancy(TenancyCommand(kind: .removeEnvironment(place))),
        ]
        let admin = Authority(role: .organizationAdmin, organization: "acme")
        for command in guarded {
            var log = self.guarded()
            #expect(log.apply(command, as: admin).refusal == .illegalTransition, "\(command)")
        }
        let free: [Command] = [
            .emergencyRollback(place, Self.key), patch { $0.name = "Checkout" },
            .createFlag(place, FlagDefinition(key: FlagKey("draft"))),
            .putSegment(place, SegmentDefinition(key: "beta")),
        ]
        for command in free {
            var log = self.guarded()
            #expect(log.apply(command, as: admin).refusal == nil, "\(command)")
        }
    }

    @Test func everythingThatCanBeProposedIsMadeAsItWouldHaveBeen() throws {
        let place = Log.production
        var rule = FlagPatch()
        let clause = Clause(attribute: "", .segment, [.string("beta")])
        rule.rules = [Rule(id: "r", clauses: [clause], serve: .variation("on"))]
        let plan = ReleasePlan(steps: [ReleaseStep(rollout: .all, approvals: 1)])
        var closed = Environment(id: place, name: "Closed")
        closed.approvals = 0
        let commands: [Command] = [
            self.rollout, .updateFlag(place, Self.key, rule), .archiveFlag(place, Self.key),
            .createFlag(place, FlagDefinition(key: FlagKey("new"), status: .active)),
            .setOverride(place, Self.key, Override(level: .user, subject: "u", variation: "on")),
            .putSegment(place, SegmentDefinition(key: "beta", included: ["u"])),
            .startRelease(place, Self.key, plan), .putEnvironment(closed),
        ]
        for command in commands {
            var (direct, proposed) = (self.guarded(), self.guarded())
            for index in 0..<2 {
                let log = index == 0 ? direct : proposed
                var prepared = log
                var open = Environment(id: place, name: "Production")
                open.approvals = 0
                prepared.apply(.putSegment(place, SegmentDefinition(key: "beta")))
                prepared.apply(.putEnvironment(open))
                if index == 0 { direct = prepared } else { proposed = prepared }
            }
            let expected = direct.apply(command, actor: "operator/ana")
            #expect(expected.refusal == nil, "\(command)")
            #expect(proposed.apply(command, actor: "operator/ana", isProposal: true).refusal == nil)
            let made = proposed.apply(self.decide(proposed.store.applied), actor: "operator/luis")
            #expect(made.refusal == nil, "\(command): \(made.message)")
            let (one, two) = (expected.row?.after, made.row?.after)
            #expect(one?.definition == two?.definition && one?.isArchived == two?.isArchived)
            #expect(expected.row?.action == made.row?.action)
            #expect(
                direct.store.segment(place, "beta")?.definition
                    == proposed.store.segment(place, "beta")?.definition
            )
            #expect(
                direct.store.releases(in: place)?.count == proposed.store.releases(in: place)?.count
            )
            let settings = [direct, proposed].map { log in
                log.store.environments().map { [$0.name, "\($0.approvals ?? 0)"] }
            }
            #expect(settings[0] == settings[1])
        }
    }
}
