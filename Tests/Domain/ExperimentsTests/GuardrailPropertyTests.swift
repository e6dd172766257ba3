import Experiments
import FlagStore
import Flags
import Raft
import SizeTestKit
import Testing

/// What holds for the verdicts on any data.
struct GuardrailPropertyTests {
    private struct Report {
        let unit: Int
        let minute: Int64
        let requests: UInt64
        var errors: UInt64
    }

    private static let texts = [
        "error_rate", "error_rate max=2%", "error_rate margin=1pp", "error_rate margin=50%",
    ]

    /// Reports of unequal units in three minutes; those with an even number have the feature.
    private func reports(_ random: inout SplitMix64) -> [Report] {
        let units = 4 << Int(random.next(in: 0...6))
        let rates = [random.next(in: 0...1) * random.next(in: 0...400), random.next(in: 0...30)]
        return (0..<3).flatMap { minute in
            (0..<units).filter { _ in random.next(in: 0...2) > 0 }.map { unit in
                let requests = random.next(in: 1...UInt64(2 + 100 / (unit + 1)))
                let errors = (0..<requests).count { _ in random.next(in: 0...999) < rates[unit % 2]
                }
                return Report(
                    unit: unit,
                    minute: Int64(minute),
                    requests: requests,
                    errors: UInt64(errors)
                )
            }
        }
    }

    private func step(_ seed: UInt64, _ reports: [Report]) throws -> ObservedPhase {
        var step = try ObservedPhase(guarding: Self.texts[Int(seed) % Self.texts.count])
        step.experiment.waivesProof = seed % 8 < 4
        for report in reports {
            step.now = Timestamp(milliseconds: report.minute * 60_000)
            step.serve(
                report.unit,
                arm: 1 - report.unit % 2,
                requests: report.requests,
                errors: report.errors,
                labels: [.company: "c\(report.unit / 2 % 5)", .region: "r\(report.unit / 2 % 2)"]
            )
        }
        step.wait(minutes: 5)
        return step
    }

    @Test(arguments: TestSize.sample(1...40 as ClosedRange<UInt64>))
    func fewerErrorsNeverMakeAVerdictWorse(seed: UInt64) throws {
        /// From a proof to a breach. The reasons for holding a step are equally bad.
        func rank(_ result: GuardrailResult) -> Int {
            let isOpen = [.unproven, .newUnits, .proofRequired].contains(result.reason)
            return result.status == .passed ? 0 : isOpen ? 1 : result.severity / 100 + 1
        }
        var random = SplitMix64(seed: seed)
        var reports = self.reports(&random)
        var ranks: [Int] = []
        for _ in 0..<10 {
            ranks.append(rank(try self.step(seed, reports).result.guardrails[0]))
            for index in reports.indices
            where reports[index].unit.isMultiple(of: 2) && random.next(in: 0...2) == 0 {
                reports[index].errors = random.next(in: 0...reports[index].errors) / 2
            }
        }
        #expect(ranks == ranks.sorted(by: >))
    }

    @Test(arguments: TestSize.sample(1...40 as ClosedRange<UInt64>))
    func aRestartChangesNothingAndTheInputsSuffice(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let step = try self.step(seed, self.reports(&random))
        var restarted = step
        restarted.data = PhaseData(step.experiment.plan)
        step.data.forEachUnit { restarted.data.add(Observations.Row(unit: $0, record: $1)) }
        #expect(
            restarted.data == step.data
                && restarted.command(isStepDue: true) == step.command(isStepDue: true)
        )

        let stored = try GuardrailResult(document: step.result.guardrails[0].document)
        let again = GuardrailResult(
            stored.guardrail,
            in: stored.slice,
            from: try #require(stored.inputs)
        )
        #expect(
            [.massFailure, .missingValues].contains(stored.reason) || again.status == stored.status
        )
    }
}
