package import Flags

extension ExperimentWording {
    /// The name of its metric, or the start of its query.
    package func name(_ guardrail: Guardrail) -> String {
        if let metric = guardrail.metric {
            // Unlike a goal, a guardrail ranks the single events of a mean.
            guard let level = metric.quantile.map(FlagMetric.percentile),
                metric.aggregation == .mean
            else { return self.name(metric) }
            let event =
                metric.event == BuiltInEvent.latency.rawValue
                ? self.say("latency", "latencia") : metric.event
            return self.say("\(level) \(event)", "\(level) de \(event)")
        }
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
        guard let margin = guardrail.margin else {
            return isMaximum
                ? self.say(
                    "no significant increase against the control group",
                    "sin aumento significativo frente al grupo de control"
                )
                : self.say(
                    "no significant decrease against the control group",
                    "sin disminución significativa frente al grupo de control"
                )
        }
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
        let local =
            guardrail.offForCompany
            ? self.say(
                "; harm to one company turns the feature off for it, and pauses",
                "; un daño a una sola empresa apaga la funcionalidad para ella, y pausa"
            ) : ""
        return "\(self.name(guardrail)): \(self.limit(guardrail)); "
            + self.say("a breach ", "un incumplimiento ") + action + early + local
    }

    /// Advice for guardrails that all count errors; `nil` for others.
    package func blindSpot(of guardrails: [Guardrail]) -> String? {
        guard !guardrails.isEmpty,
            guardrails.allSatisfy({ $0.metric?.event == BuiltInEvent.error.rawValue })
        else { return nil }
        return self.say(
            "A guardrail on errors sees requests that hang only if an SDK's middleware reports them. A guardrail on latency also sees them without it.",
            "Un guardrail de errores solo ve las solicitudes colgadas si las reporta el middleware de un SDK. Un guardrail de latencia las ve también sin él."
        )
    }

    /// Advice on the harm that the guardrails of a release cannot see.
    ///
    /// - Parameter lastRollout: that of the release's last step.
    package func advice(on guardrails: [Guardrail], lastRollout: RolloutPercentage?) -> [String] {
        guard !guardrails.isEmpty else {
            return [
                self.say(
                    "This release has no guardrails, and cannot get any later.",
                    "Este lanzamiento no tiene guardrails, y no podrá tenerlos después."
                )
            ]
        }
        var advice = [self.blindSpot(of: guardrails)].compactMap(\.self)
        if guardrails.contains(where: { BuiltInEvent.alwaysCounts($0.metric?.event ?? "") }) {
            advice.append(
                self.say(
                    "A step does not count events that arrive after it. Hold each step for several times your longest timeout.",
                    "Un paso no cuenta los eventos que llegan después. Cada paso debe durar varias veces tu timeout más largo."
                )
            )
        }
        if lastRollout == .all {
            advice.append(
                self.say(
                    "The guardrails end with the release: afterwards, they do not watch the flag at 100 %.",
                    "Los guardrails terminan con el lanzamiento: después no vigilan el flag al 100 %."
                )
            )
        }
        return advice
    }

    /// The causes of a held step that no single guardrail shows, and what the step has warned of or turned off.
    package func obstacles(_ experiment: Experiment) -> [String] {
        guard let result = experiment.result else { return [] }
        let causes = result.isComparable ? self.biases(result) : [self.reason(experiment)]
        let warnings = experiment.decisions.filter {
            $0.phase == experiment.phase && ($0.action == .warn || !$0.company.isEmpty)
        }
        return causes
            + warnings.map { "\($0.time.rfc3339): \(self.sentence($0, of: experiment))" }
    }

    /// The state of a guardrail with its evidence.
    package func sentence(
        _ result: GuardrailResult,
        isRelease: Bool,
        advises: Bool = true
    ) -> String {
        "Guardrail \(self.name(result.guardrail)) (\(self.limit(result.guardrail))): \(self.name(result.status)). "
            + self.evidence(result, isRelease: isRelease, advises: advises)
    }

    /// What the leader did, and why.
    package func sentence(_ decision: SteeringDecision, of experiment: Experiment) -> String {
        let evidence =
            decision.cause == .brokenSplit
            ? [self.brokenSplit(decision.quality)]
            : decision.evidence.map {
                self.sentence(
                    $0,
                    isRelease: experiment.isRelease,
                    advises: decision.action == .warn
                )
            }
        // Each step has its own phase, so only the last one passes without changing it.
        let completes =
            decision.cause == .passed && decision.phase == experiment.phase && !experiment.isRunning
        var lead = [
            completes
                ? self.say("The release completed.", "El lanzamiento se completó.")
                : self.action(decision, isRelease: experiment.isRelease)
        ]
        if decision.isBlind {
            lead.append(
                self.say(
                    "A guardrail cannot check the feature.",
                    "Un guardrail no puede revisar la funcionalidad."
                )
            )
            let quality = decision.quality
            let units = quality.units &+ quality.unexposedUnits &+ quality.multipleExposures
            if units >= ExperimentLimits.unitsMax {
                let limit = self.units(ExperimentLimits.unitsMax)
                lead.append(
                    self.say(
                        "The measurement has reached its limit of \(limit).",
                        "La medición alcanzó su límite de \(limit)."
                    )
                )
            } else if quality.droppedEvents > 0 {
                lead.append(
                    self.say(
                        "Events were dropped. If the organization has reached its limit of units, stop another experiment.",
                        "Se descartaron eventos. Si la organización alcanzó su límite de unidades, detén otro experimento."
                    )
                )
            }
        }
        if decision.reportsLateEvents {
            let count = self.count(decision.quality.lateEvents)
            lead.append(
                self.say(
                    "\(count) events arrived after their step had ended, and no guardrail counts them. They may be errors of requests that timed out: check the metrics of the flag now.",
                    "\(count) eventos llegaron después del final de su paso, y ningún guardrail los cuenta. Pueden ser errores de solicitudes que agotaron su tiempo: revisa ahora las métricas del flag."
                )
            )
        }
        return (lead + evidence).joined(separator: " ")
    }

    /// What the leader did, without the evidence.
    package func action(_ decision: SteeringDecision, isRelease: Bool) -> String {
        switch (decision.cause, decision.action) {
        case (.passed, _): self.say("The release advanced.", "El lanzamiento avanzó.")
        case (.periodEnded, _):
            self.say("New weights: ", "Nuevos pesos: ") + self.split(decision.weights) + "."
        case (_, .rollback): self.say("The flag was rolled back.", "Se hizo rollback del flag.")
        case (_, .pause) where !decision.company.isEmpty:
            self.say(
                "An override turned the feature off for the company \(self.quoted(decision.company)), and the release was paused.",
                "Un override apagó la funcionalidad para la empresa \(self.quoted(decision.company)), y se pausó el lanzamiento."
            )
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
}

extension SteeringDecision {
    /// Whether it warns of late events, which concern no single guardrail.
    var reportsLateEvents: Bool { self.cause == .predictedBreach && self.evidence.isEmpty }
}
