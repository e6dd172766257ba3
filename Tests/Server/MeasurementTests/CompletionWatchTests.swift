import BanderaClientProtocol
import BanderaReleases
import Changes
import Experiments
import FlagStore
import Flags
import Markup
import Testing

/// Errors that arrive when a guarded release has completed.
struct CompletionWatchTests {
    private var cluster = EventCluster { $0.clientSide = true }
    private var watch = CompletionWatch()
    private var users = (0..<1_200).map { EvaluationContext(targetingKey: "user-\($0)") }

    /// Completes a release of 50 % and 100 %, with exposures in its first step and without errors.
    private mutating func complete(_ text: String, serversOnly: Bool = false) throws {
        let plan = ReleasePlan(
            steps: [
                ReleaseStep(rollout: RolloutPercentage(thousandths: 50_000)),
                ReleaseStep(rollout: .all),
            ],
            guardrails: [try Guardrail(text: text)],
            serversOnly: serversOnly
        )
        self.cluster.apply(.startRelease(EventCluster.production, "menu", plan))
        #expect(self.alerts().isEmpty)
        try self.send("evaluation", of: self.users)
        self.users = self.users.filter { self.variant(of: $0) == "on" }
        // Each step passes, and then the result is stored.
        for _ in 0...plan.steps.count {
            let stored = try #require(self.cluster.store.openExperiments.first)
            let steering = Steering(stored.experiment, stored.data, now: self.cluster.now)
            let command = try #require(steering.command(isStepDue: true))
            self.cluster.apply(.tenancy(TenancyCommand(kind: .steer(command))))
        }
    }

    private func variant(of user: EvaluationContext) -> String {
        self.cluster.events("evaluation", 1, of: user.targetingKey).variant
    }

    private mutating func send(_ name: String, of users: some Sequence<EvaluationContext>) throws {
        var report = self.cluster.report(of: "")
        report.units = users.map {
            UnitActivity(context: $0, events: [self.cluster.events(name, 1, of: $0.targetingKey)])
        }
        try self.cluster.send(report)
        self.cluster.settle()
    }

    /// Does the work of the leader, and returns the messages of the new alerts.
    private mutating func alerts() -> [String] {
        let (store, now) = (self.cluster.store, self.cluster.now)
        self.watch.observe(store.openExperiments, in: store, now: now)
        return self.watch.commands(in: store, now: now).compactMap { command, experiment in
            let outcome = self.cluster.apply(.tenancy(TenancyCommand(kind: .steer(command))))
            #expect(outcome == .done(self.cluster.store.applied))
            return command.decision.map { ExperimentWording(.english).sentence($0, of: experiment) }
        }
    }

    @Test mutating func lateErrorsRaiseOneAlertThatNamesTheRollback() throws {
        try self.complete("error_rate margin=3pp")
        self.cluster.wait(minutes: 4)
        try self.send("error", of: self.users.prefix(25))
        #expect(self.alerts().isEmpty, "the excess may be chance")
        try self.send("error", of: self.users.suffix(75))
        let alert = self.alerts().joined()
        #expect(alert.contains("'bandera flag emergency-rollback menu -e acme/production'"))
        #expect(alert.contains("100 errors in \(self.users.count) evaluations"), "\(alert)")
        #expect(self.alerts().isEmpty)
        let wait = ReleaseWaitRequest(
            environment: EventCluster.production,
            key: "menu",
            goal: .completed
        )
        let answer = try wait.progress(in: self.cluster.store)
        #expect(answer.outcome == .reached && answer.summary.hasSuffix(alert))
        let stored = try #require(self.cluster.store.experiments(in: EventCluster.production).first)
        let result = stored.experiment.analyzed(stored.data, now: self.cluster.now)
        #expect(result.guardrails[0].status == .breached)
    }

    @Test mutating func oneFailingVariationIsNotDiluted() throws {
        self.cluster = EventCluster {
            $0.variations = ["on", "rare", "off"].map { Variation(name: $0, value: .string($0)) }
            $0.targeting.weights = [
                WeightedVariation(variation: "on", weight: 90_000),
                WeightedVariation(variation: "rare", weight: 10_000),
            ]
        }
        let everybody = self.users
        try self.complete("error_rate margin=20pp")
        try self.send("evaluation", of: everybody)
        let failing = everybody.filter { self.variant(of: $0) == "rare" }
        try self.send("error", of: failing)
        #expect(
            self.alerts().joined().contains("the variation \"rare\" has \(failing.count) errors")
        )
    }

    @Test(arguments: ["time", "rollback", "public"])
    mutating func theWatchEnds(cause: String) throws {
        try self.complete("error_rate margin=3pp", serversOnly: cause == "public")
        try self.send("error", of: self.users.prefix(100))
        if cause == "time" { self.cluster.wait(minutes: 6) }
        if cause == "rollback" {
            self.cluster.apply(.emergencyRollback(EventCluster.production, "menu"))
        }
        #expect(self.alerts().isEmpty)
    }
}
