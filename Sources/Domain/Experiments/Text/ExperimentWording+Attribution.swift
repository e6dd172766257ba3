package import Flags

/// Which outcomes count, and whether units kept their variation.
extension ExperimentWording {
    /// How outcomes count in a plan with a conversion window of so many seconds.
    package func window(seconds: UInt32, of goal: FlagMetric) -> String {
        let length = HoldText.text(milliseconds: Int64(seconds) * 1_000) ?? ""
        guard !goal.timedEvents.isEmpty else {
            return self.say(
                "All events of the goal count. A decision uses the units that were first exposed at least \(length) ago.",
                "Cuentan todos los eventos del objetivo. Una decisión usa las unidades expuestas por primera vez hace al menos \(length)."
            )
        }
        return self.say(
            "The goal counts for \(length) from a unit's first exposure. A decision uses the units whose window has ended.",
            "El objetivo cuenta durante \(length) desde la primera exposición de cada unidad. Una decisión usa las unidades cuya ventana terminó."
        )
    }

    /// The check of the method that counts outcomes; `nil` for a release whose events always count.
    func outcomes(_ experiment: Experiment) -> TrustCheck? {
        let plan = experiment.plan
        guard let result = experiment.result, plan.goal != nil || !plan.timedEvents.isEmpty else {
            return nil
        }
        let question = self.say("Are the outcomes complete?", "¿Están completos los resultados?")
        guard plan.hasWindow else {
            let detail = self.say(
                "It started before the cluster had conversion windows, and keeps its method: all outcomes count, even those before a unit's first exposure, and late ones can change the result.",
                "Empezó antes de que el clúster tuviera ventanas de conversión y conserva su método: cuentan todos los resultados, incluso los anteriores a la primera exposición, y los tardíos pueden cambiar la conclusión."
            )
            return TrustCheck(question: question, detail: detail, answer: .unknown)
        }
        let (early, late) = (
            self.count(result.quality.outcomesBeforeExposure),
            self.count(result.quality.outcomesAfterWindow)
        )
        var sentences = [
            plan.goal.map { self.window(seconds: plan.windowSeconds, of: $0) }
                ?? self.say(
                    "Outcomes count from a unit's first exposure.",
                    "Los resultados cuentan desde la primera exposición de cada unidad."
                ),
            self.say(
                "Excluded before the exposure: \(early).",
                "Excluidos antes de la exposición: \(early)."
            ),
        ]
        if plan.goal != nil {
            sentences.append(
                self.say(
                    "Excluded after the window: \(late).",
                    "Excluidos después de la ventana: \(late)."
                )
            )
        }
        let biases = self.biases(result, among: [.outcomesBeforeExposure, .outcomesAfterWindow])
        let answer: TrustCheck.Answer =
            !biases.isEmpty || result.provisional && !experiment.isRunning
            ? .no
            : result.provisional
                ? .notYet : result.quality.units == 0 && plan.bandit == nil ? .unknown : .yes
        return TrustCheck(
            question: question,
            detail: (sentences + biases + self.lateOutcomes(experiment)).joined(separator: " "),
            answer: answer
        )
    }

    /// How later outcomes affect the figures, if they do.
    func lateOutcomes(_ experiment: Experiment) -> [String] {
        guard let result = experiment.result else { return [] }
        let open = self.units(result.quality.openUnits)
        guard result.provisional else {
            let text = self.say(
                "The figures leave out \(open) with an open window.",
                "Las cifras omiten \(open) con la ventana abierta."
            )
            return result.quality.openUnits > 0 ? [text] : []
        }
        let units = experiment.plan.bandit == nil ? open : self.say("units", "unidades")
        return [
            self.say(
                "The figures are provisional: they include \(units) with an open window, whose late outcomes can reverse them.",
                "Las cifras son provisionales: incluyen \(units) con la ventana abierta, cuyos resultados tardíos pueden invertirlas."
            )
        ]
    }

    /// The check that no unit got several variations.
    func separation(_ experiment: Experiment, _ quality: DataQuality) -> TrustCheck {
        var detail = self.overlap(quality)
        if !experiment.disruptions.isEmpty {
            detail +=
                self.say(
                    " These changes can have moved units: ",
                    " Estos cambios pueden haber movido unidades: "
                )
                + experiment.disruptions.map(self.disruption).joined(separator: "; ") + "."
        }
        let isInDoubt =
            quality.units == 0 || quality.movedUnits > 0 || quality.reassignedUnits > 0
            || !experiment.disruptions.isEmpty
        return TrustCheck(
            question: self.say(
                "Did the groups stay separate?",
                "¿Se mantuvieron separados los grupos?"
            ),
            detail: detail,
            answer: quality.hasManyMultipleExposures ? .no : isInDoubt ? .unknown : .yes
        )
    }

    /// The units that changed their variation and still count; empty if there are none.
    func moves(_ quality: DataQuality) -> String {
        let count = quality.movedUnits &+ quality.reassignedUnits
        guard count > 0 else { return "" }
        let weights = quality.reassignedUnits > 0 ? self.say("new weights, ", "nuevos pesos, ") : ""
        return self.say(
            " Units that got another variation through \(weights)an override, a rule, the audience, a prerequisite or a pause: \(self.count(count)). They stay in their first group, so differences look smaller.",
            " Unidades que recibieron otra variación por \(weights)un override, una regla, la audiencia, un prerrequisito o una pausa: \(self.count(count)). Siguen en su primer grupo, así que las diferencias parecen menores."
        )
    }

    private func disruption(_ change: Experiment.Disruption) -> String {
        let subject =
            change.flag.isEmpty
            ? self.say("segment ", "segmento ") + change.segment
            : "flag \(change.flag) (\(change.fields.joined(separator: ", ")))"
        return "\(subject), \(change.time.rfc3339)"
    }
}
