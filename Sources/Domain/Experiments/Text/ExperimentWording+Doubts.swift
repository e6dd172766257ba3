internal import FlagStore
internal import Flags

extension ExperimentWording {
    /// The reason why the figures cannot rule out harm.
    func explanation(_ doubt: GuardrailDoubt, _ result: GuardrailResult) -> String {
        let figures = result.doubtedFigures
        let found = self.amount(figures.found, .plain)
        let expected = self.amount(figures.expected, .plain)
        let (share, usual) = (self.percent(figures.found), self.percent(figures.expected))
        let text =
            switch doubt {
            case .missingValues:
                self.say(
                    "Significantly more units lack a value than in the control group, and that may be the harm.",
                    "Hay significativamente más unidades sin valor que en el grupo de control, y ese puede ser el daño."
                )
            case .fewerValues:
                self.say(
                    "Each unit reports significantly fewer values than in the control group. Requests may hang.",
                    "Cada unidad reporta significativamente menos valores que en el grupo de control. Puede haber solicitudes colgadas."
                )
            case .missingValuesAlone:
                self.say(
                    "Only \(share) of the units have a value, where \(usual) are expected. Requests may hang.",
                    "Solo el \(share) de las unidades tiene un valor, y se espera el \(usual). Puede haber solicitudes colgadas."
                )
            case .unansweredEvaluations:
                self.say(
                    "There are \(found) values per evaluation, against \(expected) in the control group. Requests may hang and be repeated.",
                    "Hay \(found) valores por evaluación, frente a \(expected) en el grupo de control. Puede haber solicitudes que se cuelgan y se repiten."
                )
            case .unansweredEvaluationsAlone:
                self.say(
                    "There are only \(found) values per evaluation, and no control group shows that this is usual. Requests may hang.",
                    "Solo hay \(found) valores por evaluación, y ningún grupo de control muestra que sea lo habitual. Puede haber solicitudes colgadas."
                )
            case .valuesUnderWay:
                self.say(
                    "It waits for values that may still be under way.",
                    "Espera valores que aún pueden estar en camino."
                )
            case .unequalEvaluations:
                self.say(
                    "A unit has \(found) evaluations, against \(expected) in the control group. That flatters the rate, so these figures assume \(expected) in both groups.",
                    "Una unidad tiene \(found) evaluaciones, frente a \(expected) en el grupo de control. Eso favorece a la tasa, así que estas cifras suponen \(expected) en ambos grupos."
                )
            case .unevenEvaluations:
                self.say(
                    "A unit has \(found) evaluations, against \(expected) in the control group. Unless the feature reads the flag that often on purpose, requests may hang and be repeated; this guardrail cannot tell.",
                    "Una unidad tiene \(found) evaluaciones, frente a \(expected) en el grupo de control. Salvo que la funcionalidad lea el flag esas veces a propósito, puede haber solicitudes que se cuelgan y se repiten; este guardrail no puede distinguirlo."
                )
            case .unexposedUnits:
                self.say(
                    "It does not pass with the events of \(self.units(Int(exactly: figures.found) ?? 0)) without an exposure, which no group counts. Check that events and evaluations have the same targeting key.",
                    "No se cumple con los eventos de \(self.units(Int(exactly: figures.found) ?? 0)) sin exposición, que ningún grupo cuenta. Verifica que los eventos y las evaluaciones tengan la misma targeting key."
                )
            case .busyUnits:
                self.say(
                    "The maximum is far exceeded, but by too few busy units to prove that the feature is the cause. Check them now, and roll the flag back if it is.",
                    "El máximo se supera por mucho, pero en muy pocas unidades de gran actividad para probar que la causa es la funcionalidad. Revísalas ahora y, si lo es, haz rollback del flag."
                )
            case .worseThanEarlierControl: self.worseThanEarlierControl(result)
            case .failingVariation: self.failingVariation(result)
            case .uncountedErrors: self.uncountedErrors(result)
            case .errorsWithoutAttributes: self.errorsWithoutAttributes(result)
            case .overlap: self.overlapExplanation(result)
            case .cap: self.capExplanation(result.guardrail)
            case .errorsAfterEnd: self.errorsAfterEnd(result)
            }
        guard result.blockingUnits > 0 else { return text }
        return text + self.say(" This concerns ", " Esto afecta a ")
            + self.units(result.blockingUnits) + "."
    }

    private func overlapExplanation(_ result: GuardrailResult) -> String {
        guard result.status == .breached else {
            return self.say(
                "It does not pass with the units that also got another variation, such as by a fallback.",
                "No se cumple con las unidades que también recibieron otra variación, por ejemplo como respaldo."
            )
        }
        return self.say(
            "These figures include units that also got another variation, such as by a fallback.",
            "Estas cifras incluyen unidades que también recibieron otra variación, por ejemplo como respaldo."
        )
    }

    private func worseThanEarlierControl(_ result: GuardrailResult) -> String {
        let control = self.value(result.doubtedFigures.expected, of: result.guardrail.metric)
        return self.say(
            "That is clearly worse than the \(control) of the control group in an earlier step. The comparison is not randomized, so the cause may be another one.",
            "Es claramente peor que el valor de \(control) del grupo de control en un paso anterior. La comparación no es aleatoria, así que la causa puede ser otra."
        )
    }

    private func failingVariation(_ result: GuardrailResult) -> String {
        self.say(
            "The variation \(self.quoted(variation: result.variation)) alone clearly exceeds the limit, with \(self.errors(result)).",
            "La variación \(self.quoted(variation: result.variation)) por sí sola supera el límite con claridad, con \(self.errors(result))."
        )
    }

    private func uncountedErrors(_ result: GuardrailResult) -> String {
        self.say(
            "The usage of the feature has \(self.errors(result)), more than the groups count. Check that errors have the targeting key and the attributes of their evaluations.",
            "El uso de la funcionalidad tiene \(self.errors(result)), más de lo que cuentan los grupos. Verifica que los errores tengan la targeting key y los atributos de sus evaluaciones."
        )
    }

    private func errorsWithoutAttributes(_ result: GuardrailResult) -> String {
        self.say(
            "Errors lack an attribute that the audience needs, although evaluations have it, and no group counts them. If they are the feature's, it has \(self.errors(result)). Give errors the targeting key and the attributes of their evaluations.",
            "Hay errores sin un atributo que la audiencia necesita, aunque las evaluaciones lo tienen, y ningún grupo los cuenta. Si son de la funcionalidad, tiene \(self.errors(result)). Da a los errores la targeting key y los atributos de sus evaluaciones."
        )
    }

    /// The figures of a doubt that comes from the usage.
    private func errors(_ result: GuardrailResult) -> String {
        let figures = result.doubtedFigures
        let counts = [figures.found, figures.expected].map { self.count(UInt64(exactly: $0) ?? 0) }
        let rate = self.value(figures.found / max(1, figures.expected), of: result.guardrail.metric)
        return self.say(
            "\(counts[0]) errors in \(counts[1]) evaluations: \(rate)",
            "\(counts[0]) errores en \(counts[1]) evaluaciones: \(rate)"
        )
    }

    private func errorsAfterEnd(_ result: GuardrailResult) -> String {
        let metric = result.guardrail.metric
        let control = result.controlValue.map {
            self.say(", against ", ", frente a ") + self.value($0, of: metric)
                + self.say(" without it", " sin ella")
        }
        let subject =
            result.variation.isEmpty
            ? self.say("the feature", "la funcionalidad")
            : self.say("the variation", "la variación")
                + " \(self.quoted(variation: result.variation))"
        return self.say(
            "Since the last minute of the release, \(subject) has \(self.errors(result))",
            "Desde el último minuto del lanzamiento, \(subject) tiene \(self.errors(result))"
        ) + (control ?? "") + "."
    }

    private func capExplanation(_ guardrail: Guardrail) -> String {
        guard guardrail.isDisabledByCap else {
            return self.say(
                "The cap clips more than outliers, and it does not pass without the cap. Raise or remove the cap.",
                "El tope recorta más que valores atípicos, y no se cumple sin él. Sube o quita el tope."
            )
        }
        return self.say(
            "It cannot pass, because the cap is not above the maximum. Raise or remove the cap.",
            "No puede cumplirse, porque el tope no supera el máximo. Sube o quita el tope."
        )
    }

    /// The way on for a release that a doubt holds, in case the feature is harmless.
    func remedy(_ doubt: GuardrailDoubt, _ result: GuardrailResult, isRelease: Bool) -> String? {
        guard isRelease, result.status != .breached, result.status != .passed else { return nil }
        return switch doubt {
        case .missingValues, .fewerValues:
            self.say(
                "If the feature reports fewer values on purpose, skip the step.",
                "Si la funcionalidad reporta menos valores a propósito, salta el paso."
            )
        case .missingValuesAlone, .unansweredEvaluationsAlone:
            self.say(
                "If the application reports only some values on purpose, skip the step, or start again with a step below 100 %.",
                "Si la aplicación reporta solo algunos valores a propósito, salta el paso o empieza de nuevo con un paso menor al 100 %."
            )
        case .unansweredEvaluations:
            self.say(
                "If the feature only reads the flag more often, skip the step, or read the flag once per request.",
                "Si la funcionalidad solo lee el flag más veces, salta el paso o lee el flag una vez por solicitud."
            )
        case .unequalEvaluations where result.status == .predicted:
            self.say(
                "Roll the flag back, or skip the step if the feature really changes the number of requests.",
                "Haz rollback del flag, o salta el paso si la funcionalidad de verdad cambia el número de solicitudes."
            )
        case .unequalEvaluations:
            self.say("It needs more units or events.", "Necesita más unidades o eventos.")
        case .worseThanEarlierControl, .failingVariation:
            self.say(
                "Roll the flag back, or skip the step if the feature is not the cause.",
                "Haz rollback del flag, o salta el paso si la causa no es la funcionalidad."
            )
        case .uncountedErrors, .errorsWithoutAttributes:
            self.say(
                "If the feature does not cause these errors, skip the step.",
                "Si la funcionalidad no causa estos errores, salta el paso."
            )
        case .unexposedUnits:
            self.say(
                "If these users do not have the feature, skip the step.",
                "Si estos usuarios no tienen la funcionalidad, salta el paso."
            )
        case .overlap, .cap, .busyUnits, .unevenEvaluations, .valuesUnderWay, .errorsAfterEnd: nil
        }
    }
}
