import Experiments
import FlagStore
import Flags
import Markup
import SizeTestKit
import Testing

/// Comparisons in a step at 100 %.
struct EarlierControlTests {
    /// A step at 100 % after one of 30 seconds that passed; each has 4,000 units per arm.
    private func lastStep(
        _ text: String,
        before: (hits: Int, value: Int64),
        now: (hits: Int, value: Int64),
        seconds: Int64 = 30
    ) throws -> ObservedPhase {
        var first = try ObservedPhase(guarding: text)
        for arm in 0...1 { first.add(arm: arm, before.hits, of: 4_000, value: before.value) }
        first.now = Timestamp(milliseconds: 30_000)
        var step = try ObservedPhase(guarding: text, percent: 100)
        step.experiment.decisions = [try #require(first.command(isStepDue: true)?.decision)]
        try #require(step.experiment.decisions[0].cause == .passed)
        (step.experiment.phase, step.experiment.phaseStartedAt) = (Revision(2), first.now)
        step.now = first.now.advanced(by: seconds * 1_000)
        step.add(arm: 1, now.hits, of: 4_000, value: now.value)
        return step
    }

    @Test(.fullSize) func clearHarmHoldsTheStepAndWarnsOnce() throws {
        for var step in [
            try self.lastStep("latency margin=10%", before: (4_000, 105), now: (4_000, 521)),
            try self.lastStep("error_rate margin=1pp", before: (20, 1), now: (600, 1)),
            try self.lastStep(
                "conversion margin=5pp",
                before: (1_200, 1),
                now: (200, 1),
                seconds: 600
            ),
        ] {
            let decision = try #require(step.command()?.decision)
            step.experiment.decisions.append(decision)
            #expect(decision.action == .warn && step.command(isStepDue: true) == nil)
            #expect(step.sentence.contains("control group in an earlier step"), "\(step.sentence)")
        }
    }

    @Test(.fullSize) func lateReportsAndTheLengthOfAStepAreNoHarm() throws {
        for step in [
            try self.lastStep("latency margin=10%", before: (4_000, 105), now: (4_000, 112)),
            try self.lastStep(
                "error_rate margin=2pp",
                before: (120, 1),
                now: (360, 1),
                seconds: 600
            ),
            try self.lastStep(
                "conversion margin=5pp",
                before: (1_200, 1),
                now: (0, 1),
                seconds: 15
            ),
            try self.lastStep(
                "share(crash) lower margin=2pp",
                before: (80, 1),
                now: (1_300, 1),
                seconds: 600
            ),
        ] {
            #expect(step.command(isStepDue: true)?.decision?.cause == .passed, "\(step.sentence)")
        }
    }

    @Test func theLastDecisionSaysThatTheReleaseCompleted() throws {
        var step = try self.lastStep("latency", before: (4_000, 105), now: (4_000, 105))
        step.experiment.decisions.append(try #require(step.command(isStepDue: true)?.decision))
        step.experiment.stoppedAt = step.now
        let texts = step.experiment.decisions.map {
            ExperimentWording(.english).sentence($0, of: step.experiment)
        }
        #expect(
            texts[0].hasPrefix("The release advanced")
                && texts[1].hasPrefix("The release completed")
        )
    }
}
