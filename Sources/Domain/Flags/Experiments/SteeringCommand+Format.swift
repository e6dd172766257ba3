extension SteeringCommand {

    /// The command without the fields that nodes at a format level do not know.
    package func known(at format: UInt32) -> SteeringCommand {
        guard format < FormatLevel.events else { return self }
        func known(_ results: [GuardrailResult]?) -> [GuardrailResult] {
            (results ?? []).map {
                var result = $0
                (result.tolerance, result.cappedUnits, result.blockingUnits) = (nil, 0, 0)
                return result
            }
        }
        var command = self
        command.decision?.isBlind = false
        command.decision?.evidence = known(self.decision?.evidence)
        command.result?.guardrails = known(self.result?.guardrails)
        command.result?.biases = []
        command.result?.cap = nil
        return command
    }
}
