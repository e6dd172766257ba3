package import Flags

extension ExperimentResult {
    /// Whether the groups can be compared.
    ///
    /// Otherwise no finding or leader may be shown.
    package var isComparable: Bool {
        !self.quality.hasBrokenSplit && !self.quality.hasManyMultipleExposures
    }

    /// Whether a finding may be shown as a fact.
    package var isReliable: Bool { self.isComparable && self.biases.isEmpty }
}

extension ExperimentWording {
    /// The finding of an arm, unless the result casts doubt on it.
    package func name(_ finding: ArmResult.Finding, in result: ExperimentResult) -> String {
        guard result.isComparable else { return self.say("unreliable", "no confiable") }
        return result.isReliable || ![.better, .worse].contains(finding)
            ? self.name(finding) : self.say("may be biased", "puede tener sesgo")
    }

    /// What the data say, in one or two short sentences.
    package func headline(_ experiment: Experiment) -> String {
        guard let result = experiment.result else {
            return self.say("The result is unknown.", "Se desconoce el resultado.")
        }
        if experiment.isRelease, let text = self.headline(ofRelease: experiment, result) {
            let isWellElsewhere =
                experiment.isRunning && !experiment.companiesTurnedOff.isEmpty
                && result.guardrails.allSatisfy {
                    $0.status == .passed
                        || [.unproven, .newUnits, .proofRequired].contains($0.reason)
                }
            let elsewhere = self.say(
                "Nothing points to harm elsewhere.",
                "Nada apunta a un daño en el resto."
            )
            return (self.companiesOff(experiment) + [isWellElsewhere ? elsewhere : text]).joined(
                separator: " "
            )
        }
        let leader = self.quoted(variation: result.leader)
        let control = self.quoted(variation: experiment.plan.variations.first?.variation ?? "")
        let decide =
            experiment.isRunning ? self.say(" You can decide now.", " Ya puedes decidir.") : ""
        let wait = experiment.isRunning ? self.say(" Keep measuring.", " Sigue midiendo.") : ""
        return switch result.recommendation {
        case .promising where !result.biases.isEmpty, .keepMeasuring where !result.biases.isEmpty:
            self.say(
                "The result may be biased. Do not decide on it.",
                "El resultado puede estar sesgado. No decidas con él."
            )
        case .noExposures: self.say("No exposures were counted.", "No se contaron exposiciones.")
        case .noOutcomes where experiment.plan.goal?.usesValues == true:
            self.say(
                "No outcomes other than 0 were reported.",
                "No se reportaron resultados distintos de 0."
            )
        case .noOutcomes: self.say("No outcomes were reported.", "No se reportaron resultados.")
        case .brokenSplit:
            self.say(
                "The split is broken. Do not trust the results.",
                "El reparto es incorrecto. No confíes en los resultados."
            )
        case .multipleExposures:
            self.say(
                "The groups overlap. Do not trust the results.",
                "Los grupos se superponen. No confíes en los resultados."
            )
        case .guardrailBreached: self.say("A guardrail was breached.", "Se incumplió un guardrail.")
        case .ship:
            self.say("\(leader) is better.", "\(leader) es mejor.") + decide
        case .promising:
            self.say("\(leader) is ahead.", "\(leader) lleva ventaja.") + wait
        case .keepControl:
            self.say("The control \(control) is better.", "El control \(control) es mejor.")
                + decide
        case .inconclusive:
            self.say(
                "No improvement was found at the planned size.",
                "No se encontró una mejora con el tamaño planificado."
            )
        case .keepMeasuring where !result.leader.isEmpty:
            self.say("\(leader) is probably the best.", "\(leader) es probablemente la mejor.")
        case .keepMeasuring where experiment.lacksComparison:
            self.say(
                "The result is unknown: a comparison is not possible.",
                "Se desconoce el resultado: no es posible comparar."
            )
        case .keepMeasuring where experiment.isRunning:
            self.say("It is too early to decide.", "Es muy pronto para decidir.") + wait
        case .keepMeasuring:
            self.say(
                "It stopped before the data allowed a decision.",
                "Se detuvo antes de que los datos permitieran decidir."
            )
        }
    }

    /// Names the companies that a guardrail has taken out of a release; empty if there are none.
    package func companiesOff(_ experiment: Experiment) -> [String] {
        let names = experiment.decisions.map(\.company).filter { !$0.isEmpty }
        guard !names.isEmpty else { return [] }
        let list = Set(names).sorted().map { self.quoted($0) }.joined(separator: ", ")
        return [
            self.say(
                "A guardrail found harm to \(list), and turned the feature off there with an override.",
                "Un guardrail encontró un daño a \(list), y apagó allí la funcionalidad con un override."
            )
        ]
    }

    /// `nil` where a release has the headline of an experiment.
    private func headline(ofRelease experiment: Experiment, _ result: ExperimentResult) -> String? {
        switch result.recommendation {
        case .noExposures where experiment.isRunning:
            self.say(
                "This step waits for its first exposures.",
                "Este paso espera sus primeras exposiciones."
            )
        case .ship
        where !experiment.isRunning && experiment.decisions.contains { $0.cause == .breach }:
            self.say(
                "The release went on after a guardrail was breached.",
                "El lanzamiento siguió después de incumplirse un guardrail."
            )
        case .ship where !experiment.isRunning:
            self.say("No guardrail stopped the release.", "Ningún guardrail detuvo el lanzamiento.")
        case .ship where result.guardrails.contains(where: \.lacksControl):
            self.say(
                "A guardrail cannot check this step: it has no control group.",
                "Un guardrail no puede revisar este paso: no tiene grupo de control."
            )
        case .ship where result.guardrails.contains(where: { $0.reason == .unproven }):
            self.say(
                "Nothing points to harm, and waiting would tell little more.",
                "Nada apunta a un daño, y esperar diría poco más."
            )
        case .ship:
            self.say("No guardrail blocks the release.", "Ningún guardrail bloquea el lanzamiento.")
        case .keepMeasuring where result.guardrails.contains(where: { $0.status == .predicted }):
            self.say("A guardrail predicts a breach.", "Un guardrail prevé un incumplimiento.")
        case .keepMeasuring where result.biases.isEmpty:
            self.headline(
                waitingFor: result.guardrails.filter { !$0.permitsProgress }.worst?.reason
            )
        default: nil
        }
    }

    /// The figures behind the headline, and what to do about a problem.
    package func reason(_ experiment: Experiment) -> String {
        guard let result = experiment.result else { return "" }
        func describe(_ guardrail: GuardrailResult) -> String {
            self.sentence(guardrail, isRelease: experiment.isRelease, advises: experiment.isRunning)
        }
        switch result.recommendation {
        case .noExposures: return self.missingExposures(experiment.plan, result.quality)
        case .noOutcomes:
            let unit = experiment.plan.unit
            return (experiment.plan.goal.map(self.unreported) ?? "")
                + self.say(
                    " Check that the application tracks it with the same \(unit).",
                    " Verifica que la aplicación lo registre con el mismo \(unit)."
                )
        case .brokenSplit: return self.brokenSplit(result.quality)
        case .multipleExposures where result.quality.movedUnits > result.quality.multipleExposures:
            return self.overlap(result.quality)
                + self.say(" Start the experiment again.", " Inicia el experimento de nuevo.")
        case .multipleExposures:
            return self.overlap(result.quality)
                + self.say(
                    " Check that all programs report the variation that they serve.",
                    " Verifica que todos los programas reporten la variación que entregan."
                )
        case .guardrailBreached:
            return result.guardrails.filter { $0.status == .breached }.map(describe).joined(
                separator: " "
            )
        default: break
        }
        let open = result.guardrails.filter { !$0.permitsProgress }
        let doubts = self.biases(result) + self.lateOutcomes(experiment)
        guard let goal = experiment.plan.goal else {
            return (doubts + (open.isEmpty ? result.guardrails : open).map(describe)).joined(
                separator: " "
            )
        }
        if experiment.plan.bandit != nil {
            return ([self.bandit(experiment.plan, result)] + doubts).joined(separator: " ")
        }
        var sentences = [self.comparison(result, goal)] + self.missingData(result, goal) + doubts
        let allAreWorse = result.goal.dropFirst().allSatisfy { $0.finding == .worse }
        if result.recommendation == .promising, !open.isEmpty {
            sentences += open.map(describe)
        } else if experiment.plan.daysMin > 0, result.biases.isEmpty,
            result.recommendation == .promising
                || result.recommendation == .keepMeasuring && allAreWorse
        {
            let days = self.days(experiment.plan.daysMin)
            sentences.append(
                self.say("The plan requires at least \(days).", "El plan exige al menos \(days).")
            )
        }
        return sentences.joined(separator: " ")
    }

    /// Why choosing `winner` is not supported by the data; `nil` if it is.
    ///
    /// Keeping the control needs no evidence, unless another variation is better.
    package func objection(to winner: String, in experiment: Experiment) -> String? {
        guard let result = experiment.result, !winner.isEmpty else { return nil }
        let hasLeader =
            !result.leader.isEmpty && result.biases.isEmpty
            && [.ship, .keepMeasuring].contains(result.recommendation)
        if hasLeader,
            result.goal.contains(where: { $0.variation == winner && $0.finding == .better })
        {
            return nil
        }
        if winner == (hasLeader ? result.leader : experiment.plan.variations.first?.variation) {
            return nil
        }
        return self.say(
            "The data do not support \(self.quoted(variation: winner)) as the winner. ",
            "Los datos no respaldan a \(self.quoted(variation: winner)) como ganadora. "
        ) + self.headline(experiment)
    }

    /// Compares the leader, or else the variation with the best estimate, with the control group.
    private func comparison(_ result: ExperimentResult, _ goal: FlagMetric) -> String {
        func gain(_ arm: ArmResult) -> Double {
            arm.difference.map { $0.estimate * goal.direction } ?? -.infinity
        }
        let arm =
            result.goal.first { $0.variation == result.leader }
            ?? result.goal.max { gain($0) < gain($1) }
        guard let arm, let difference = arm.difference, let control = result.goal.first else {
            let units = self.units(result.quality.units)
            return self.say(
                "With \(units), the data do not allow a comparison.",
                "Con \(units), los datos no permiten una comparación."
            )
        }
        let values = [arm, control].map {
            self.value($0.value, of: goal) + self.say(" with ", " con ")
                + self.quoted(variation: $0.variation)
        }
        let range = [difference.estimate, difference.lower, difference.upper].map {
            self.difference($0, of: goal)
        }
        let adjusted =
            arm.adjusted ? self.say(" adjusted for ", " ajustada por ") + goal.covariate : ""
        return self.say(
            "The goal, \(self.name(goal)), is \(values[0]) and \(values[1]). ",
            "El objetivo, \(self.name(goal)), es \(values[0]) y \(values[1]). "
        )
            + self.say(
                "The difference\(adjusted) is \(range[0]), very likely between \(range[1]) and \(range[2]).",
                "La diferencia\(adjusted) es \(range[0]), muy probablemente entre \(range[1]) y \(range[2])."
            )
            + (arm.finding == .undecided ? self.doubt(difference, arms: result.goal.count) : "")
    }

    /// Says that a difference may be chance, and why if its interval excludes zero.
    private func doubt(_ difference: ResultInterval, arms: Int) -> String {
        let text = self.say(" It may be chance", " Puede ser azar")
        guard difference.lower > 0 || difference.upper < 0 else { return text + "." }
        guard arms > 2 else {
            return text
                + self.say(
                    ": the test uses a more cautious variance than the range.",
                    ": la prueba usa una varianza más prudente que el rango."
                )
        }
        return text
            + self.say(
                ": the test includes a correction for several variations, and the range does not.",
                ": la prueba incluye una corrección por comparar varias variaciones, y el rango no."
            )
    }

    private func bandit(_ plan: ExperimentPlan, _ result: ExperimentResult) -> String {
        let chances = result.goal.compactMap { arm in
            arm.chanceToWin.map { "\(arm.variation) \(self.chance($0))" }
        }
        return self.say("Chance to be the best: ", "Probabilidad de ser la mejor: ")
            + (chances.isEmpty
                ? self.say("unknown", "desconocida") : chances.joined(separator: ", "))
            + self.say(". Traffic: ", ". Tráfico: ") + self.split(plan.variations) + "."
    }
}
