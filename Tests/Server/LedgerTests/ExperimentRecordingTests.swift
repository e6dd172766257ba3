import FlagStore
import Flags
import Ledger
import SizeTestKit
import Testing

@Suite struct ExperimentRecordingTests {
    @Test(
        "Among all other commands, experiments stay in step with their flags and load as they were",
        arguments: TestSize.sample(1...4 as ClosedRange<UInt64>)
    )
    func roundTrip(seed: UInt64) throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var wanderer = Wanderer(seed: seed, removing: .everything)
        for raise in Command.formatRaises { wanderer.log.apply(raise) }
        var units = 0
        for _ in 0..<8 {
            for _ in 0..<40 {
                wanderer.step()
                wanderer.log.apply(wanderer.experimentCommand())
            }
            try wanderer.log.record(in: ledger)
            let contents = wanderer.log.store.contents()
            #expect(try ledger.load() == contents)
            #expect(
                FlagStore(restoring: contents).openExperiments.count
                    == wanderer.log.store.openExperiments.count
            )
            #expect(
                FlagStore(restoring: contents).memoryBytes(of: "acme")
                    == wanderer.log.store.memoryBytes(of: "acme")
            )
            let running = contents.experiments.map(\.experiment).filter(\.isRunning)
            #expect(Set(running.map(\.phase)) == Set(contents.flags.compactMap(\.flag.phase?.id)))
            units += contents.experiments.reduce(0) { $0 + $1.data.unitCount }
        }
        #expect(units > 0)
    }
}

extension Wanderer {
    fileprivate mutating func experimentCommand() -> Command {
        let (environment, key) = (
            Self.environments[self.pick(3)], FlagKey(["a", "b", "c"][self.pick(3)])
        )
        var percentile = FlagMetric.latency
        percentile.quantile = 0.95
        let guardrails = [
            Guardrail(metric: .errorRate, margin: 0.01), Guardrail(metric: percentile, margin: 1),
        ]
        let experiments = self.log.store.experiments(in: environment).map(\.experiment)
        guard let experiment = experiments.first(where: { $0.flag == key && $0.result == nil })
        else {
            if self.pick(2) == 0 {
                return .startRelease(
                    environment,
                    key,
                    ReleasePlan(
                        steps: [ReleaseStep(), ReleaseStep(rollout: .all)],
                        guardrails: guardrails
                    )
                )
            }
            return .tenancy(
                TenancyCommand(
                    kind: .startExperiment(
                        environment,
                        key,
                        ExperimentPlan(
                            goal: self.pick(2) == 0 ? .latency : .feedback,
                            guardrails: guardrails
                        )
                    )
                )
            )
        }
        switch self.pick(8) {
        case 0: return .tenancy(TenancyCommand(kind: .stopExperiment(environment, key, winner: "")))
        case 1, 2: return .tenancy(TenancyCommand(kind: .steer(self.steering(experiment))))
        default:
            let totals = [EventTotal(), EventTotal(count: 2, sum: Int64(self.pick(99) - 9))]
            var row = Observations.Row(
                unit: .max - UInt64(self.pick(3)),
                record: UnitRecord(arms: UInt16(self.pick(5)), totals: totals)
            )
            row.record.labels = UnitLabels(texts: ["on", ["", "a;b", "\"ñ\u{0}"][self.pick(3)]])
            row.record.values.add(
                EventTotal(count: 1, sum: Int64(self.pick(999))),
                of: 1 + self.pick(2)
            )
            var batch = UsageBatch(node: 1)
            batch.observations = [
                Observations(
                    environment: environment,
                    flag: key,
                    phase: experiment.phase,
                    rows: [row]
                )
            ]
            return .recordUsage(batch)
        }
    }

    private mutating func steering(_ experiment: Experiment) -> SteeringCommand {
        let quality = DataQuality(
            arms: [],
            sampleRatioPValue: 1e-300 / 3,
            multipleExposures: 0,
            repeatedExposures: .max,
            unexposedUnits: 0,
            lateEvents: 0,
            droppedEvents: 0
        )
        var command = SteeringCommand(
            environment: experiment.environment,
            flag: experiment.flag,
            experiment: experiment.id,
            basedOn: experiment.revision
        )
        if experiment.isRunning {
            let action: Guardrail.Action? = [nil, nil, .warn, .pause, .rollback][self.pick(5)]
            command.decision = SteeringDecision(
                time: self.log.store.time,
                phase: experiment.phase,
                cause: action == nil ? .passed : .breach,
                action: action,
                quality: quality
            )
        } else {
            command.result = ExperimentResult(
                recommendation: .ship,
                goal: [],
                guardrails: [],
                quality: quality
            )
        }
        return command
    }
}
