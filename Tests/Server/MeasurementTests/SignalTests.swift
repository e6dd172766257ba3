import Experiments
import FlagStore
import Flags
import Testing

/// The Prometheus results that a node keeps for guardrails.
struct SignalTests {
    private var experiment = Experiment(
        id: Revision(5),
        environment: "acme/production",
        flag: "checkout",
        plan: ExperimentPlan(
            variations: WeightedVariation.equal(["off", "on"]),
            guardrails: [Guardrail(query: "up", threshold: 1)]
        ),
        phase: Revision(7),
        phaseStartedAt: Timestamp(milliseconds: 0),
        startedAt: Timestamp(milliseconds: 0),
        startedBy: "ana",
        revision: Revision(7)
    )

    @Test mutating func aStepPassesOnlyOnACurrentResultOfItsOwnPhase() {
        self.experiment.releaseSteps = 2
        var history = SignalHistory(phase: self.experiment.phase)
        func cause(at second: Int) -> SteeringDecision.Cause? {
            self.steering(history.signals(at: .seconds(second))).command(isStepDue: true)?.decision?
                .cause
        }
        history.record(.value(0), of: "up", phase: Revision(5), askedAt: .zero)
        #expect(cause(at: 1) == nil)
        history.record(.value(0), of: "up", phase: Revision(7), askedAt: .zero)
        #expect(cause(at: 14) == .passed && cause(at: 15) == nil)
    }

    @Test mutating func aBreachDoesNotWaitForASlowCheckpoint() {
        self.experiment.plan.goal = FlagMetric(event: "value", aggregation: .sum, quantile: 0.9)
        #expect(self.steering(Signals()).readsAllUnits)
        #expect(!self.steering(Signals(readings: ["up": .value(2)])).readsAllUnits)
    }

    @Test(arguments: [
        (["1", "3e2", "NaN"], Signals.Reading.value(300)),
        ([], .problem("no series matches")),
        (["NaN"], .problem("the result is NaN")),
        (["NaN", "9", "+Inf"], .value(.infinity)),
        (["7", "x"], .partial(7)),
    ])
    func theLargestSeriesCounts(_ values: [String], _ expected: Signals.Reading) {
        let series = values.map { #"{"value": [1, "\#($0)"]}"# }.joined(separator: ",")
        let body = #"{"data": {"resultType": "vector", "result": [\#(series)]}}"#
        #expect(Signals.Reading(status: 200, body: Array(body.utf8)) == expected)
    }

    @Test(arguments: [("warnings", Signals.Reading.partial(0)), ("infos", .value(0))])
    func warningsMakeAnAnswerPartial(_ member: String, _ expected: Signals.Reading) {
        let body = #"{"data": {"resultType": "scalar", "result": [1, "0"]}, "\#(member)": ["a"]}"#
        #expect(Signals.Reading(status: 200, body: Array(body.utf8)) == expected)
    }

    @Test func onlyALastingFailureIsReported() {
        var history = SignalHistory(phase: self.experiment.phase)
        let down = Signals.Reading.problem("down")
        let readings = [down, down, .value(0), down, .partial(0), down, down, .value(0)]
        let failing = readings.enumerated().filter { index, reading in
            let time = SignalHistory.interval * index
            history.record(reading, of: "up", phase: Revision(7), askedAt: time)
            return history.signals(at: time).failingQueries == ["up"]
        }
        #expect(failing.map(\.offset) == [6])
    }

    @Test func anErrorOfTheServerIsNotShownToTenants() {
        let body = Array(#"{"errorType": "internal", "error": "store-7 is down"}"#.utf8)
        #expect(
            Signals.Reading(status: 500, body: body)
                == .problem("Prometheus answered with HTTP status 500")
        )
    }

    @Test func anySentenceBecomesAValidReason() throws {
        let sentence = String(repeating: "ñ\u{1B}🚩", count: 400)
        try Command.checkReason(sentence.line(bytesMax: FlagsLimits.reasonBytesMax))
        #expect("año".line(bytesMax: 4) == "año" && "años".line(bytesMax: 4) == "a…")
    }

    private func steering(_ signals: Signals) -> Steering {
        let nextDay = Timestamp(milliseconds: 90_000_000)
        return Steering(
            self.experiment,
            PhaseData(self.experiment.plan),
            signals: signals,
            now: nextDay
        )
    }
}
