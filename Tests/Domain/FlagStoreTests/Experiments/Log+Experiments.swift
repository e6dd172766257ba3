import FlagStore
import Flags

extension Log {
    static let checkout = FlagKey("checkout")

    /// A log with the flag `checkout`, which nobody gets yet.
    static func withCheckout(limits: FlagStoreLimits = FlagStoreLimits()) -> Log {
        var log = Log.prepared(limits: limits, isCurrent: true)
        log.create("checkout")
        return log
    }

    /// The same at the format level of release 05cfee8, whose experiments have no conversion window.
    static func withCheckoutAtSecondLevel() -> Log {
        var log = Log.prepared()
        log.apply(Command.formatRaises[0])
        log.create("checkout")
        return log
    }

    /// The newest experiment.
    var stored: StoredExperiment? { self.store.experiments(in: Self.production).first }

    @discardableResult
    mutating func apply(
        _ kind: TenancyCommand.Kind,
        by actor: String = "operator/ana",
        isProposal: Bool = false
    ) -> Applied {
        self.apply(
            .tenancy(TenancyCommand(kind: kind)),
            actor: actor,
            reason: "because",
            isProposal: isProposal
        )
    }

    @discardableResult
    mutating func startExperiment(
        _ key: String = "checkout",
        _ change: (inout ExperimentPlan) -> Void = { _ in }
    ) -> Applied {
        var plan = ExperimentPlan(goal: .conversion)
        change(&plan)
        return self.apply(.startExperiment(Self.production, FlagKey(key), plan))
    }

    @discardableResult
    mutating func stopExperiment(_ key: String = "checkout", winner: String = "") -> Applied {
        self.apply(.stopExperiment(Self.production, FlagKey(key), winner: winner))
    }

    /// Reports rows for the last phase of the newest experiment.
    mutating func observe(_ rows: [Observations.Row], phase: Revision? = nil) {
        var batch = UsageBatch(node: 1)
        let phase = phase ?? self.stored?.experiment.phase ?? .zero
        batch.observations = [
            Observations(
                environment: Self.production,
                flag: Self.checkout,
                phase: phase,
                rows: rows
            )
        ]
        self.apply(.recordUsage(batch))
    }

    /// The leader's command about the newest experiment; without a cause, its final result.
    func steering(
        _ cause: SteeringDecision.Cause? = nil,
        _ action: Guardrail.Action? = nil
    ) -> TenancyCommand.Kind {
        let experiment = self.stored?.experiment
        let quality = DataQuality(
            arms: [],
            multipleExposures: 0,
            repeatedExposures: 0,
            unexposedUnits: 0,
            lateEvents: 0,
            droppedEvents: 0
        )
        var command = SteeringCommand(
            environment: Self.production,
            flag: Self.checkout,
            experiment: experiment?.id ?? .zero,
            basedOn: experiment?.revision ?? .zero
        )
        if let cause {
            command.decision = SteeringDecision(
                time: self.store.time,
                phase: experiment?.phase ?? .zero,
                cause: cause,
                action: action,
                quality: quality
            )
        } else {
            command.result = ExperimentResult(
                recommendation: .inconclusive,
                goal: [],
                guardrails: [],
                quality: quality
            )
        }
        return .steer(command)
    }
}

extension Observations.Row {
    static func exposure(_ unit: UInt64, arm: Int = 0) -> Self {
        Self(unit: unit, record: UnitRecord(arms: 1 << arm, totals: [EventTotal(count: 1)]))
    }

    static func outcome(_ unit: UInt64, event: Int = 1, sum: Int64 = 0) -> Self {
        var record = UnitRecord()
        record.add(EventTotal(count: 1, sum: sum), to: event)
        return Self(unit: unit, record: record)
    }
}
