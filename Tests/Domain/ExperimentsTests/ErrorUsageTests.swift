import Experiments
import FlagStore
import Flags
import Testing

/// Errors that the usage of a flag shows, and the groups of a step do not.
struct ErrorUsageTests {
    private static let guardrails = ["error_rate max=2%", "error_rate margin=2pp"]

    /// A step whose groups pass with `errors` each, and the errors and evaluations of its usage.
    private func step(
        _ text: String,
        errors: Int = 0,
        off: Double,
        _ variations: [String: (Double, Double)],
        lacking: (Double, Double) = (0, 0)
    ) throws -> ObservedPhase {
        var step = try ObservedPhase(guarding: text).with([errors, errors], of: 4_000)
        var usage = ErrorUsage()
        usage.control = ErrorCounts(errors: off, evaluations: 8_000)
        usage.variations = variations.mapValues { ErrorCounts(errors: $0.0, evaluations: $0.1) }
        usage.lacking[.plan] = ErrorCounts(errors: lacking.0, evaluations: lacking.1)
        step.signals.usage = usage
        return step
    }

    private func expectHold(of step: ObservedPhase, saying text: String) throws {
        var step = step
        let decision = try #require(step.command(isStepDue: true)?.decision)
        step.experiment.decisions.append(decision)
        #expect(decision.action == .warn && step.command(isStepDue: true) == nil)
        #expect(step.sentence.contains(text), "\(step.sentence)")
    }

    @Test(arguments: Self.guardrails) func oneFailingVariation(text: String) throws {
        func step(errors: Double) throws -> ObservedPhase {
            try self.step(
                text,
                errors: 40,
                off: 40,
                ["a": (4, 1_800), "b": (4, 1_800), "c": (errors, 400)]
            )
        }
        try self.expectHold(of: step(errors: 32), saying: "\"c\" alone")
        #expect(try step(errors: 14).status == .passed)
    }

    @Test(arguments: Self.guardrails) func aRareVariationThatAlwaysFails(text: String) throws {
        let step = try self.step(text, errors: 40, off: 40, ["a": (20, 3_980), "c": (20, 20)])
        try self.expectHold(of: step, saying: "\"c\" alone")
    }

    @Test(arguments: Self.guardrails) func errorsThatNameTheVariation(text: String) throws {
        let step = try self.step(text, off: 0, ["on": (800, 4_000)])
        try self.expectHold(of: step, saying: "800 errors in 4,000 evaluations")
    }

    @Test(arguments: Self.guardrails) func errorsWithoutAttributes(text: String) throws {
        let step = try self.step(text, off: 800, ["on": (0, 4_000)], lacking: (800, 0))
        try self.expectHold(of: step, saying: "an attribute that the audience needs")
    }

    @Test(arguments: Self.guardrails) func errorsOfOutsidersHoldNothing(text: String) throws {
        for step in [
            try self.step(text, off: 800, ["on": (0, 4_000)]),
            try self.step(text, off: 800, ["on": (0, 4_000)], lacking: (800, 4_000)),
            try self.step(text, errors: 20, off: 840, ["on": (0, 4_000)], lacking: (840, 0)),
        ] {
            #expect(step.command(isStepDue: true)?.decision?.cause == .passed)
        }
    }

    @Test(arguments: ["latency", "error_rate max=2%"]) func silenceMayBeACrash(text: String) throws
    {
        let sentence = try ObservedPhase(guarding: text).sentence
        #expect(sentence.contains("crash") && !sentence.contains("its name"))
    }
}
