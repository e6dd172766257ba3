internal import FlagStore
package import Flags

extension ExperimentWording {
    /// The measurements of a guardrail in both groups, and what it waits for.
    package func evidence(_ result: GuardrailResult, isRelease: Bool) -> String {
        if result.status == .notApplicable, !result.lacksControl {
            return self.say(
                "This step has no two groups to compare.",
                "Este paso no tiene dos grupos para comparar."
            )
        }
        guard let metric = result.guardrail.metric else { return self.reading(result) }
        if result.unreported, result.units > 0 {
            return self.untracked(metric)
        }
        if result.doubt == .errorsAfterEnd { return self.explanation(.errorsAfterEnd, result) }
        if let share = result.guardrail.exceedance {
            return self.percentile(result, share, isRelease: isRelease)
        }
        let figures = [
            self.measurement(result, metric, isRelease: isRelease), self.cap(metric),
            self.control(result, metric), self.bounds(result, metric),
            self.tolerance(result, metric),
        ]
        let advice =
            result.doubt.map {
                [self.explanation($0, result), self.remedy($0, result, isRelease: isRelease)]
            }
            ?? [self.outliers(result), self.outlook(result, metric)]
        return (figures + advice).compactMap { $0 }.joined(separator: " ")
    }

    private func percentile(
        _ result: GuardrailResult,
        _ share: Guardrail,
        isRelease: Bool
    ) -> String {
        let limit = self.value(result.guardrail.threshold, of: result.guardrail.metric)
        let allowed = self.value(share.threshold, of: share.metric)
        var figures = result
        figures.guardrail = share
        return self.say(
            "At most \(allowed) of the units may be beyond \(limit). ",
            "Como máximo el \(allowed) de las unidades puede estar más allá de \(limit). "
        ) + self.evidence(figures, isRelease: isRelease)
    }

    private func untracked(_ metric: FlagMetric) -> String {
        guard BuiltInEvent(rawValue: metric.event) == nil else {
            return self.unreported(metric)
                + self.say(
                    " Check that the application tracks it. ",
                    " Verifica que la aplicación lo registre. "
                ) + self.crashAdvice
        }
        return self.unreported(metric)
            + self.say(
                " Check its name, and that the application tracks it.",
                " Verifica su nombre y que la aplicación lo registre."
            )
    }

    private func cap(_ metric: FlagMetric) -> String? {
        metric.cap.map {
            self.say(
                "The value of each unit is capped at ",
                "El valor de cada unidad tiene un tope de "
            )
                + self.value($0, of: metric) + "."
        }
    }

    private func reading(_ result: GuardrailResult) -> String {
        let problem = result.problem.isEmpty ? "." : ": \(result.problem)."
        let returned = self.say("The query returned ", "La consulta devolvió ")
        if let value = result.value { return returned + self.value(value, of: nil) + problem }
        return switch result.status {
        case .breached: returned + "+Inf."
        case .passed: returned + "-Inf."
        default: self.say("The query has no result", "La consulta no tiene resultado") + problem
        }
    }

    private func measurement(
        _ result: GuardrailResult,
        _ metric: FlagMetric,
        isRelease: Bool
    ) -> String {
        func units(_ count: UInt64) -> String {
            self.units(count)
                + (metric.aggregation == .mean ? self.say(" with a value", " con un valor") : "")
        }
        // The arm of a release holds all variations that the rollout serves.
        let name =
            isRelease
            ? self.say("the feature", "la funcionalidad") : self.quoted(variation: result.variation)
        let value = self.value(result.value, of: metric)
        var text =
            result.value == nil
            ? self.say("Nothing was measured with \(name)", "No se midió nada con \(name)")
            : self.say("Measured \(value) with \(name)", "Se midió \(value) con \(name)")
        let events = self.count(result.recentEvents)
        text +=
            result.recentEvents == 0
            ? " (\(units(result.units)))"
            : self.say(
                " in \(events) events of the last minute",
                " en \(events) eventos del último minuto"
            )
        let control =
            result.controlValue.map { self.value($0, of: metric) } ?? self.say("nothing", "nada")
        return "\(text), \(control) "
            + self.say("in the control group", "en el grupo de control")
            + " (\(units(result.controlUnits)))."
    }

    /// Says that the control group is beyond a threshold too.
    private func control(_ result: GuardrailResult, _ metric: FlagMetric) -> String? {
        guard let threshold = result.guardrail.threshold, let control = result.controlValue,
            let value = result.value, result.status != .passed,
            (threshold - control) * metric.direction > 0
        else { return nil }
        guard (control - value) * metric.direction <= 0.2 * abs(control) else {
            return self.say(
                "The control group is beyond the threshold too, but by less.",
                "El grupo de control también está fuera del umbral, aunque por menos."
            )
        }
        return self.say(
            "The control group is about as bad or worse, so the feature may not be the cause.",
            "El grupo de control está igual de mal o peor, así que la causa puede no ser la funcionalidad."
        )
    }

    private func bounds(_ result: GuardrailResult, _ metric: FlagMetric) -> String? {
        guard let bounds = result.bounds else { return nil }
        let isAbsolute = result.guardrail.threshold != nil
        let ends = [bounds.lower, bounds.upper].map {
            isAbsolute
                ? self.value(metric.unit == .plain ? $0 : max(0, $0), of: metric)
                : self.difference($0, of: metric)
        }
        let subject =
            isAbsolute
            ? self.say("The true value", "El valor real")
            : self.say("The difference", "La diferencia")
        return subject
            + self.say(
                " is very likely between \(ends[0]) and \(ends[1]).",
                " está muy probablemente entre \(ends[0]) y \(ends[1])."
            )
    }

    private func tolerance(_ result: GuardrailResult, _ metric: FlagMetric) -> String? {
        guard let tolerance = result.tolerance else { return nil }
        let size = self.amount(tolerance, metric.differenceUnit)
        let text = self.say("The tolerance is \(size)", "La tolerancia es de \(size)")
        return switch result.status {
        case .passed where result.doubt != nil:
            text
                + self.say(
                    "; only the counted events rule out greater harm.",
                    "; solo los eventos contados descartan un daño mayor."
                )
        case .passed:
            text + self.say("; greater harm is ruled out.", "; se descarta un daño mayor.")
        case .breached where result.guardrail.margin == nil:
            text
                + self.say(
                    "; without a margin, any significant harm is a breach.",
                    "; sin margen, todo daño significativo es un incumplimiento."
                )
        case .undecided, .unknown:
            text
                + self.say(
                    "; greater harm is not ruled out yet.",
                    "; aún no se descarta un daño mayor."
                )
        default: text + "."
        }
    }

    private func outliers(_ result: GuardrailResult) -> String? {
        if result.blockingUnits > 0 {
            let units = self.units(result.blockingUnits)
            return self.say(
                "It would pass without the extremes of \(units). If they are no harm, give the metric a cap.",
                "Se cumpliría sin los extremos de \(units). Si no son un daño, agrega un tope (cap) a la métrica."
            )
        }
        guard result.cappedUnits > 0 else { return nil }
        let units = self.units(result.cappedUnits)
        return self.say(
            "These figures cap the extremes of \(units).",
            "Estas cifras limitan los extremos de \(units)."
        )
    }

    private func outlook(_ result: GuardrailResult, _ metric: FlagMetric) -> String? {
        func needs(_ units: Int) -> String {
            self.say("It needs at least ", "Necesita al menos ") + self.units(units) + "."
        }
        switch result.status {
        case .predicted where result.breachAtUnits == 0:
            return self.say(
                "This looks like a total failure, but a group has too few units to confirm it. Check the feature now.",
                "Parece una falla total, pero un grupo tiene muy pocas unidades para confirmarla. Revisa la funcionalidad ahora."
            )
        case .predicted:
            let units = self.units(result.breachAtUnits)
            return self.say(
                "If this continues, the breach is confirmed at about \(units).",
                "Si sigue así, el incumplimiento se confirma con unas \(units)."
            )
        case .notApplicable:
            return self.say(
                "Without a control group, only a threshold can roll the flag back.",
                "Sin grupo de control, solo un umbral puede hacer rollback del flag."
            )
        case .unknown
        where metric.aggregation == .mean && result.value ?? result.controlValue == nil:
            return self.untracked(metric)
        case .unknown where result.units == 0 && result.controlUnits == 0:
            return needs(Comparison.unitsMin) + " " + self.crashAdvice
        case .unknown where result.units < Comparison.unitsMin: return needs(Comparison.unitsMin)
        case .undecided
        where result.guardrail.threshold ?? result.guardrail.margin == nil
            && result.units < Tolerance.unitsMin:
            return needs(Tolerance.unitsMin)
        case .undecided where result.units < Comparison.unitsMin: return needs(Comparison.unitsMin)
        case .unknown, .undecided:
            return self.say("It needs more units or events.", "Necesita más unidades o eventos.")
        case .passed, .breached: return nil
        }
    }
}
