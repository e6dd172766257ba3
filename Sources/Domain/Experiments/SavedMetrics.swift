package import Flags

/// The saved metrics of an organization, which replace references such as `@revenue`.
package struct SavedMetrics: Sendable {
    private let definitions: [String: String]

    /// Takes the definitions as text, by name.
    package init(_ definitions: [(String, String)]) {
        self.definitions = Dictionary(definitions) { first, _ in first }
    }

    /// The metric that a reference stands for; a definition stays as it is.
    package func resolve(
        _ metric: FlagMetric,
        hasThreshold: Bool = false
    ) throws(FlagsError) -> FlagMetric {
        guard let name = metric.savedName else { return metric }
        guard let text = self.definitions[name] else {
            throw FlagsError(.invalidPlan, .noSavedMetric(TextRules.quoted(name)))
        }
        let saved = try FlagMetric(text: text)
        guard saved.lowerIsBetter == metric.lowerIsBetter || !hasThreshold && !metric.lowerIsBetter
        else { throw FlagsError(.invalidPlan, .savedMetricDirection(name, text)) }
        return saved
    }

    /// The guardrails with definitions in place of references.
    package func resolve(_ guardrails: [Guardrail]) throws(FlagsError) -> [Guardrail] {
        try guardrails.map { guardrail throws(FlagsError) in
            guard let metric = guardrail.metric else { return guardrail }
            var resolved = guardrail
            resolved.metric = try self.resolve(metric, hasThreshold: guardrail.threshold != nil)
            return resolved
        }
    }

    /// The plan with definitions in place of references.
    package func resolve(_ plan: ExperimentPlan) throws(FlagsError) -> ExperimentPlan {
        var resolved = plan
        if let goal = plan.goal { resolved.goal = try self.resolve(goal) }
        resolved.secondaryGoals = try plan.secondaryGoals.map { goal throws(FlagsError) in
            try self.resolve(goal)
        }
        resolved.guardrails = try self.resolve(plan.guardrails)
        return resolved
    }
}

extension Phrase {
    package static let noSavedMetric = Phrase(
        en: "there is no saved metric {0}: 'bandera metric list' shows them",
        es: "no existe la métrica guardada {0}: 'bandera metric list' las muestra"
    )
    static let savedMetricDirection = Phrase(
        en:
            "@{0} is {1}, which has the other direction: use max= if lower is better, and min= if higher is better",
        es:
            "@{0} es {1}, que tiene la dirección opuesta: usa max= si menos es mejor, y min= si más es mejor"
    )
}
