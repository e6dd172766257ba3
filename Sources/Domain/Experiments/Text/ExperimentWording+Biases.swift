internal import Flags

/// Other explanations of a result than the variations.
extension ExperimentWording {
    /// The explanation of each bias among `causes`, with its remedy.
    func biases(
        _ result: ExperimentResult,
        among causes: [Bias.Cause] = Bias.Cause.allCases
    ) -> [String] {
        result.biases.map(\.cause).filter(causes.contains).map(self.explanation)
    }

    /// The check of a covariate, a cap and the units of a mean; `nil` if the goal has none of them.
    func method(_ experiment: Experiment) -> TrustCheck? {
        guard let result = experiment.result, let goal = experiment.plan.goal else { return nil }
        var sentences: [String] = []
        if let cap = result.cap ?? goal.cap {
            let value = self.value(cap, of: goal)
            sentences.append(
                self.say(
                    "A unit counts at most \(value).",
                    "Una unidad cuenta como máximo \(value)."
                )
            )
        }
        if goal.aggregation == .mean { sentences.append(self.unitsWithValue(result)) }
        if !goal.covariate.isEmpty {
            sentences.append(
                self.say(
                    "The covariate \(goal.covariate) must describe the time before the exposure.",
                    "La covariable \(goal.covariate) debe describir el tiempo anterior a la exposición."
                )
            )
        }
        guard !sentences.isEmpty else { return nil }
        let biases = self.biases(result, among: [.covariate, .cap, .unitsWithoutValue])
        let hasFinding = !result.leader.isEmpty || result.goal.contains { $0.finding == .worse }
        return TrustCheck(
            question: self.say(
                "Does the metric compare the groups fairly?",
                "¿La métrica compara los grupos de forma justa?"
            ),
            detail: (sentences + biases).joined(separator: " "),
            answer: !biases.isEmpty ? .no : hasFinding ? .yes : .unknown
        )
    }

    private func unitsWithValue(_ result: ExperimentResult) -> String {
        let counts = result.goal.map {
            self.count($0.unitsWithValue) + self.say(" of ", " de ")
                + self.count($0.units)
        }
        return self.say("Units with a value: ", "Unidades con un valor: ")
            + counts.joined(separator: " / ") + "."
    }

    private func explanation(_ cause: Bias.Cause) -> String {
        switch cause {
        case .lateEvents:
            self.say(
                "The late events are enough to change the result, until more data outweigh them. Check the clocks and the delay of the programs that report events.",
                "Los eventos tardíos bastan para cambiar el resultado, hasta que haya más datos. Revisa los relojes y el retraso de los programas que reportan eventos."
            )
        case .unexposedUnits:
            self.say(
                "Units with an outcome and without an exposure can explain the difference. Check that no variation loses exposures.",
                "Las unidades con un resultado y sin exposición pueden explicar la diferencia. Verifica que ninguna variación pierda exposiciones."
            )
        case .outcomesBeforeExposure:
            self.say(
                "The groups differ in their outcomes before the exposure, which are excluded. Check the clocks, and that each variation reports its exposure first.",
                "Los grupos difieren en sus resultados anteriores a la exposición, que se excluyen. Revisa los relojes y que cada variación reporte primero su exposición."
            )
        case .outcomesAfterWindow:
            self.say(
                "Outcomes after the window remove most of the difference, or reverse it. Start again with a longer window.",
                "Los resultados posteriores a la ventana eliminan la mayor parte de la diferencia o la invierten. Empieza de nuevo con una ventana más larga."
            )
        case .covariate:
            self.say(
                "Most of the difference comes from the adjustment by the covariate. If a variation can affect the covariate, start again without it. Otherwise keep measuring.",
                "La mayor parte de la diferencia viene del ajuste por la covariable. Si una variación puede afectarla, empieza de nuevo sin ella. Si no, sigue midiendo."
            )
        case .cap:
            self.say(
                "Without the cap, most of the difference disappears, or it reverses. Start again with a higher cap, or with none.",
                "Sin el tope, la mayor parte de la diferencia desaparece o se invierte. Empieza de nuevo con un tope más alto o sin tope."
            )
        case .unitsWithoutValue:
            self.say(
                "The share of units with a value differs between the groups, so their means describe different kinds of units. Compare a sum or a share instead.",
                "La proporción de unidades con un valor difiere entre los grupos, así que sus promedios describen unidades distintas. Compara una suma o una proporción."
            )
        }
    }
}
