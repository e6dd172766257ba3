internal import FlagStore
internal import Flags
internal import Views

/// The automatic decision that raised an alert.
struct AlertCause {
    let experiment: Experiment
    let decision: SteeringDecision

    /// The longest time from a decision to its commit.
    private static let delayMilliseconds: UInt64 = 10_000

    /// `nil` if a person raised the alert, or the store no longer keeps the decision.
    ///
    /// A decision does not record its revision, so it is found by its action and its time.
    init?(_ alert: Alert, in store: CallerView) {
        guard Principal(alert.raisedBy).isCluster, alert.changeSet == .zero,
            let experiment = store.experiments(in: alert.environment).lazy.map(\.experiment).first(
                where: {
                    $0.flag == alert.flag && $0.id < alert.id && alert.id <= $0.revision
                })
        else { return nil }
        let action: Guardrail.Action =
            alert.isWarning ? .warn : alert.kind.isRollback ? .rollback : .pause
        let delay = { (decision: SteeringDecision) in
            alert.raisedAt.milliseconds(since: decision.time).magnitude
        }
        guard
            let decision = experiment.decisions.filter({ $0.action == action }).min(by: {
                delay($0) < delay($1)
            }),
            delay(decision) <= Self.delayMilliseconds
        else { return nil }
        self.experiment = experiment
        self.decision = decision
    }
}
