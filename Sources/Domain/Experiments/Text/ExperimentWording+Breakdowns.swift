package import Flags

extension ExperimentWording {
    /// The table of metrics by segment and variation, with only the columns that say something.
    package func table(
        _ results: [MetricResult],
        by dimension: UsageDimension,
        isComparison: Bool
    ) -> (columns: [(heading: String, isNumeric: Bool)], rows: [[String]]) {
        let hasVariations = results.contains { $0.arms.contains { !$0.variation.isEmpty } }
        let columns: [(heading: String, isNumeric: Bool, isShown: Bool)] = [
            (self.say("Metric", "Métrica"), false, true),
            (self.name(dimension), false, dimension != .total),
            (self.say("Variation", "Variación"), false, hasVariations),
            (self.say("Units", "Unidades"), true, true),
            (self.say("Value", "Valor"), true, true),
            (self.say("Change", "Cambio"), true, isComparison),
            (self.say("Corrected p", "p corregido"), true, isComparison),
            (self.say("Finding", "Conclusión"), false, isComparison),
        ]
        let rows = results.flatMap { result in
            result.arms.enumerated().map { index, arm in
                let change =
                    arm.lift.map { self.lift($0.estimate) }
                    ?? arm.difference.map { self.difference($0.estimate, of: result.metric) }
                let cells = [
                    result.metric.text,
                    result.segment.isEmpty ? self.say("(none)", "(ninguno)") : result.segment,
                    arm.variation, self.count(arm.units), self.value(arm.value, of: result.metric),
                    change ?? "",
                    arm.pValue.map { $0 < 0.001 ? "< 0.001" : self.value($0, of: nil) } ?? "",
                    index == 0 ? "control" : self.word(for: arm.finding),
                ]
                return zip(cells, columns).filter(\.1.isShown).map(\.0)
            }
        }
        return (columns.filter(\.isShown).map { ($0.heading, $0.isNumeric) }, rows)
    }

    /// The name of a dimension.
    package func name(_ dimension: UsageDimension) -> String {
        switch dimension {
        case .total: self.say("All together", "Todos juntos")
        case .company: self.say("Company", "Empresa")
        case .plan: "Plan"
        case .role: self.say("Role", "Rol")
        case .region: self.say("Region", "Región")
        }
    }

    /// The note under a table of comparisons.
    package func correction(for comparisons: Int) -> String {
        self.say(
            "The p-values and findings are valid at every look, and corrected for \(comparisons) comparisons.",
            "Los valores p y las conclusiones son válidos en cada mirada, y están corregidos por \(comparisons) comparaciones."
        )
    }

    /// The note on a result whose goal comes from the event engine.
    package var engineNote: String {
        self.say(
            "The nodes had no room for all units, so the goal comes from the event engine. Guardrails and secondary goals cover the first units.",
            "Los nodos no tenían espacio para todas las unidades, así que el objetivo viene del motor de eventos. Los guardrails y los objetivos secundarios cubren las primeras unidades."
        )
    }

    private func word(for finding: ArmResult.Finding) -> String {
        switch finding {
        case .better: self.say("better", "mejor")
        case .worse: self.say("worse", "peor")
        case .undecided: self.say("may be chance", "puede ser azar")
        case .unknown: self.say("too little data", "muy pocos datos")
        }
    }
}
