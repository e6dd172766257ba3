import Experiments
import FlagStore
import Flags
import Markup
import Testing

/// How long a step waits if nothing points to harm.
struct StepEndTests {
    /// A step whose users come evenly in its first ten minutes.
    private func step(
        _ text: String = "error_rate",
        users: Int = 300,
        percent: UInt32 = 10,
        waivesProof: Bool = true
    ) throws -> ObservedPhase {
        var step = try ObservedPhase(guarding: text, percent: percent)
        step.experiment.waivesProof = waivesProof
        step.signals.waitEnd = Timestamp(milliseconds: 20 * 60_000)
        for user in 0..<users {
            step.now = Timestamp(milliseconds: Int64(599_000 * (user + 1) / users))
            step.serve(user, arm: user % 100 < percent ? 1 : 0, requests: 20)
        }
        return step
    }

    @Test func itWaitsWhileNewUsersComeAndThenSaysWhatIsOpen() throws {
        var step = try self.step()
        #expect(step.command(isStepDue: true) == nil)
        #expect(
            step.sentence.contains("at most until 1970-01-01T00:20:00")
                && step.sentence.contains("skip the step")
        )
        step.wait(minutes: 4)
        #expect(
            step.command(isStepDue: true)?.decision?.evidence.first?.reason == .silence,
            "without reports, nobody knows whether new users come"
        )
        step.serve(0, arm: 1)
        #expect(step.command() == nil && step.command(isStepDue: true)?.decision?.cause == .passed)
        #expect(step.sentence.contains("Not ruled out: anything but gross harm"))
    }

    @Test func aSteadyStreamEndsAtTheDeadline() throws {
        var step = try self.step(percent: 50)
        step.signals.waitEnd = step.now
        #expect(
            step.command(isStepDue: true)?.decision?.cause == .passed
                && step.sentence.contains("Not ruled out: a difference of +")
        )
    }

    @Test func proofEndsTheWaitAtOnce() throws {
        let step = try self.step("error_rate max=2%", percent: 50)
        #expect(step.status == .passed && step.command(isStepDue: true)?.decision?.cause == .passed)
    }

    @Test func aPlanCanRequireProof() throws {
        var step = try self.step(waivesProof: false)
        #expect(step.sentence.contains("At this rate, harm is ruled out at about"))
        step.wait(minutes: 49)
        #expect(
            step.command(isStepDue: true) == nil && step.sentence.contains("may never be ruled out")
        )
        step.wait(minutes: 2)
        let decision = try step.requireDecision(isStepDue: true)
        #expect(decision.isBlind == true && step.command(isStepDue: true) == nil)
    }

    @Test(arguments: [("error_rate", 0), ("latency", 300), ("share(crash) lower", 300)])
    func noStepEndsWithoutData(text: String, users: Int) throws {
        var step = try self.step(text, users: users)
        step.wait(minutes: 60)
        let decision = try step.requireDecision(isStepDue: true)
        #expect(decision.evidence.first?.reason == .noData && step.command(isStepDue: true) == nil)
    }

    @Test func anExcessWithoutProofHoldsTheStep() throws {
        var step = try self.step("error_rate max=2%")
        step.serve(0, arm: 1, requests: 19, errors: 19)
        step.wait(minutes: 60)
        #expect(step.command() == nil)
        let decision = try step.requireDecision(isStepDue: true)
        #expect(
            decision.evidence.first?.reason == .overLimit && step.command(isStepDue: true) == nil
        )
    }

    @Test func aCompletedReleaseReportsItsLastComparison() throws {
        var step = try self.step("error_rate max=2%", percent: 50)
        let passed = try step.requireDecision(isStepDue: true)
        var last = try ObservedPhase(guarding: "error_rate max=2%", percent: 100)
        (last.experiment.decisions, last.experiment.stoppedAt) = ([passed], step.now)
        #expect(last.result.guardrails == passed.evidence)
    }

    @Test func theStartKnowsWhatItCanDetect() {
        let budget = AlarmBudget(guardrails: 1, comparisons: 4)
        let shares = [40, 400, 4_000].compactMap { budget.detectableShare(units: $0, share: 0.5) }
        #expect(shares.count == 3 && shares == shares.sorted(by: >) && shares[1] < 0.1)
        #expect(budget.detectableShare(units: 40, share: 0.05) == nil)
    }
}
