import Experiments
import FlagStore
import Flags
import Markup
import SizeTestKit
import Testing

/// Events that no group of a step counts: those without an exposure, and late ones.
struct UncountedEventsTests {
    private let wording = ExperimentWording(.english)

    /// A step with 4,000 units and `errors` in each arm, and further units that have only the event.
    private func step(
        _ text: String,
        errors: Int = 0,
        unexposed: Int,
        areEligible: Bool = false
    ) throws -> ObservedPhase {
        var step = try ObservedPhase(guarding: text).with([errors, errors], of: 4_000)
        var record = UnitRecord(totals: [EventTotal(), EventTotal(count: 1)])
        if areEligible { record.add(EventTotal(count: 1), to: 2) }
        for _ in 0..<unexposed {
            step.data.add(Observations.Row(unit: UInt64(step.data.unitCount), record: record))
        }
        return step
    }

    /// Expects one warning at a due step, and returns the account of the step.
    private func obstacles(of step: ObservedPhase) throws -> String {
        var step = step
        #expect(step.command(isStepDue: true) == nil, "reports may be under way")
        step.now = Timestamp(milliseconds: 60_000)
        let decision = try #require(step.command(isStepDue: true)?.decision)
        step.experiment.decisions.append(decision)
        #expect(decision.action == .warn && step.command(isStepDue: true) == nil)
        step.experiment.result = step.result
        return self.wording.obstacles(step.experiment).joined()
    }

    @Test(
        arguments: TestSize.sample(["error_rate max=2%", "error_rate margin=1pp", "error_rate"]),
        TestSize.sample([false, true])
    )
    func errorsUnderAnotherKeyHoldAStep(text: String, measuresEverybody: Bool) throws {
        var step = try self.step(text, unexposed: 2_000, areEligible: !measuresEverybody)
        step.signals.measuresEverybody = measuresEverybody
        #expect(try self.obstacles(of: step).contains("2,000 units without an exposure"))
        step.experiment.result = step.result
        let checks = self.wording.trustChecks(step.experiment, now: step.now)
        #expect(checks.first { $0.question.contains("accepted") }?.answer == .no)
    }

    @Test(arguments: TestSize.sample([0, 20])) func usersOutsideTheAudienceSayNothing(
        errors: Int
    ) throws {
        var step = try self.step("error_rate max=2%", errors: errors, unexposed: 9_000)
        #expect(step.status == .passed && step.result.guardrails[0].problem.isEmpty)
        step.signals.measuresEverybody = true
        #expect(step.status == .undecided)
    }

    @Test func aMinorityOfErrorsUnderAnotherKeyWarnsOnceDelayCannotExplainIt() throws {
        var step = try self.step(
            "error_rate margin=2pp",
            errors: 140,
            unexposed: 120,
            areEligible: true
        )
        step.now = Timestamp(milliseconds: 60_000)
        #expect(step.status == .undecided && step.command(isStepDue: true) == nil)
        step.now = Timestamp(milliseconds: 120_000)
        #expect(step.command(isStepDue: true)?.decision?.isBlind == true)
        #expect(step.sentence.contains("120 units without an exposure"))
    }

    @Test(
        arguments: TestSize.sample([
            ("error_rate max=2%", 0, 15), ("conversion margin=5pp", 400, 20_000),
        ])
    )
    func fewErrorsAndOtherOutcomesHoldNothing(text: String, errors: Int, unexposed: Int) throws {
        var step = try self.step(text, errors: errors, unexposed: unexposed)
        step.signals.measuresEverybody = true
        #expect(step.status == .passed && step.result.guardrails[0].problem.isEmpty)
    }

    @Test func lateEventsThatHoldAStepRaiseAWarning() throws {
        var step = try self.step("error_rate max=2%", unexposed: 0)
        step.data.lateEvents = 900
        let text = try self.obstacles(of: step)
        #expect(text.contains("The late events") && text.contains("900 events arrived after"))
    }

    @Test(arguments: [true, false])
    func aStartNamesWhatItCannotSee(endsWithAll: Bool) throws {
        let guardrails = [try Guardrail(text: "error_rate max=2%")]
        let advice = self.wording.advice(on: guardrails, lastRollout: endsWithAll ? .all : nil)
            .joined()
        #expect(advice.contains("longest timeout") && advice.contains("100 %") == endsWithAll)
    }
}
