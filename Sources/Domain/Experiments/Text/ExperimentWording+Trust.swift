package import Flags
internal import Statistics

/// One question about whether a result can be trusted.
package struct TrustCheck: Hashable, Sendable {
    /// `yes` is always the good answer.
    package enum Answer: Hashable, Sendable {
        case yes, no, notYet, unknown
    }

    package let question: String
    package let detail: String
    package let answer: Answer
}

extension ExperimentWording {
    /// The answer in a word or two.
    package func name(_ answer: TrustCheck.Answer) -> String {
        switch answer {
        case .yes: self.say("yes", "sí")
        case .no: "no"
        case .notYet: self.say("not yet", "aún no")
        case .unknown: self.say("unknown", "no se sabe")
        }
    }

    /// The checks of the split, the data and the length.
    package func trustChecks(_ experiment: Experiment, now: Timestamp) -> [TrustCheck] {
        guard let result = experiment.result, !experiment.plan.metrics.isEmpty else { return [] }
        let quality = result.quality
        let biases = self.biases(result, among: [.lateEvents, .unexposedUnits])
        let period =
            experiment.plan.bandit == nil
            ? ""
            : self.say(
                "Only the current period counts here. ",
                "Aquí cuenta solo el periodo actual. "
            )
        let lost = [quality.droppedEvents, quality.lateEvents, quality.unexposedUnits].map(
            self.count
        )
        let split = TrustCheck(
            question: self.say(
                "Were the units divided as planned?",
                "¿Se repartieron las unidades según el plan?"
            ),
            detail: period + self.sizes(quality),
            answer: quality.sampleRatioPValue == nil
                ? .unknown : quality.hasBrokenSplit ? .no : .yes
        )
        let missesErrors = result.guardrails.contains { $0.reason == .unexposedUnits }
        let accepted = TrustCheck(
            question: self.say(
                "Were all events accepted?",
                "¿Se aceptaron todos los eventos?"
            ),
            detail: self.say(
                "Dropped events: \(lost[0]). Late events: \(lost[1]). Units without an exposure: \(lost[2]).",
                "Eventos descartados: \(lost[0]). Eventos tardíos: \(lost[1]). Unidades sin exposición: \(lost[2])."
            ) + (quality.droppedEvents > 0 ? " " + self.dropCauses(experiment.plan) : "")
                + (biases + self.uncountedEnd(experiment)).map { " " + $0 }.joined(),
            answer: quality.droppedEvents > 0 || !biases.isEmpty || missesErrors ? .no : .yes
        )
        var checks =
            quality.arms.count { $0.share > 0 } > 1
            ? [split, self.separation(experiment, quality), accepted] : [accepted]
        checks += [self.outcomes(experiment), self.method(experiment)].compactMap(\.self)
        guard !experiment.isRelease, experiment.plan.bandit == nil else { return checks }
        let looks = TrustCheck(
            question: self.say(
                "Is it safe to look at any time?",
                "¿Se puede mirar en cualquier momento?"
            ),
            detail: self.say(
                "The ranges are widened, so that frequent looks do not create a winner.",
                "Los rangos son más amplios, para que mirar seguido no produzca una ganadora."
            ) + self.tuning(experiment.plan),
            answer: .yes
        )
        return checks + [self.length(experiment, now: now), looks]
    }

    private func uncountedEnd(_ experiment: Experiment) -> [String] {
        guard experiment.isRelease, !experiment.isRunning else { return [] }
        return [
            self.say(
                "Events that arrive after the release has ended are in the metrics of the flag, and may be missing here.",
                "Los eventos que llegan tras el final del lanzamiento están en las métricas del flag, y pueden faltar aquí."
            )
        ]
    }

    func brokenSplit(_ quality: DataQuality) -> String {
        self.say(
            "The groups do not have their planned sizes. ",
            "Los grupos no tienen el tamaño planificado. "
        ) + self.sizes(quality)
            + self.say(
                " Look for a crash, redirect or cache that loses the exposures of one variation.",
                " Busca una falla, redirección o caché que pierda las exposiciones de una variación."
            )
    }

    func overlap(_ quality: DataQuality) -> String {
        self.say(
            "Units excluded because they got several variations: ",
            "Unidades excluidas por recibir varias variaciones: "
        ) + self.count(quality.multipleExposures) + "." + self.moves(quality)
    }

    private func tuning(_ plan: ExperimentPlan) -> String {
        guard plan.plannedUnits == 0 else { return "" }
        let units = self.units(Int(SequentialTest.defaultTuning))
        return self.say(
            " No size was planned, so they are tuned for \(units). At a very different size, a planned size gives narrower ranges.",
            " No se planificó un tamaño, así que están ajustados para \(units). Con un tamaño muy distinto, planificarlo da rangos más estrechos."
        )
    }

    private func sizes(_ quality: DataQuality) -> String {
        let counted = quality.arms.map { self.count($0.units) }.joined(separator: " / ")
        let planned = quality.arms.map { self.percent($0.share) }.joined(separator: " / ")
        let text = self.say(
            "Planned \(planned), counted \(counted). ",
            "Plan: \(planned); conteo: \(counted). "
        )
        guard let chance = quality.sampleRatioPValue.map(self.chance) else {
            return text + self.say("That is too few for a test.", "Son muy pocas para una prueba.")
        }
        return text
            + self.say(
                "Chance alone deviates that much in \(chance) of cases.",
                "El azar se desvía tanto en \(chance) de los casos."
            )
    }

    private func length(_ experiment: Experiment, now: Timestamp) -> TrustCheck {
        let (plan, days) = (experiment.plan, experiment.days(at: now))
        let units = experiment.result?.measuredUnits ?? 0
        let counted =
            self.units(units)
            + (plan.goal?.aggregation == .mean ? self.say(" with a value", " con un valor") : "")
        let planned =
            (plan.daysMin > 0 ? [self.days(plan.daysMin)] : [])
            + (plan.plannedUnits > 0 ? [self.units(plan.plannedUnits)] : [])
        // A sequential test can decide before the planned size.
        let isDecided = [.ship, .keepControl].contains(experiment.result?.recommendation)
        let early =
            isDecided && units < plan.plannedUnits
            ? self.say(
                " The difference is clear before the planned size.",
                " La diferencia es clara antes del tamaño planificado."
            ) : ""
        let isEnough = isDecided || days >= plan.daysMin && units >= plan.plannedUnits
        return TrustCheck(
            question: self.say("Did it run long enough?", "¿Duró lo suficiente?"),
            detail: "\(self.days(days)), \(counted). "
                + (planned.isEmpty
                    ? self.say("No length was planned.", "No se planificó la duración.")
                    : "Plan: \(planned.joined(separator: ", "))." + early),
            answer: planned.isEmpty
                ? .unknown : isEnough ? .yes : experiment.isRunning ? .notYet : .no
        )
    }
}
