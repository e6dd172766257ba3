internal import Flags

extension ExperimentWording {
    /// What holds a step, by the most alarming reason of its guardrails.
    func headline(waitingFor reason: GuardrailResult.Reason?) -> String {
        switch reason {
        case .newUnits:
            self.say(
                "Nothing points to harm. The step waits while new units keep coming.",
                "Nada apunta a un daño. El paso espera mientras sigan llegando unidades nuevas."
            )
        case .proofRequired:
            self.say(
                "Nothing points to harm. The step waits until harm is ruled out.",
                "Nada apunta a un daño. El paso espera hasta descartarlo."
            )
        case nil, .unproven, .noData, .silence, .valuesUnderWay:
            self.say("The guardrails wait for data.", "Los guardrails esperan datos.")
        case .missingValues, .extraEvaluations, .unexposedUnits, .cap:
            self.say(
                "A guardrail holds this step: its figures may hide harm.",
                "Un guardrail retiene este paso: sus cifras pueden ocultar un daño."
            )
        case .outage:
            self.say(
                "A guardrail holds this step: both groups exceed its limit.",
                "Un guardrail retiene este paso: ambos grupos superan su límite."
            )
        case .overLimit, .pointsToHarm, .worseThanBefore, .massFailure:
            self.say(
                "A guardrail holds this step: its figures point to harm.",
                "Un guardrail retiene este paso: sus cifras apuntan a un daño."
            )
        }
    }

    /// Why a guardrail has not passed, and until when it waits.
    func explanation(_ result: GuardrailResult) -> String? {
        let (found, expected) = (
            self.amount(result.found ?? 0, .plain), self.amount(result.expected ?? 0, .plain)
        )
        let end = result.waitsUntil.map(self.time)
        return switch result.reason {
        case nil where result.status == .notApplicable:
            self.say(
                "Without a control group, only a threshold can roll the flag back.",
                "Sin grupo de control, solo un umbral puede hacer rollback del flag."
            )
        case nil: nil
        case .unproven where result.value == nil:
            self.say(
                "Nothing is ruled out, and waiting would tell little more.",
                "No se descarta nada, y esperar diría poco más."
            )
        case .unproven where result.bounds == nil:
            self.say(
                "Not ruled out: anything but gross harm, because a group has too few units.",
                "No se descarta: todo lo que no sea un daño grave, porque un grupo tiene muy pocas unidades."
            )
        case .unproven: nil
        case .newUnits:
            self.say(
                "New units keep coming, so the step waits for them, at most until \(end ?? "").",
                "Siguen llegando unidades nuevas, así que el paso las espera, como máximo hasta \(end ?? "")."
            )
        case .proofRequired:
            end.map {
                self.say(
                    "At this rate, harm is ruled out at about \($0).",
                    "A este ritmo, el daño se descarta hacia \($0)."
                )
            }
                ?? self.say(
                    "With this traffic, harm may never be ruled out.",
                    "Con este tráfico, puede que el daño nunca se descarte."
                )
        case .valuesUnderWay:
            self.say(
                "It waits for values that may still be under way.",
                "Espera valores que aún pueden estar en camino."
            )
        case .silence:
            self.say(
                "Reports have stopped, so the step waits for the next ones.",
                "Dejaron de llegar reportes, así que el paso espera los siguientes."
            )
        case .noData:
            self.say("No exposure has arrived.", "No ha llegado ninguna exposición.") + " "
                + self.crashAdvice
        case .missingValues:
            self.say(
                "The feature reports too few values: \(self.percent((result.found ?? 0) / max(result.expected ?? 1, 1e-9))) of those expected. Requests may hang.",
                "La funcionalidad reporta muy pocos valores: el \(self.percent((result.found ?? 0) / max(result.expected ?? 1, 1e-9))) de los esperados. Puede haber solicitudes colgadas."
            )
        case .extraEvaluations:
            self.say(
                "A unit has \(found) evaluations, against \(expected) in the control group. With equal numbers, the rate would exceed the limit.",
                "Una unidad tiene \(found) evaluaciones, frente a \(expected) en el grupo de control. Con números iguales, la tasa superaría el límite."
            )
        case .unexposedUnits:
            self.say(
                "It exceeds the limit with the events of \(self.units(Int(exactly: result.found ?? 0) ?? 0)) without an exposure. Check that events and evaluations have the same targeting key.",
                "Supera el límite con los eventos de \(self.units(Int(exactly: result.found ?? 0) ?? 0)) sin exposición. Verifica que los eventos y las evaluaciones tengan la misma targeting key."
            )
        case .cap:
            self.say(
                "The cap hides a breach: without it, the value is \(self.value(result.found, of: result.guardrail.metric)). Raise or remove the cap.",
                "El tope oculta un incumplimiento: sin él, el valor es \(self.value(result.found, of: result.guardrail.metric)). Sube o quita el tope."
            )
        case .overLimit:
            self.say(
                "The limit is exceeded, but it is not proven that the feature is the cause.",
                "Se supera el límite, pero no está probado que la causa sea la funcionalidad."
            )
        case .outage:
            self.say(
                "The control group is about as bad, so the feature is probably not the cause.",
                "El grupo de control está igual de mal, así que la causa probablemente no es la funcionalidad."
            )
        case .pointsToHarm:
            self.say(
                "That is suspicious, but among so many tests a proof takes once in \(self.odds(result.inputs?.alpha)).",
                "Es sospechoso, pero entre tantas pruebas se necesita una de cada \(self.odds(result.inputs?.alpha))."
            )
        case .worseThanBefore:
            self.say(
                "That is clearly worse than the \(self.value(result.expected, of: result.guardrail.metric)) of the control group in an earlier step. The cause may be another one.",
                "Es claramente peor que el valor de \(self.value(result.expected, of: result.guardrail.metric)) del grupo de control en un paso anterior. La causa puede ser otra."
            )
        case .massFailure:
            self.say(
                "That is a mass failure, but too few units can be compared to prove its cause.",
                "Es una falla masiva, pero se pueden comparar muy pocas unidades para probar su causa."
            )
        }
    }

    /// What a person can do about a step that is held.
    func remedy(_ result: GuardrailResult) -> String? {
        guard !result.permitsProgress, result.status != .breached else { return nil }
        return switch result.reason {
        case nil, .unproven, .valuesUnderWay, .noData, .cap: nil
        case .newUnits, .proofRequired, .silence:
            self.say("To go on sooner, skip the step.", "Para seguir antes, salta el paso.")
        case .missingValues, .extraEvaluations, .unexposedUnits:
            self.say(
                "If the feature does that on purpose, skip the step.",
                "Si la funcionalidad lo hace a propósito, salta el paso."
            )
        case .outage:
            self.say(
                "The step waits until the value is within the limit again. If this value is normal, change the guardrail or skip the step.",
                "El paso espera hasta que el valor vuelva al límite. Si este valor es normal, cambia el guardrail o salta el paso."
            )
        case .overLimit where result.guardrail.testedMetric.usesValues:
            self.say(
                "Check the feature now. If an outlier is the cause, give the metric a cap or skip the step.",
                "Revisa la funcionalidad ahora. Si la causa es un valor atípico, agrega un tope (cap) a la métrica o salta el paso."
            )
        case .overLimit, .pointsToHarm, .worseThanBefore, .massFailure:
            self.say(
                "Check the feature now: roll the flag back, or skip the step if it is not the cause.",
                "Revisa la funcionalidad ahora: haz rollback del flag, o salta el paso si no es la causa."
            )
        }
    }
}
