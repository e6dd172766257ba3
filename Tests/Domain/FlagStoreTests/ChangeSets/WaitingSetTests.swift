import BanderaReleases
import FlagStore
import Flags
import Testing

/// Change sets that are proposed or scheduled.
@Suite struct WaitingSetTests {
    private let openBoth = ["a", "b"].map { Log.update($0) { $0.rollout = .all } }

    @Test func aProposedSetIsAppliedOnceByItsApproval() {
        var log = Log.withTwoFlags(approvals: 1)
        #expect(log.submit(self.openBoth).refusal == .illegalTransition)
        #expect(log.submit(self.openBoth, inDays: 2).refusal == .illegalTransition)
        let id = log.submit(self.openBoth, isProposal: true).answer
        #expect(log.submit(self.openBoth, isProposal: true).answer == id)
        #expect(log.approve(id, actor: "operator/ana").refusal == .permissionDenied)
        let made = log.approve(id)
        #expect(made.changes.count == 2 && made.rows.map(\.kindName) == ["proposal", "change_set"])
        #expect(
            made.row?.actor == "operator/ana"
                && made.row?.reason == "proposal \(id), approved by operator/luis"
        )
        #expect(log.approve(id, actor: "operator/eva").refusal == .illegalTransition)
    }

    @Test func aReviewerNeedsTheRightInEveryEnvironment() {
        var log = Log.withTwoFlags(approvals: 1)
        let staging = EnvironmentID(organization: "acme", environment: "staging")
        log.apply(.putEnvironment(Environment(id: staging, name: "Staging")))
        let creation = Command.createFlag(staging, FlagDefinition(key: FlagKey("c")))
        let id = log.submit(self.openBoth + [creation], isProposal: true).answer
        #expect(log.store.proposals(in: staging)?.map(\.id) == [id])
        let limited = Authority(
            role: .releaseManager,
            organization: "acme",
            environment: "production"
        )
        #expect(log.approve(id, as: limited).refusal == .permissionDenied)
        let rejection = TenancyCommand(kind: .decideProposal(Log.production, id, isApproved: false))
        #expect(
            log.apply(.tenancy(rejection), actor: "operator/luis", as: limited).refusal
                == .permissionDenied
        )
    }

    @Test(arguments: [true, false])
    func onlyAConflictOutdatesAProposal(isSet: Bool) {
        var log = Log.withTwoFlags()
        func propose(_ key: String) -> Revision {
            let command = Log.update(key) { $0.rollout = .all }
            return
                (isSet
                ? log.submit([command], isProposal: true) : log.apply(command, isProposal: true))
                .answer
        }
        let (kept, outdated) = (propose("a"), propose("b"))
        log.update("a") { $0.tags = ["new"] }
        #expect(propose("a") == kept)
        log.apply(.emergencyRollback(Log.production, FlagKey("b")))
        #expect(log.approve(outdated).refusal == .stale)
        #expect(log.approve(kept).refusal == nil)
        #expect(log.flag("a")?.rollout == .all && log.flag("a")?.labels.tags == ["new"])
    }

    @Test func aScheduledSetRunsOnceAtItsTime() {
        var log = Log.withTwoFlags()
        #expect(log.submit(self.openBoth, inDays: -1).refusal == .invalid)
        #expect(log.submit(self.openBoth, inDays: 1_000).refusal == .invalid)
        let id = log.submit(self.openBoth, inDays: 2).answer
        let run = Command.tenancy(TenancyCommand(kind: .runChangeSet("acme", id)))
        #expect(log.apply(run).refusal == .stale && log.pass(days: 1).isEmpty)
        log.update("a") { $0.tags = ["new"] }
        log.store = FlagStore(restoring: log.store.contents())
        #expect(log.pass(days: 1).flatMap(\.changes).count == 2)
        #expect(log.flag("a")?.updatedBy == "operator/ana" && log.set(id)?.state == .applied)
        #expect(log.apply(run).refusal == .stale && log.store.nextDue == nil)
    }

    @Test func aRestoreStopsTheSetsWhoseTimeHasPassed() {
        var log = Log.withTwoFlags()
        let missed = log.submit([self.openBoth[0]], inDays: 1).answer
        let coming = log.submit([self.openBoth[1]], inDays: 3).answer
        log.time += 2 * Log.day
        let stamp = CommandStamp(
            revision: Revision(log.store.applied.rawValue + 1),
            time: Timestamp(milliseconds: log.time),
            actor: "operator/ana",
            authority: .platform
        )
        _ = log.store.resume(
            asCluster: 7,
            stopsOldNodes: false,
            subject: "restore",
            details: .document([:]),
            stamp: stamp
        )
        #expect(log.pass(days: 1).flatMap(\.alerts).map(\.changeSet) == [missed])
        #expect(log.flag("a")?.rollout != .all && log.set(coming)?.state == .applied)
    }

    @Test func scheduledSetsBuildOnEachOther() {
        var log = Log.withTwoFlags()
        log.submit(self.openBoth, inDays: 1)
        log.submit([Log.update("a") { $0.rollout = RolloutPercentage.none }], inDays: 2)
        log.pass(days: 1)
        #expect(log.flag("a")?.rollout == .all)
        #expect(log.pass(days: 1).flatMap(\.alerts).isEmpty)
        #expect(log.flag("a")?.rollout == RolloutPercentage.none)
    }

    @Test(arguments: [true, false])
    func aConflictStopsAScheduleAtOnce(isRollback: Bool) throws {
        var log = Log.withTwoFlags()
        let id = log.submit([self.openBoth[0], Log.update("b") { $0.name = "B" }], inDays: 5).answer
        log.apply(
            isRollback
                ? .emergencyRollback(Log.production, FlagKey("b"))
                : Log.update("b") { $0.name = "Other" },
            actor: "operator/eva"
        )
        let alert = try #require(log.pass(days: 0).flatMap(\.alerts).first)
        #expect(alert.changeSet == id && log.set(id)?.state == .failed)
        #expect(
            alert.message.contains(
                isRollback ? "eva rolled back flag b" : "eva changed name of flag b"
            )
        )
        #expect(log.pass(days: 5).isEmpty && log.flag("a")?.rollout != .all)
    }

    @Test(arguments: [Role.viewer, .developer])
    func anAuthorWhoLostTheRightChangesNothing(role: Role) {
        var log = Log.withTwoFlags()
        log.apply(.putMember(TeamMember(organization: "acme", name: "eva", role: .releaseManager)))
        log.submit(self.openBoth, inDays: 1, actor: "member/acme/eva")
        log.apply(.putMember(TeamMember(organization: "acme", name: "eva", role: role)))
        #expect(log.pass(days: 1).flatMap(\.alerts).count == 1 && log.flag("a")?.rollout != .all)
    }

    @Test(arguments: [true, false])
    func aProposalWithATimeRunsThenIfItIsApproved(isApproved: Bool) {
        var log = Log.withTwoFlags(approvals: 1)
        let id = log.submit(self.openBoth, inDays: 1, isProposal: true).answer
        if isApproved {
            #expect(log.approve(id).changes.isEmpty && log.set(id)?.state == .scheduled)
        }
        log.pass(days: 1)
        #expect(log.set(id)?.state == (isApproved ? .applied : .failed))
        #expect(log.store.proposals(in: Log.production, includeFinished: false) == [])
    }

    @Test(arguments: [true, false])
    func anApprovedActivationRunsOnlyAfterTheScheduleThatReviewersSaw(isCancelled: Bool) {
        var log = Log.withTwoFlags(approvals: 1)
        log.create("draft") { ($0.status, $0.rollout) = (.draft, .all) }
        let first = log.submit(
            [Log.update("draft") { $0.rollout = RolloutPercentage.none }],
            inDays: 2
        ).answer
        log.pass(days: 1)
        let activation = Log.update("draft") { $0.status = .active }
        let id = log.submit([activation], inDays: 2, isProposal: true).answer
        #expect(log.approve(id).refusal == nil)
        if isCancelled {
            let kind = TenancyCommand.Kind.cancelChangeSet(Log.production.organization, first)
            log.apply(.tenancy(TenancyCommand(kind: kind)))
        }
        log.pass(days: 1)
        log.pass(days: 1)
        #expect(log.set(id)?.state == (isCancelled ? .failed : .applied))
        #expect(log.flag("draft")?.status == (isCancelled ? .draft : .active))
    }

    /// Drafts and the segments that only they use can be changed without an approval.
    @Test(arguments: ["rollout", "segment", "scheduled"])
    func anApprovedActivationServesOnlyWhatWasReviewed(way: String) {
        var log = Log.withTwoFlags(approvals: 1)
        let inner = Clause(attribute: "", .segment, [.string("inner")])
        let outer = Clause(attribute: "", .segment, [.string("outer")])
        log.apply(.putSegment(Log.production, SegmentDefinition(key: "inner")))
        log.apply(.putSegment(Log.production, SegmentDefinition(key: "outer", rules: [[inner]])))
        log.create("draft") {
            $0.status = .draft
            $0.targeting.rules = [Rule(id: "r", clauses: [outer], serve: .variation("on"))]
        }
        let activation = Log.update("draft") { $0.status = .active }
        let single = log.apply(activation, isProposal: true).answer
        let id = log.submit([activation], inDays: 3, isProposal: true).answer
        #expect(log.approve(id).refusal == nil)
        let widening = Log.update("draft") { $0.rollout = .all }
        switch way {
        case "rollout": log.apply(widening)
        case "segment":
            log.apply(
                .putSegment(Log.production, SegmentDefinition(key: "inner", included: ["eva"]))
            )
        default: log.submit([widening], inDays: 1)
        }
        log.pass(days: 1)
        log.pass(days: 2)
        #expect(log.set(id)?.state == .failed && log.approve(single).refusal == .stale)
        #expect(log.flag("draft")?.status == .draft)
    }

    @Test func onlyTheLastApprovalReservesRevisions() {
        var log = Log.withTwoFlags(approvals: 2)
        let id = log.submit(self.openBoth, isProposal: true).answer
        let approval = Command.tenancy(
            TenancyCommand(kind: .decideProposal(Log.production, id, isApproved: true))
        )
        #expect(log.store.revisionsToReserve(for: approval, by: "operator/luis") == 0)
        log.approve(id)
        #expect(
            ["ana", "luis", "eva"].map {
                log.store.revisionsToReserve(for: approval, by: "operator/" + $0)
            } == [
                0, 0, 1,
            ]
        )
    }

    @Test func anEnvironmentDoesNotTakeTheChangesOfOthersWithIt() {
        var log = Log.withTwoFlags()
        log.submit([.putPlan(Plan(organization: "acme", id: "P", name: "P"))], inDays: 1)
        let removal = Command.tenancy(TenancyCommand(kind: .removeEnvironment(Log.production)))
        #expect(log.apply(removal).refusal == .illegalTransition)
    }

    @Test func itsAuthorAndReleaseManagersCancelASet() {
        var log = Log.withTwoFlags()
        let id = log.submit(self.openBoth, inDays: 1).answer
        let cancel = Command.tenancy(TenancyCommand(kind: .cancelChangeSet("acme", id)))
        let stranger = Authority(role: .organizationAdmin, organization: "other")
        #expect(log.apply(cancel, actor: "operator/eva", as: stranger).refusal == .notFound)
        let developer = Authority(role: .developer, organization: "acme")
        #expect(
            log.apply(cancel, actor: "operator/eva", as: developer).refusal == .permissionDenied
        )
        #expect(log.apply(cancel, as: developer).refusal == nil)
        #expect(log.pass(days: 1).isEmpty && log.set(id)?.state == .cancelled)
    }

    @Test func aCommentNeedsNoApproval() {
        var log = Log.withTwoFlags(approvals: 1)
        let id = log.submit(self.openBoth, isProposal: true).answer
        func comment(_ text: String) -> Refusal.Code? {
            log.apply(.tenancy(TenancyCommand(kind: .commentOnProposal(Log.production, id, text))))
                .refusal
        }
        #expect(comment(" ") == .invalid)
        #expect(comment("Why both?") == nil)
        #expect(
            log.store.proposals(in: Log.production)?.first?.comments.map(\.body) == ["Why both?"]
        )
    }
}
