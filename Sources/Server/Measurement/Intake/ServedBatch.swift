package import BanderaClientProtocol
package import FlagStore
package import Flags
package import Service

/// Evaluations that were served to one caller from one state, which share the fixed costs of counting.
package struct ServedBatch: Sendable {
    package let environment: EnvironmentID
    let caller: Caller
    let shared: SharedStore
    let now: Timestamp
    package var evaluations: [ServedEvaluation] = []

    package init(
        in environment: EnvironmentID,
        to caller: Caller,
        from shared: SharedStore,
        now: Timestamp
    ) {
        (self.environment, self.caller, self.shared, self.now) = (environment, caller, shared, now)
    }

    /// Whether a further evaluation belongs into it.
    package func takes(
        in environment: EnvironmentID,
        to caller: Caller,
        from shared: SharedStore
    ) -> Bool {
        self.evaluations.count < MeasurementLimits.servedBatchMax && self.shared === shared
            && self.environment == environment && self.caller == caller
    }
}

extension ServedEvaluation {
    /// One evaluation; unless they are set, the intake finds its variation and its time.
    package init(_ request: borrowing EvaluateRequest, error: EvaluationErrorCode?) {
        self.init(
            context: request.context,
            flag: request.key.rawValue,
            variation: "",
            time: Timestamp(milliseconds: 0),
            count: 1,
            error: error?.rawValue ?? ""
        )
    }
}
