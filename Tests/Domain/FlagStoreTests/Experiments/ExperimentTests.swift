import FlagStore
import Flags
import Testing

@Suite struct ExperimentTests {
    @Test func aStopWithoutAWinnerRestoresTheFlag() {
        var log = Log.withCheckout()
        let before = log.flag("checkout")?.definition
        #expect(log.startExperiment { $0.unit = "company" }.changes.count == 1)
        #expect(log.flag("checkout")?.targeting.weights == WeightedVariation.equal(["off", "on"]))
        #expect(log.flag("checkout")?.phase?.events == ["evaluation", "conversion"])
        #expect(log.startExperiment().refusal == .illegalTransition)
        #expect(
            log.update("checkout") { $0.rollout = RolloutPercentage.none }.refusal
                == .illegalTransition
        )
        log.stopExperiment()
        #expect(log.flag("checkout")?.definition == before && log.flag("checkout")?.phase == nil)
        #expect(log.stopExperiment().refusal == .notFound)
    }

    @Test func everyWayToEndAFlagStopsItsExperiment() {
        let definition = FlagDefinition(key: Log.checkout, enabled: true, status: .active)
        var running = Log.withCheckout()
        let commands: [Command] = [
            .emergencyRollback(Log.production, Log.checkout),
            .archiveFlag(Log.production, Log.checkout),
            .restoreFlag(Log.production, Log.checkout, definition, from: running.store.applied),
        ]
        running.startExperiment()
        for command in commands {
            var log = running
            let flag = log.apply(command).row?.after
            #expect(log.stored?.experiment.isRunning == false)
            #expect(flag?.rollout == RolloutPercentage.none && flag?.salt == "checkout")
            #expect(flag?.phase == nil && flag?.targeting.weights == [])
        }
    }

    @Test func eachSlotOfAGroupHoldsOneExperiment() {
        var log = Log.withCheckout()
        for key in ["second", "third"] { log.create(key) }
        log.create("group") {
            $0.rollout = .all
            $0.targeting.weights = WeightedVariation.equal(["on", "off"])
        }
        for key in ["checkout", "second"] { log.startExperiment(key) { $0.group = "group" } }
        #expect(log.flag("second")?.targeting.prerequisites.map(\.variations) == [["off"]])
        #expect(log.startExperiment("third") { $0.group = "group" }.refusal == .illegalTransition)
        log.stopExperiment(winner: "on")
        #expect(log.flag("checkout")?.targeting.prerequisites == [])
        log.startExperiment("third") { $0.group = "group" }
        #expect(log.stored?.experiment.slot == "on")
    }

    @Test(arguments: ["on", "off", ""])
    func aHoldoutStaysOnlyIfTheFeatureShips(winner: String) {
        var log = Log.withCheckout()
        log.create("holdout") { $0.rollout = .all }
        log.startExperiment { $0.holdout = "holdout" }
        log.stopExperiment(winner: winner)
        let isNeeded = log.apply(.archiveFlag(Log.production, FlagKey("holdout"))).refusal != nil
        #expect(isNeeded == (winner == "on"))
    }

    @Test func theStartAndAWinnerNeedApproval() {
        var log = Log.withCheckout()
        log.apply(
            .putEnvironment(Environment(id: Log.production, name: "Production", approvals: 1))
        )
        let commands: [TenancyCommand.Kind] = [
            .startExperiment(Log.production, Log.checkout, ExperimentPlan(goal: .conversion)),
            .stopExperiment(Log.production, Log.checkout, winner: "on"),
        ]
        for command in commands {
            #expect(log.apply(command).refusal == .illegalTransition)
            #expect(log.apply(command, isProposal: true).changes.isEmpty)
            #expect(
                log.apply(
                    .decideProposal(Log.production, log.store.applied, isApproved: true),
                    by: "operator/luis"
                ).changes.count == 1
            )
        }
        #expect(
            log.stored?.experiment.winner == "on"
                && log.stored?.experiment.stoppedBy == "operator/ana"
        )
        #expect(log.flag("checkout")?.rollout == .all)
    }
}
