internal import FlagStore
package import Flags

extension ExperimentWording {
    /// The measurements of a guardrail in both groups, what it waits for, and what one can do.
    ///
    /// - Parameter advises: whether the step still waits for a person.
    package func evidence(
        _ result: GuardrailResult,
        isRelease: Bool,
        advises: Bool = true
    ) -> String {
        if result.status == .notApplicable, !result.lacksControl {
            return self.say(
                "This step has no two groups to compare.",
                "Este paso no tiene dos grupos para comparar."
            )
        }
        guard let metric = result.guardrail.metric else { return self.reading(result) }
        if result.unreported { return self.untracked(metric) }
        let tested = result.guardrail.testedMetric
        let sentences = [
            self.percentile(result.guardrail),
            self.measurement(result, tested, isRelease: isRelease), self.cap(metric),
            self.typical(result, tested), self.proof(result, tested), self.bounds(result, tested),
            self.tolerance(result, tested),
            self.explanation(result), isRelease && advises ? self.remedy(result) : nil,
            // Results of earlier releases have their reason in words.
            result.problem.isEmpty ? nil : "(\(result.problem))",
        ]
        return sentences.compactMap(\.self).joined(separator: " ")
    }

    /// Says which share the figures of a percentile with a threshold are.
    private func percentile(_ guardrail: Guardrail) -> String? {
        guard let share = guardrail.exceedance else { return nil }
        let limit = self.value(guardrail.threshold, of: guardrail.metric)
        let allowed = self.value(share.threshold, of: share.metric)
        let ranked =
            guardrail.metric?.aggregation != .mean
            ? self.say("units", "las unidades")
            : guardrail.metric?.event == BuiltInEvent.latency.rawValue
                ? self.say("requests", "las solicitudes") : self.say("values", "los valores")
        return self.say(
            "At most \(allowed) of the \(ranked) may be beyond \(limit).",
            "Como máximo el \(allowed) de \(ranked) puede estar más allá de \(limit)."
        )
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
            ) + self.value($0, of: metric) + "."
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

    /// The slice that a result is about, such as `Company "globex"`; `nil` for everybody.
    package func slice(of result: GuardrailResult) -> String? {
        let name = self.quoted(result.slice?.name ?? "")
        return switch result.slice?.kind ?? (result.recentEvents > 0 ? .recent : nil) {
        case nil: nil
        case .recent: self.say("Last minute", "Último minuto")
        case .variation: self.say("Variation \(name)", "Variación \(name)")
        case .plan: "Plan \(name)"
        case .region: self.say("Region \(name)", "Región \(name)")
        case .company: self.say("Company \(name)", "Empresa \(name)")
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
        let (value, slice) = (self.value(result.value, of: metric), self.slice(of: result))
        var text =
            slice.map { self.say("\($0): \(value) with \(name)", "\($0): \(value) con \(name)") }
            ?? self.say("Measured \(value) with \(name)", "Se midió \(value) con \(name)")
        if result.value == nil {
            text = self.say("Nothing was measured with \(name)", "No se midió nada con \(name)")
        }
        text += " (\(units(result.units)))"
        guard let control = result.controlValue.map({ self.value($0, of: metric) }) else {
            return text
                + (slice == nil
                    ? self.say(", nothing in the control group.", ", nada en el grupo de control.")
                    : ".")
        }
        return "\(text), \(control) " + self.say("in the control group", "en el grupo de control")
            + " (\(units(result.controlUnits)))."
    }

    /// The values of a typical unit, if the figures of all events look harmless.
    private func typical(_ result: GuardrailResult, _ metric: FlagMetric) -> String? {
        guard result.status == .breached || [.pointsToHarm, .overLimit].contains(result.reason),
            let inputs = result.inputs,
            let feature = inputs.feature, result.reason != .missingValues,
            HarmTest(result.guardrail, inputs)?.exceedsLimit(
                feature.value,
                beside: result.controlValue
            ) == false
        else { return nil }
        let values = [feature.typicalValue, inputs.control?.typicalValue].map {
            self.value($0, of: metric)
        }
        return self.say(
            "Busy units or outliers hide the harm: the mean unit has \(values[0]), against \(values[1]).",
            "Unidades muy activas o valores atípicos ocultan el daño: la unidad media tiene \(values[0]), frente a \(values[1])."
        )
    }

    /// The table of the exact test, where it has found something.
    private func proof(_ result: GuardrailResult, _ metric: FlagMetric) -> String? {
        guard result.proof == nil else {
            return self.say(
                "Harm is proven in a larger group, and the other units are well.",
                "El daño está probado en un grupo mayor, y las demás unidades están bien."
            )
        }
        guard let inputs = result.inputs, result.isProvenByCut || result.reason == .pointsToHarm,
            let cut = inputs.cut, let feature = inputs.feature, let control = inputs.control
        else { return nil }
        let limit = self.value(cut, of: metric)
        let side =
            metric.lowerIsBetter
            ? self.say("above \(limit)", "más de \(limit)")
            : self.say("below \(limit)", "menos de \(limit)")
        let (some, all) = (self.count(feature.unitsBeyond), self.units(feature.units))
        let (few, others) = (self.count(control.unitsBeyond), self.count(control.units))
        let odds = self.odds(inputs.pValue)
        return self.say(
            "\(some) of these \(all) are \(side), against \(few) of \(others); chance gives that at most once in \(odds) times.",
            "\(some) de estas \(all) tienen \(side), frente a \(few) de \(others); el azar lo produce como máximo una de cada \(odds) veces."
        )
    }

    /// The number of times in which something of this probability happens once.
    func odds(_ probability: Double?) -> String {
        self.count(Int(1 / max(probability ?? 1, 1e-12)))
    }

    private func bounds(_ result: GuardrailResult, _ metric: FlagMetric) -> String? {
        guard let bounds = result.bounds, !result.isProvenByCut
        else { return nil }
        let isAbsolute = result.guardrail.threshold != nil
        let ends = [bounds.lower, bounds.upper].map {
            isAbsolute
                ? self.value(metric.unit == .plain ? $0 : max(0, $0), of: metric)
                : self.difference($0, of: metric)
        }
        guard result.reason != .unproven else {
            let worst = ends[metric.lowerIsBetter ? 1 : 0]
            return isAbsolute
                ? self.say(
                    "Not ruled out: a true value of \(worst).",
                    "No se descarta: un valor real de \(worst)."
                )
                : self.say(
                    "Not ruled out: a difference of \(worst).",
                    "No se descarta: una diferencia de \(worst)."
                )
        }
        return
            (isAbsolute
            ? self.say("The true value", "El valor real")
            : self.say("The difference", "La diferencia"))
            + self.say(
                " is very likely between \(ends[0]) and \(ends[1]).",
                " está muy probablemente entre \(ends[0]) y \(ends[1])."
            )
    }

    private func tolerance(_ result: GuardrailResult, _ metric: FlagMetric) -> String? {
        guard let tolerance = result.tolerance else { return nil }
        let size = self.amount(tolerance, metric.differenceUnit)
        let text = self.say("The tolerance is \(size)", "La tolerancia es de \(size)")
        if result.status == .passed {
            return text + self.say("; greater harm is ruled out.", "; se descarta un daño mayor.")
        }
        guard result.status == .breached, result.guardrail.margin == nil else { return text + "." }
        return self.say(
            "Without a margin, any significant harm is a breach.",
            "Sin margen, todo daño significativo es un incumplimiento."
        )
    }
}

extension GuardrailResult {
    /// Whether the comparison of the groups has proven the breach, and not the threshold alone.
    fileprivate var isProvenByCut: Bool {
        self.status == .breached && self.reason == nil
            && self.inputs.map { $0.pValue <= $0.alpha } == true
    }
}
