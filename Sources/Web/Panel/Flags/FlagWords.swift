internal import Advice
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// The parts of a flag, in words.
struct FlagWords: PanelView {
    let context: PanelContext

    func name(_ status: FlagStatus) -> String {
        switch status {
        case .draft: self.say("Draft", "Borrador")
        case .active: self.say("Active", "Activo")
        case .paused: self.say("Paused", "En pausa")
        case .completed: self.say("Completed", "Terminado")
        case .rolledBack: self.say("Rolled back", "Revertido")
        }
    }

    static func icon(_ flag: Flag) -> PanelIcon {
        if flag.isArchived { return .archived }
        if flag.release != nil, flag.status == .active { return .release }
        return PanelIcon(rawValue: flag.status.rawValue) ?? .flag
    }

    func stateName(_ flag: Flag) -> String {
        flag.isArchived ? self.say("Archived", "Archivado") : self.name(flag.status)
    }

    /// The state with its icon.
    func state(_ flag: Flag) -> HTML {
        let icon = Self.icon(flag)
        return "<span class=\"state \(icon.rawValue)\">\(icon: icon)\(self.stateName(flag))</span>"
    }

    /// The key of a flag, as a link to its page.
    func anchor(_ key: FlagKey) -> HTML {
        "<a href=\"\(self.link(.flags, key.rawValue))\">\(key.rawValue)</a>"
    }

    /// A variation with its value; its square is full unless it is the off variation.
    static func variation(_ name: String, of flag: Flag) -> HTML {
        let badge = self.badge(name, of: flag)
        guard let value = ValueText.value(of: name, among: flag.variations) else { return badge }
        return "<span class=\"valued\">\(badge) <code>\(value)</code></span>"
    }

    /// The name of a variation alone.
    static func badge(_ name: String, of flag: Flag) -> HTML {
        "<span class=\"var\(if: name != flag.offVariation, " on")\">\(name)</span>"
    }

    /// The type of a flag whose values are of a kind.
    func name(of kind: Value.Kind) -> String {
        switch kind {
        case .bool: self.say("On / off", "Sí / no")
        case .string: self.say("Text", "Texto")
        case .number: self.say("Number", "Número")
        case .object: "JSON"
        }
    }

    func percent(_ rollout: RolloutPercentage) -> String {
        self.format.percent(rollout.share, digits: 3)
    }

    /// The users who get a flag, in the sentence that all doors share.
    func recipients(of flag: Flag) -> Recipients {
        Recipients(of: flag, in: self.source, names: self.names) { self.format.moment($0) }
    }

    /// The names of IDs, and the keys of segments with their sizes.
    func names(_ attribute: String, _ ids: [String]) -> [String] {
        self.source.sizes(of: ids, attribute)
            ?? self.directory.names(of: ids, NameKind(attribute: attribute))
    }

    private var source: FlagSource {
        FlagSource(
            at: self.context.now,
            flag: { self.store.flag(self.environment, $0) },
            segment: { self.store.segment(self.environment, $0)?.definition }
        )
    }

    /// One text for each list of an audience that restricts it.
    func audience(_ audience: Audience) -> [String] {
        let lists: [([String], NameKind)] = [
            (audience.plans, .plan), (audience.companies, .company), (audience.roles, .role),
            (audience.regions, .region),
        ]
        return lists.filter { !$0.0.isEmpty }.map { self.some($0.0, of: $0.1) }
    }

    /// The names of the first IDs.
    func some(_ ids: [String], of kind: NameKind?, max: Int = 3) -> String {
        self.some(
            self.directory.names(of: Array(ids.prefix(max)), kind) + ids.dropFirst(max),
            max: max
        )
    }

    /// `a, b and 3 more`.
    func some(_ items: [String], max: Int = 3) -> String {
        let first = items.prefix(max).joined(separator: ", ")
        return items.count > max ? "\(first) \(self.more(items.count - max))" : first
    }

    func name(_ level: OverrideLevel) -> String {
        switch level {
        case .platform: self.say("Platform", "Plataforma")
        case .organization: self.say("Organization", "Organización")
        case .plan: "Plan"
        case .company: self.say("Company", "Empresa")
        case .user: self.say("User", "Usuario")
        }
    }

    func override(_ override: Override) -> String {
        let subject = self.directory.name(
            of: override.subject,
            NameKind(attribute: override.level.rawValue)
        )
        let place = "\(self.name(override.level)) \(subject)".trimmed
        return "\(place): \(override.variation)"
            + (override.isLocked ? self.say(", locked", ", bloqueado") : "")
    }

    func prerequisite(_ other: Prerequisite) -> String {
        let variations = other.variations.joined(separator: self.say(" or ", " o "))
        return "\(other.flag) \(self.say("must serve", "debe dar")) \(variations)"
    }

    func shares(_ weights: [WeightedVariation]) -> String {
        weights.map {
            "\($0.variation) \(self.format.percent(Double($0.weight) / Double(WeightedVariation.total), digits: 3))"
        }
        .joined(separator: ", ")
    }

    func serve(_ serve: Serve) -> String {
        switch serve {
        case .variation(let name): name
        case .split(let split): self.shares(split.weights) + self.note(split.hashing)
        }
    }

    /// The addition to a percentage or a split that has its own hashing.
    func note(_ hashing: Hashing) -> String {
        hashing.isEmpty ? "" : self.say(" by ", " según ") + hashing.formula
    }

    func rule(_ rule: Rule) -> String {
        "\(self.clauses(rule.clauses)): \(self.serve(rule.serve))"
            + (rule.description.isEmpty ? "" : " (\(rule.description))")
    }

    /// A rule without what it serves.
    func conditions(of rule: Rule) -> String {
        self.clauses(rule.clauses) + (rule.description.isEmpty ? "" : " (\(rule.description))")
    }

    /// The variations that a rule serves, with their shares.
    func badges(_ serve: Serve, of flag: Flag) -> HTML {
        switch serve {
        case .variation(let name): return Self.badge(name, of: flag)
        case .split(let split):
            let shares = split.weights.filter { $0.weight > 0 }.map { part -> HTML in
                let share = Double(part.weight) / Double(WeightedVariation.total)
                return
                    "\(Self.badge(part.variation, of: flag)) \(self.format.percent(share, digits: 3)) "
            }
            return "\(shares)"
        }
    }

    /// The name of a context's attribute within a sentence.
    func attribute(_ name: String) -> String {
        Phrase.noun(name).text(in: self.format.language)
    }

    /// Conditions that must all hold, as a sentence.
    func clauses(_ clauses: [Clause]) -> String {
        clauses.isEmpty
            ? self.say("Everybody", "Todos")
            : clauses.map(self.clause).joined(separator: self.say(" and ", " y "))
    }

    func clause(_ stored: Clause) -> String {
        let clause = stored.asTyped
        let subject =
            clause.comparison == .segment
            ? self.say("the user", "el usuario") : self.attribute(clause.attribute)
        let lines = zip(clause.values, RuleFields.lines(of: clause)).map {
            PositionRange($0)?.formula ?? $1
        }
        let values = self.some(lines, of: clause.nameKind, max: PanelLimits.differencesMax)
        return
            "\(subject) \(self.comparison(clause.comparison, isNegated: clause.isNegated)) \(values)"
            .trimmed
            + (clause.ignoresCase
                ? self.say(" (any letter case)", " (sin distinguir mayúsculas)") : "")
            + (clause.isLenient ? self.say(" (converting types)", " (convirtiendo tipos)") : "")
    }

    func comparison(_ comparison: ClauseOperator, isNegated: Bool) -> String {
        comparison.words(isNegated: isNegated)[self.format.language]
    }
}

extension NameKind {
    /// The kind of the values in a field of a document; `nil` if they are not IDs.
    init?(field: String) {
        let lists = [
            "target_plans": "plan", "target_roles": "role", "target_regions": "region",
            "target_companies": "company",
        ]
        self.init(attribute: lists[field] ?? field)
    }
}

extension RolloutPercentage {
    /// From 0 to 1.
    var share: Double { Double(self.thousandths) / Double(WeightedVariation.total) }
}
