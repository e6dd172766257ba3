package import Flags

extension ExperimentWording {
    /// The name of its metric, or the start of its query.
    package func name(_ guardrail: Guardrail) -> String {
        if let metric = guardrail.metric { return self.name(metric) }
        let query = guardrail.query.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            .unicodeScalars
        return String(query.prefix(80)) + (query.count > 80 ? "…" : "")
    }

    /// The state of a guardrail in a few words.
    package func name(_ status: GuardrailResult.Status) -> String {
        switch status {
        case .notApplicable: self.say("not applicable", "no aplica")
        case .passed: self.say("passed", "cumplido")
        case .undecided: self.say("undecided", "sin decidir")
        case .unknown: self.say("unknown", "desconocido")
        case .predicted: self.say("breach predicted", "incumplimiento previsto")
        case .breached: self.say("breached", "incumplido")
        }
    }

    /// What a guardrail demands, such as "at most 2 %".
    package func limit(_ guardrail: Guardrail) -> String {
        let isMaximum = guardrail.metric?.lowerIsBetter ?? true
        if let threshold = guardrail.threshold {
            let bound =
                isMaximum
                ? self.say("at most ", "como máximo ") : self.say("at least ", "como mínimo ")
            return bound + self.value(threshold, of: guardrail.metric)
        }
        let side =
            isMaximum
            ? self.say("above the control group", "por encima del grupo de control")
            : self.say("below the control group", "por debajo del grupo de control")
        guard let margin = guardrail.margin else { return self.say("not ", "no ") + side }
        let size =
            guardrail.relative
            ? self.amount(margin, .percent) + self.say(" (relative)", " (relativo)")
            : self.amount(margin, guardrail.metric?.differenceUnit ?? .plain)
        return self.say("at most \(size) \(side)", "como máximo \(size) \(side)")
    }

    /// What a guardrail demands, and what a breach does to a release or an experiment.
    package func rule(_ guardrail: Guardrail, isRelease: Bool) -> String {
        let pauses =
            isRelease
            ? self.say("pauses the release", "pausa el lanzamiento")
            : self.say("stops the experiment", "detiene el experimento")
        let action =
            switch guardrail.action {
            case .rollback: self.say("rolls the flag back", "hace rollback del flag")
            case .pause: pauses
            case .warn: self.say("raises an alert", "genera una alerta")
            }
        let early =
            guardrail.pauseOnPrediction
            ? self.say(", a predicted one ", ", uno previsto ") + pauses : ""
        return "\(self.name(guardrail)): \(self.limit(guardrail)); "
            + self.say("a breach ", "un incumplimiento ") + action + early
    }

    /// The state of a guardrail with its evidence.
    package func sentence(_ result: GuardrailResult) -> String {
        "Guardrail \(self.name(result.guardrail)) (\(self.limit(result.guardrail))): \(self.name(result.status)). "
            + self.evidence(result)
    }

    /// What was measured for a guardrail, and what it waits for.
    package func evidence(_ result: GuardrailResult) -> String {
        if result.status == .notApplicable {
            return self.say(
                "This step has no two groups to compare.",
                "Este paso no tiene dos grupos para comparar."
            )
        }
        guard let metric = result.guardrail.metric else {
            guard let value = result.value else {
                return self.say("The query has no result", "La consulta no tiene resultado")
                    + (result.problem.isEmpty ? "." : ": \(result.problem).")
            }
            return self.say("The query returned ", "La consulta devolvió ")
                + self.value(value, of: nil) + "."
        }
        if result.unreported, result.units > 0 {
            return self.unreported(metric)
                + self.say(
                    " Check its name, and that the application tracks it.",
                    " Verifica su nombre y que la aplicación lo registre."
                )
        }
        var text = self.measurement(result, metric)
        if let bounds = result.bounds {
            let isAbsolute = result.guardrail.threshold != nil
            let ends = [bounds.lower, bounds.upper].map {
                isAbsolute
                    ? self.value(metric.unit == .plain ? $0 : max(0, $0), of: metric)
                    : self.difference($0, of: metric)
            }
            text +=
                isAbsolute
                ? self.say(" The true value", " El valor real")
                : self.say(" The difference", " La diferencia")
            text += self.say(
                " is very likely between \(ends[0]) and \(ends[1]).",
                " está muy probablemente entre \(ends[0]) y \(ends[1])."
            )
        }
        if result.status == .predicted {
            let units = self.units(result.breachAtUnits)
            text += self.say(
                " If this continues, the breach is confirmed at about \(units).",
                " Si sigue así, el incumplimiento se confirma con unas \(units)."
            )
        } else if result.status == .unknown, result.units < Comparison.unitsMin {
            text +=
                self.say(" It needs at least ", " Necesita al menos ")
                + self.units(Comparison.unitsMin) + "."
        } else if result.status == .unknown || result.status == .undecided {
            text += self.say(" It needs more units or events.", " Necesita más unidades o eventos.")
        }
        return text
    }

    /// What the leader did, and why.
    package func sentence(_ decision: SteeringDecision, of experiment: Experiment) -> String {
        let evidence =
            decision.cause == .brokenSplit
            ? [self.brokenSplit(decision.quality)] : decision.evidence.map(self.sentence)
        return ([self.action(decision, isRelease: experiment.isRelease)] + evidence).joined(
            separator: " "
        )
    }

    /// What the leader did, without the evidence.
    package func action(_ decision: SteeringDecision, isRelease: Bool) -> String {
        switch (decision.cause, decision.action) {
        case (.passed, _): self.say("The release advanced.", "El lanzamiento avanzó.")
        case (.periodEnded, _):
            self.say("New weights: ", "Nuevos pesos: ") + self.split(decision.weights) + "."
        case (_, .rollback): self.say("The flag was rolled back.", "Se hizo rollback del flag.")
        case (_, .pause) where isRelease:
            self.say("The release was paused.", "Se pausó el lanzamiento.")
        case (_, .pause): self.say("The experiment was stopped.", "Se detuvo el experimento.")
        default: self.say("Warning; nothing was stopped.", "Advertencia; no se detuvo nada.")
        }
    }

    /// Such as "off 50 %, on 50 %".
    package func split(_ weights: [WeightedVariation]) -> String {
        weights.map {
            "\($0.variation) \(self.percent(Double($0.weight) / Double(WeightedVariation.total)))"
        }.joined(separator: ", ")
    }

    private func measurement(_ result: GuardrailResult, _ metric: FlagMetric) -> String {
        let (name, units) = (result.variation, self.units(result.units))
        guard result.value != nil else {
            return self.say(
                "Nothing was measured with \"\(name)\" (\(units)).",
                "No se midió nada con \"\(name)\" (\(units))."
            )
        }
        let value = self.value(result.value, of: metric)
        let text = self.say(
            "Measured \(value) with \"\(name)\"",
            "Se midió \(value) con \"\(name)\""
        )
        if result.recentEvents > 0 {
            let events = self.count(result.recentEvents)
            return text
                + self.say(
                    " in \(events) events of the last minute.",
                    " en \(events) eventos del último minuto."
                )
        }
        guard result.guardrail.threshold == nil else { return "\(text) (\(units))." }
        let control = self.value(result.controlValue, of: metric)
        return "\(text) (\(units)), \(control) "
            + self.say("in the control group", "en el grupo de control")
            + " (\(self.units(result.controlUnits)))."
    }
}
