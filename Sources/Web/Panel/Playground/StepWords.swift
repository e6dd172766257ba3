internal import Advice
internal import Changes
internal import Flags

/// One step of an explanation in the reader's language.
///
/// It is made from the inputs of the step alone, so that it also holds for a moment in the past.
struct StepWords: PanelView {
    let context: PanelContext
    private let step: Explanation.Step
    /// `nil` for a split, which belongs to the step before it.
    private(set) var place: FlagSteps.Step?
    /// What happened.
    private(set) var outcome = ""
    /// What would make the step end differently; may be empty.
    private(set) var alternative = ""

    /// `nil` for a step that says nothing to people.
    ///
    /// - Parameter rule: the number of the rule, if the step checks one.
    init?(_ context: PanelContext, _ step: Explanation.Step, rule: Int) {
        self.context = context
        self.step = step
        let words: (FlagSteps.Step?, (String, String))
        switch step.name {
        case "flag" where step.isDecisive:
            words = (
                .schedule,
                (
                    self.say(
                        "At this moment the flag is archived, or does not exist.",
                        "En ese momento el flag está archivado o no existe."
                    ), ""
                )
            )
        case "state": words = (.schedule, self.state)
        case "prerequisite": words = (.prerequisites, self.prerequisite)
        case "override": words = (.overrides, self.override)
        case "target": words = (.targets, self.target)
        case "audience": words = (.audience, self.audience)
        case "rule" where step.storesGroup:
            guard let text = step.groupPhrase?.text(in: context.format.language) else { return nil }
            let advice = self.say(
                "Turn the flag on or off for this user, or for a group that includes them.",
                "Enciende o apaga el flag para este usuario, o para un grupo que lo incluya."
            )
            words = (
                .rollout,
                (
                    "\(text.prefix(1).uppercased())\(text.dropFirst()).",
                    step.isDecisive ? advice : ""
                )
            )
        case "rule": words = (.rules, self.rule(rule))
        case "rollout": words = (.rollout, self.missingUnit ?? self.rollout)
        case "weights": words = (nil, self.missingUnit ?? self.split)
        default: return nil
        }
        (self.place, (self.outcome, self.alternative)) = words
    }

    private func input(_ name: String) -> Value {
        self.step.inputs.last { $0.name == name }?.value ?? .null
    }

    private func text(_ name: String, as field: String? = nil) -> String {
        var texts = FieldWords(context: self.context).texts(field ?? name, self.input(name))
        // An explanation cuts a long list, and ends it with the number of the others, in English.
        if texts.count > Explanation.listedMax,
            let rest = Int(texts[texts.count - 1].filter(\.isNumber))
        {
            texts[texts.count - 1] = self.more(rest)
        }
        return texts.isEmpty ? self.say("none", "sin valor") : texts.joined(separator: ", ")
    }

    private var state: (String, String) {
        guard self.step.isDecisive else {
            return (self.say("The flag is on.", "El flag está encendido."), "")
        }
        let turnOn = self.say("Turn the flag on.", "Enciende el flag.")
        guard self.input("status") == .string(FlagStatus.active.rawValue) else {
            return (
                self.say("The flag is not active: ", "El flag no está activo: ")
                    + self.text("status").lowercased() + ".", turnOn
            )
        }
        guard self.input("enabled") == .bool(true) else {
            return (self.say("The flag is turned off.", "El flag está apagado."), turnOn)
        }
        let dates = ["start", "end"].map {
            FieldWords(context: self.context).texts("\($0)_date", self.input($0)).first ?? "…"
        }
        return (
            self.say(
                "The moment is outside the schedule: ",
                "El momento está fuera del calendario: "
            ) + dates.joined(separator: " – "),
            self.say("Change the schedule, or the moment.", "Cambia el calendario o el momento.")
        )
    }

    private var prerequisite: (String, String) {
        let flag = self.text("flag")
        let wanted = "\(flag) \(self.say("must serve", "debe dar")) \(self.text("wanted"))."
        return (
            "\(wanted) \(self.say("It serves", "Da")) \(self.text("given")).",
            self.step.isDecisive ? wanted : ""
        )
    }

    private var override: (String, String) {
        guard self.step.isDecisive else {
            return (self.say("No override applies.", "No aplica ningún override."), "")
        }
        let level =
            OverrideLevel.allCases.first { self.step.outcome.hasPrefix($0.rawValue) }.map(
                self.flagWords.name
            ) ?? ""
        return (
            self.say(
                "An override decides, at the level \(level).",
                "Decide un override, en el nivel \(level)."
            ),
            self.say(
                "Remove or change the override at the level \(level).",
                "Quita o cambia el override del nivel \(level)."
            )
        )
    }

    private var target: (String, String) {
        let (value, list) = (self.text("value"), self.text("values"))
        guard self.step.isDecisive else {
            return (
                self.say(
                    "The list does not name this user: \(list).",
                    "La lista no nombra a este usuario: \(list)."
                ), ""
            )
        }
        return (
            self.say(
                "The flag names \(value) individually.",
                "El flag nombra a \(value) individualmente."
            ),
            self.say(
                "Remove \(value) from that list.",
                "Quita a \(value) de esa lista."
            )
        )
    }

    private var audience: (String, String) {
        guard self.step.isDecisive else {
            return (
                self.say("The user is in the audience.", "El usuario está en la audiencia."), ""
            )
        }
        let missed = ["plan", "role", "company", "region"].filter {
            if case .array(let list) = self.input("\($0) in") {
                !list.contains(self.input($0))
            } else {
                false
            }
        }
        let has = missed.map { "\(self.flagWords.attribute($0)): \(self.text($0))" }.joined(
            separator: "; "
        )
        let needs = missed.map {
            "\(self.flagWords.attribute($0)): \(self.text("\($0) in", as: $0))"
        }.joined(separator: "; ")
        return (
            self.say(
                "The user is outside the audience (\(has)).",
                "El usuario está fuera de la audiencia (\(has))."
            ),
            self.say(
                "Widen the audience, or the user needs \(needs).",
                "Amplía la audiencia, o el usuario necesita \(needs)."
            )
        )
    }

    private func rule(_ id: Int) -> (String, String) {
        let checked = self.step.inputs.filter { $0.name.hasPrefix("clause ") }.map(\.value.fields)
        let clauses = self.step.checkedClauses
        guard let unmet = checked.last, unmet["cause"] != nil,
            let condition = clauses.last.map(self.flagWords.clause)
        else {
            let sentence = self.flagWords.clauses(clauses)
            return (
                self.say(
                    "Rule \(id) matches: \(sentence).",
                    "Se cumple la regla \(id): \(sentence)."
                ),
                self.say(
                    "Change rule \(id), or one of its conditions must fail.",
                    "Cambia la regla \(id), o una de sus condiciones debe fallar."
                )
            )
        }
        let own = unmet["value"].map { value -> String in
            guard value != .null else {
                return self.say(
                    " The user has no such attribute.",
                    " El usuario no tiene ese atributo."
                )
            }
            let name = clauses.last?.nameKind.map {
                self.directory.name(of: ValueText.text(value), $0)
            }
            return self.say(" The user has ", " El usuario tiene ") + (name ?? value.json) + "."
        }
        return (
            self.say(
                "Rule \(id) fails at “\(condition)”.",
                "La regla \(id) falla en «\(condition)»."
            ) + (own ?? ""),
            self.say(
                "For rule \(id) to match: \(condition).",
                "Para que se cumpla la regla \(id): \(condition)."
            )
        )
    }

    private var missingUnit: (String, String)? {
        guard self.input("bucket by") != .null, self.input("bucket") == .null else { return nil }
        let name = self.flagWords.attribute(self.text("bucket by"))
        return (
            self.say(
                "The percentage goes by \(name), which is missing.",
                "El porcentaje se calcula con \(name), que falta."
            ),
            self.say("Send \(name).", "Envía \(name).")
        )
    }

    /// The least percentage that includes the user.
    private var threshold: Double? {
        if case .number(let bucket) = self.input("bucket") {
            (bucket + 1) / Double(WeightedVariation.total)
        } else {
            nil
        }
    }

    private var rollout: (String, String) {
        guard case .number(let percent) = self.input("percentage") else { return ("", "") }
        let share = self.format.percent(percent / 100, digits: 3)
        let now = self.say(
            "It is on for \(share) of users.",
            "Está encendido para el \(share) de los usuarios."
        )
        guard let threshold = self.threshold else {
            return (
                now,
                percent > 0
                    ? self.say("Lower the percentage.", "Baja el porcentaje.")
                    : self.say("Raise the percentage.", "Sube el porcentaje.")
            )
        }
        let least = self.format.percent(threshold, digits: 3)
        let isOutside = threshold > percent / 100 + 1e-9
        let place =
            isOutside
            ? self.say(" This user is not among them yet.", " Este usuario aún no está incluido.")
            : self.say(" This user is among them.", " Este usuario está incluido.")
        return (
            now + place,
            isOutside
                ? self.say(
                    "Raise the percentage to \(least) or more.",
                    "Sube el porcentaje al \(least) o más."
                )
                : self.say(
                    "Lower the percentage below \(least).",
                    "Baja el porcentaje a menos del \(least)."
                )
        )
    }

    private var split: (String, String) {
        (
            self.say("A split assigns the variation.", "Un reparto asigna la variación."),
            self.say("Change the shares of the split.", "Cambia las partes del reparto.")
        )
    }
}
