extension SteeringCommand {
    /// The command without the fields that nodes at a format level do not know.
    package func known(at format: UInt32) -> SteeringCommand {
        guard format < FormatLevel.fourth else { return self }
        func known(_ results: [GuardrailResult]?) -> [GuardrailResult] {
            (results ?? []).map {
                var result = $0
                (result.slice, result.inputs, result.reason) = (nil, nil, nil)
                (result.found, result.expected, result.waitsUntil) = (nil, nil, nil)
                (result.failingCompanies, result.proof) = ([], nil)
                guard format < FormatLevel.events else { return result }
                (result.tolerance, result.cappedUnits, result.blockingUnits) = (nil, 0, 0)
                return result
            }
        }
        var command = self
        command.decision?.evidence = known(self.decision?.evidence)
        command.result?.guardrails = known(self.result?.guardrails)
        guard format < FormatLevel.events else { return command }
        command.decision?.isBlind = false
        command.result?.biases = []
        command.result?.cap = nil
        return command
    }
}
