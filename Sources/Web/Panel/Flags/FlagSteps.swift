internal import BanderaReleases
internal import Changes
internal import Flags
internal import Markup

/// The targeting of a flag, in the order of its evaluation.
struct FlagSteps: PanelView {
    enum Step: Int, CaseIterable {
        case schedule = 1
        case prerequisites, overrides, targets, audience, rules, rollout
    }

    let context: PanelContext
    let flag: FlagDefinition

    private var groups: FlagGroups {
        FlagGroups(Flag(unstored: self.flag))
    }

    func name(_ step: Step) -> String {
        switch step {
        case .schedule: self.say("Schedule", "Calendario")
        case .prerequisites: self.say("Prerequisites", "Prerrequisitos")
        case .overrides: "Overrides"
        case .targets: self.say("Individual users", "Usuarios individuales")
        case .audience: self.say("Audience", "Audiencia")
        case .rules: self.say("Rules", "Reglas")
        case .rollout: self.say("Everybody else", "Todos los demás")
        }
    }

    func question(_ step: Step) -> String {
        switch step {
        case .schedule: self.say("Is it on today?", "¿Está encendido hoy?")
        case .prerequisites: self.say("Do other flags allow it?", "¿Lo permiten otros flags?")
        case .overrides: self.say("Is there an override?", "¿Hay un override?")
        case .targets: self.say("Is the user named?", "¿Se nombra al usuario?")
        case .audience: self.say("Is the user in the audience?", "¿Está en la audiencia?")
        case .rules: self.say("Does a rule match?", "¿Se cumple una regla?")
        case .rollout: self.say("Everybody else: by percentage", "Los demás: por porcentaje")
        }
    }

    /// Everything that a step checks.
    func lines(_ step: Step, namesMax: Int = PanelLimits.differencesMax) -> [String] {
        let (flag, words) = (self.flag, self.flagWords)
        switch step {
        case .schedule:
            return [
                flag.status == .active && !flag.enabled
                    ? self.say("Turned off", "Apagado") : words.name(flag.status),
                flag.start.map { self.say("from ", "desde el ") + self.format.moment($0) },
                flag.end.map { self.say("until ", "hasta el ") + self.format.moment($0) },
            ].compactMap(\.self)
        case .prerequisites: return flag.targeting.prerequisites.map(words.prerequisite)
        case .overrides: return flag.targeting.overrides.map(words.override)
        case .targets:
            return flag.targeting.targets.map {
                "\(words.attribute($0.attribute)) \(words.some($0.values, of: NameKind(attribute: $0.attribute), max: namesMax)): \($0.variation)"
                    .trimmed
            }
        case .audience:
            return Audience.lists.filter { !flag.audience[keyPath: $0.path].isEmpty }.map {
                name,
                path in
                "\(FieldWords(context: self.context).label(name)): \(words.some(flag.audience[keyPath: path], of: NameKind(field: name), max: namesMax))"
            }
        case .rules: return self.groups.ownRules.map(words.rule)
        case .rollout:
            let groups = self.groups
            let limit =
                groups.main.condition.isEmpty
                ? "" : "\(self.say("If", "Si")) \(words.clauses(groups.main.condition)): "
            let others = groups.others.filter { !groups.main.covers($0) }.map {
                "\(self.say("If", "Si")) \(words.clauses($0.condition)): \(words.percent($0.share))"
            }
            return [([limit + self.rollout] + others).joined(separator: ". ")]
        }
    }

    /// `25 % get on, the others off`.
    private var rollout: String {
        let (flag, words) = (self.flag, self.flagWords)
        func portion(_ share: String, _ name: String) -> String {
            "\(share) \(self.say("get", "recibe")) \(ValueText.variation(name, among: flag.variations))"
        }
        let share = words.percent(flag.rollout) + words.note(flag.targeting.hashing)
        let off = ValueText.variation(flag.offVariation, among: flag.variations)
        let isPartial = flag.rollout.share < 1
        guard !flag.targeting.weights.isEmpty else {
            return portion(share, flag.onVariation)
                + (isPartial ? self.say(", the others \(off)", ", los demás \(off)") : "")
        }
        let portions = flag.targeting.weights.map {
            portion(words.percent(RolloutPercentage(thousandths: $0.weight) ?? .all), $0.variation)
        }
        let split = portions.joined(separator: ", ") + words.note(flag.targeting.weightsHashing)
        guard isPartial else { return split }
        return self.say(
            "\(share) take part; of these, \(split). The others get \(off)",
            "Participa el \(share); de ellos, \(split). Los demás reciben \(off)"
        )
    }

    /// A step in one line.
    func summary(_ step: Step) -> String {
        if step == .rules {
            return self.count(
                self.groups.rules.count,
                ("rule", "rules"),
                ("regla", "reglas")
            )
        }
        let lines = self.lines(step, namesMax: 3)
        if step == .audience {
            return lines.isEmpty ? self.say("Everybody", "Todos") : lines.joined(separator: ". ")
        }
        return lines.isEmpty ? self.say("None", "No hay") : self.flagWords.some(lines)
    }

    /// A step that unfolds.
    func details(
        _ step: Step,
        number: Int? = nil,
        title: String,
        summary: String? = nil,
        isOpen: Bool,
        then: HTML = "",
        _ body: HTML
    ) -> HTML {
        """
        <details\(if: isOpen, " open")><summary><span class="no">\(number ?? step.rawValue)</span><span class="q"><b>\(title)</b>\
        <span data-words="step">\(summary ?? self.summary(step))</span></span><span class="then">\(then)</span>\(icon: .down)</summary>
        <div class="edit">\(body)</div></details>
        """
    }
}

extension Audience {
    /// The lists of an audience, by their names in documents and forms.
    static var lists: [(name: String, path: WritableKeyPath<Audience, [String]>)] {
        [
            ("target_plans", \.plans), ("target_roles", \.roles), ("target_regions", \.regions),
            ("target_companies", \.companies),
        ]
    }
}
