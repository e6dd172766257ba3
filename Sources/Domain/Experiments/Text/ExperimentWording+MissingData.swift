internal import Flags

extension ExperimentWording {
    /// The possible causes of a phase without units.
    func missingExposures(_ plan: ExperimentPlan, _ quality: DataQuality) -> String {
        guard quality.droppedEvents == 0 else {
            return self.say("Dropped events: ", "Eventos descartados: ")
                + "\(self.count(quality.droppedEvents)). \(self.dropCauses(plan))"
        }
        return self.say(
            "Check that the application evaluates the flag with an SDK that reports exposures, and that its contexts have \(self.quoted(plan.unit)). ",
            "Verifica que la aplicación evalúe el flag con un SDK que reporte exposiciones y que sus contextos tengan \(self.quoted(plan.unit)). "
        )
            + self.say(
                "A batch is ignored if its \(self.quoted("start")) is before the experiment or step began.",
                "Un lote se ignora si su \(self.quoted("start")) es anterior al inicio del experimento o del paso."
            ) + " " + self.crashAdvice
    }

    var crashAdvice: String {
        self.say(
            "If this lasts although the application has traffic, the feature may crash its process before it reports.",
            "Si esto dura aunque la aplicación tenga tráfico, puede que la funcionalidad haga caer su proceso antes de que reporte."
        )
    }

    func dropCauses(_ plan: ExperimentPlan) -> String {
        self.say(
            "Events are dropped if the context lacks \(self.quoted(plan.unit)), the variant is invalid, or a limit is reached.",
            "Se descartan eventos si falta \(self.quoted(plan.unit)) en el contexto, la variante no es válida o se alcanza un límite."
        )
    }

    /// Describes a metric that is zero for all units.
    func unreported(_ metric: FlagMetric) -> String {
        let text =
            self.say(
                "No exposed unit has reported the event ",
                "Ninguna unidad expuesta reportó el evento "
            ) + metric.event
        guard metric.usesValues else { return text + "." }
        return text
            + self.say(
                " with a total other than 0 (values are rounded to thousandths).",
                " con un total distinto de 0 (los valores se redondean a milésimas)."
            )
    }

    /// Sentences about what the comparisons of the goal lack.
    func missingData(_ result: ExperimentResult, _ goal: FlagMetric) -> [String] {
        var sentences: [String] = []
        let plain = result.goal.filter { $0.difference != nil && !$0.adjusted }
        if !goal.covariate.isEmpty, !plain.isEmpty {
            let names = self.names(plain)
            sentences.append(
                self.say(
                    "The covariate \(goal.covariate) is ignored for \(names): it is unreported, constant, or unbalanced between the groups.",
                    "Se ignora la covariable \(goal.covariate) para \(names): no se reportó, es constante o está desequilibrada entre los grupos."
                )
            )
        }
        if result.measuredUnits < result.analyzedUnits {
            let (some, all) = (self.count(result.measuredUnits), self.count(result.analyzedUnits))
            sentences.append(
                self.say(
                    "Only units with a value count: \(some) of \(all).",
                    "Solo cuentan las unidades con un valor: \(some) de \(all)."
                )
            )
        }
        if result.hasTies(goal) {
            sentences.append(
                self.say(
                    "Too many units have the same value to compare a percentile. Compare the mean instead.",
                    "Demasiadas unidades tienen el mismo valor para comparar un percentil. Compara el promedio."
                )
            )
        } else if !result.uncomparedArms.isEmpty {
            let names = self.names(result.uncomparedArms)
            sentences.append(
                self.say(
                    "Comparing \(names) needs more units or events.",
                    "Para comparar \(names) se necesitan más unidades o eventos."
                )
            )
        }
        return sentences
    }

    private func names(_ arms: [ArmResult]) -> String {
        arms.map { self.quoted(variation: $0.variation) }.joined(separator: ", ")
    }
}

extension Experiment {
    /// Whether a comparison is missing because of ties, or although the planned size is reached.
    var lacksComparison: Bool {
        guard let result = self.result, let goal = self.plan.goal, self.plan.bandit == nil,
            !result.uncomparedArms.isEmpty
        else { return false }
        return result.hasTies(goal)
            || self.plan.plannedUnits > 0 && result.measuredUnits >= self.plan.plannedUnits
    }
}

extension ExperimentResult {
    /// Whether the quantile of a large enough arm has no variance.
    fileprivate func hasTies(_ goal: FlagMetric) -> Bool {
        goal.quantile != nil
            && self.goal.contains {
                $0.variance == 0 && $0.units &- $0.unitsWithoutValue >= Comparison.unitsMin
            }
    }
}
