import Advice
import BanderaReleases
import FlagStore
import Flags
import Testing

@Suite struct GuardedReleaseStateTests {
    private static let start = Command.startRelease(
        Log.production,
        Log.checkout,
        ReleasePlan(
            steps: [ReleaseStep(), ReleaseStep(rollout: .all), ReleaseStep()],
            guardrails: [Guardrail(metric: .errorRate)]
        )
    )

    private func started() -> Log {
        var log = Log.withCheckout()
        log.apply(Self.start)
        log.observe([.exposure(1)])
        return log
    }

    @Test func itNeedsTheSecondFormatLevel() { #expect(Self.start.format == FormatLevel.epochs) }

    @Test func onlyADecisionAdvancesItAndEachStepHasItsOwnData() {
        var log = self.started()
        let first = log.stored?.experiment.phase
        #expect(log.store.nextDue == nil)
        #expect(log.apply(log.steering(.passed)).releases.map(\.step) == [1])
        #expect(
            log.stored?.experiment.plan.variations.map(\.weight) == [0, WeightedVariation.total]
        )
        // Of a report that was under way, only the error counts as late.
        log.observe([.exposure(2), .exposure(3), .outcome(2)], phase: first)
        #expect(log.stored?.data.unitCount == 0 && log.stored?.data.lateEvents == 1)
        log.apply(log.steering(.passed))
        #expect(log.apply(log.steering(.passed)).releases.map(\.state) == [.completed])
        #expect(log.flag("checkout")?.phase == nil && log.stored?.experiment.isRunning == false)
    }

    @Test(arguments: Guardrail.Action.allCases)
    func aDecisionOfTwoLeadersAppliesOnce(action: Guardrail.Action) {
        var log = self.started()
        log.apply(
            .putEnvironment(Environment(id: Log.production, name: "Production", approvals: 1))
        )
        let command = log.steering(.breach, action)
        log.observe([.exposure(2)])
        let applied = log.apply(command)
        #expect(applied.alerts.map(\.isWarning) == [action == .warn])
        #expect(applied.releases.first?.state == [.rollback: .rolledBack, .pause: .paused][action])
        #expect((applied.changes.first?.isUrgent == true) == (action == .rollback))
        #expect(applied.rows.contains { $0.kind == .experiment })
        #expect(log.apply(command).refusal == .stale && log.stored?.experiment.decisions.count == 1)
    }

    @Test func capsThatDefeatAGuardrailAreReported() throws {
        var metric = FlagMetric.errorRate
        metric.cap = 0.01
        let plan = ReleasePlan(
            steps: [ReleaseStep(rollout: .all)],
            guardrails: [Guardrail(metric: metric, threshold: 0.02)]
        )
        let flag = try #require(Log.withCheckout().flag("checkout"))
        #expect(
            plan.guardrailWarnings(for: flag).map(\.english).joined().contains("can never pass")
        )
    }

    @Test(arguments: [false, true]) func theThirdFormatLevelAddsEligibleErrorsAndLaterWarnings(
        isThird: Bool
    ) {
        var log = isThird ? Log.withCheckout() : Log.withCheckoutAtSecondLevel()
        log.apply(Self.start)
        #expect(log.flag("checkout")?.phase?.events.contains("$eligible_error") == isThird)
        log.observe([.outcome(1, event: 2)])
        #expect(log.stored?.data.droppedEvents == (isThird ? 0 : 1))
        for _ in 0..<3 { log.apply(log.steering(.passed)) }
        log.apply(log.steering())
        #expect(log.apply(log.steering(.breach, .rollback)).refusal == .stale)
        #expect(log.apply(log.steering(.breach, .warn)).alerts.count == (isThird ? 1 : 0))
    }

    @Test func aLaterWarningDoesNotCountAReleaseTwice() {
        var limits = FlagStoreLimits()
        limits.endedExperimentsMax = 1
        var log = Log.withCheckout(limits: limits)
        log.apply(Self.start)
        for _ in 0..<3 { log.apply(log.steering(.passed)) }
        log.apply(log.steering())
        log.apply(log.steering(.breach, .warn))
        #expect(log.stored?.experiment.decisions.count == 4)
    }

    @Test func stepsThatDefeatAGuardrailAreReported() {
        func warnings(_ steps: [ReleaseStep], threshold: Double? = nil) -> String {
            let plan = ReleasePlan(
                steps: steps,
                guardrails: [Guardrail(metric: .errorRate, threshold: threshold)]
            )
            return Log.withCheckout().store.warnings(
                about: .startRelease(Log.production, Log.checkout, plan)
            ).map(\.english).joined()
        }
        let all = ReleaseStep(rollout: .all)
        var half = ReleaseStep(rollout: try? RolloutPercentage(percent: 50))
        #expect(warnings([all, ReleaseStep()]).contains("guardrail 1 is never checked"))
        #expect(warnings([all], threshold: 0.02).isEmpty)
        #expect(warnings([half, all]).contains("step 1 holds for less than a minute"))
        half.holdMilliseconds = 60_000
        #expect(warnings([half, all]).isEmpty)
        #expect(warnings([half, all], threshold: 0.02).isEmpty)
        var held = all
        held.holdMilliseconds = 60_000
        #expect(warnings([half, held]).hasPrefix("step 2 waits at 100 %"))
        #expect(
            warnings([half, held], threshold: 0.02).contains("cannot tell an outage from harm")
        )
    }

    @Test func usersWhoJoinUncheckedAreReported() throws {
        let flag = try #require(Log.withCheckout().flag("checkout"))
        let half = try RolloutPercentage(percent: 50)
        func warnings(_ rest: ReleaseStep..., threshold: Double? = nil) -> String {
            let first = ReleaseStep(
                rollout: half,
                audience: Audience(plans: ["PRO"]),
                holdMilliseconds: 60_000
            )
            let guardrail = Guardrail(metric: .errorRate, threshold: threshold)
            return ReleasePlan(steps: [first] + rest, guardrails: [guardrail])
                .guardrailWarnings(for: flag).map(\.english).joined()
        }
        let everybody = ReleaseStep(rollout: .all, audience: Audience())
        #expect(warnings(everybody).contains("never checks the users that step 2 adds"))
        #expect(warnings(everybody, threshold: 0.02).contains("give that step a hold time"))
        #expect(
            !warnings(ReleaseStep(audience: Audience(), holdMilliseconds: 60_000), everybody)
                .contains("adds")
        )
    }

    @Test func theEndOfGuardrailsIsReported() throws {
        var log = self.started()
        func warnings(_ command: Command) -> String {
            log.store.warnings(about: command).map(\.english).joined()
        }
        log.apply(log.steering(.passed))
        let flag = try #require(log.flag("checkout"))
        #expect(
            warnings(.controlRelease(Log.production, Log.checkout, .abort, step: 1)).contains(
                "stays at 100 % without them"
            )
        )
        log.apply(log.steering(.breach, .rollback))
        func restore(_ revision: Revision) -> Command {
            .restoreFlag(Log.production, Log.checkout, flag.definition, from: revision)
        }
        #expect(warnings(restore(flag.revision)).contains("restored without the guardrails"))
        #expect(warnings(restore(flag.createdRevision)).isEmpty)
        let resumed = log.apply(.controlRelease(Log.production, Log.checkout, .resume, step: 1))
        #expect(resumed.refusal == .notFound && resumed.message.contains("was rolled back"))
    }

    @Test func turningTheFlagOffAndOnReportsThePause() {
        var log = self.started()
        for (enabled, text) in [(false, "this pauses release"), (true, "stays paused")] {
            var patch = FlagPatch()
            patch.enabled = enabled
            let command = Command.updateFlag(Log.production, Log.checkout, patch)
            #expect(log.store.warnings(about: command).map(\.english).joined().contains(text))
            log.apply(command)
            #expect(log.store.warnings(about: command).isEmpty)
        }
    }

    @Test func resumingAfterABreachMeasuresAgain() {
        var log = self.started()
        for action in [ReleaseAction.pause, .resume] {
            log.apply(.controlRelease(Log.production, Log.checkout, action, step: 0))
        }
        #expect(log.stored?.data.unitCount == 1)
        log.apply(log.steering(.breach, .pause))
        #expect(log.apply(log.steering(.passed)).refusal == .illegalTransition)
        log.apply(.controlRelease(Log.production, Log.checkout, .resume, step: 0))
        #expect(
            log.stored?.data.unitCount == 0 && log.flag("checkout")?.phase?.id == log.store.applied
        )
    }
}
