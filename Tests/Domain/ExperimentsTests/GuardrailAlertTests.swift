import Experiments
import FlagStore
import Flags
import Testing

/// Warnings about guardrails that cannot reach a verdict.
struct GuardrailAlertTests {
    /// Expects a warning, and no second one after it.
    private func warning(of step: ObservedPhase) throws -> SteeringDecision {
        var step = step
        let decision = try #require(step.command()?.decision)
        step.experiment.decisions.append(decision)
        #expect(decision.action == .warn && step.command() == nil)
        return decision
    }

    @Test(
        arguments: [
            "error_rate", "error_rate margin=0.5pp", "error_rate max=2%", "count(crash) lower",
        ],
        [8, 16, 49]
    )
    func totalFailureOfAFewUnits(text: String, units: Int) throws {
        var step = try ObservedPhase(guarding: text)
        step.add(arm: 0, 0, of: units, times: 100)
        step.add(arm: 1, units, of: units, times: 100)
        #expect(step.command()?.decision?.action == .rollback)
    }

    @Test(arguments: ["latency", "latency max=300ms"])
    func aFewUnitsThatAllTimeOut(text: String) throws {
        var step = try ObservedPhase(guarding: text)
        for arm in 0...1 { step.add(arm: arm, 12, of: 12, value: arm == 0 ? 100 : 30_000) }
        #expect(step.command()?.decision?.action == .rollback)
    }

    @Test(arguments: [[0, 2], [16, 16], [5, 8]])
    func chanceAndGeneralOutagesAreNoTotalFailure(errors: [Int]) throws {
        #expect(try ObservedPhase(guarding: "error_rate").with(errors, of: 16).command() == nil)
    }

    @Test func totalFailureHoldsAStepWithoutAControlGroup() throws {
        var step = try ObservedPhase(guarding: "error_rate", percent: 100)
        step.add(arm: 1, 2_000, of: 2_000)
        step.experiment.decisions = [try self.warning(of: step)]
        #expect(step.command(isStepDue: true) == nil)
    }

    @Test func aStepWithoutAControlGroup() throws {
        var step = try ObservedPhase(guarding: "latency", percent: 100)
        #expect(step.command() == nil && step.command(isStepDue: true)?.decision?.isBlind == true)
        step.now = Timestamp(milliseconds: 5_000)
        #expect(try self.warning(of: step).isBlind)
        let earlier = try ObservedPhase(guarding: "latency").with([1_000, 1_000], of: 1_000)
        step.experiment.decisions = [try #require(earlier.command(isStepDue: true)?.decision)]
        step.experiment.phase = Revision(2)
        #expect(step.command(isStepDue: true)?.decision?.cause == .passed)
        #expect(step.command() == nil)
    }

    @Test func aStepWithoutTheFeatureRaisesNoAlert() throws {
        var step = try ObservedPhase(guarding: "latency", percent: 0)
        step.now = Timestamp(milliseconds: 3_600_000)
        #expect(step.command() == nil)
    }

    @Test(arguments: ["latency", "conversion", "share(crash) max=1%"], [0, 100])
    func aMetricWithoutData(text: String, units: Int) throws {
        var step = try ObservedPhase(guarding: text).with([0, 0], of: units)
        step.now = Timestamp(milliseconds: 14 * 60_000)
        #expect(step.command() == nil)
        step.now = Timestamp(milliseconds: 15 * 60_000)
        #expect(try self.warning(of: step).isBlind)
        let scheduled = Steering(step.experiment, step.data, flagStart: step.now, now: step.now)
        #expect(scheduled.command() == nil)
    }

    @Test func anOrganizationWithoutRoomForUnits() throws {
        var step = try ObservedPhase(guarding: "latency").with([0, 0], of: 100)
        step.data.droppedEvents = 1
        #expect(step.command() == nil)
        step.signals.lacksRoomForUnits = true
        #expect(try self.warning(of: step).isBlind)
    }

    @Test func aFailingQuery() throws {
        var step = try ObservedPhase(guarding: "promql(up) max=1")
        step.signals.readings["up"] = .partial(0)
        #expect(step.command(isStepDue: true) == nil)
        step.signals.failingQueries = ["up"]
        #expect(try self.warning(of: step).isBlind)
    }

    @Test func olderNodesGetOnlyFieldsThatTheyKnow() throws {
        let step = try ObservedPhase(guarding: "error_rate").with([0, 90], of: 300)
        let command = try #require(step.command())
        func format(_ command: SteeringCommand) -> UInt32 {
            Command.tenancy(TenancyCommand(kind: .steer(command))).format
        }
        let known = command.known(at: FormatLevel.epochs)
        #expect(format(command) == FormatLevel.fourth && format(known) == FormatLevel.epochs)
        #expect(format(command.known(at: FormatLevel.events)) == FormatLevel.events)
        #expect(known.decision?.document.json.contains("tolerance") == false)
    }
}
