internal import FlagStore
internal import Flags
internal import Markup

/// What a flag gives to the users of a plan or a company, apart from individually targeted users.
enum FlagReach: Equatable {
    /// An override decides.
    case overridden(Override)
    case nobody
    case everybody
    /// The flag's percentage or roles select among the users.
    case share(RolloutPercentage, isRestricted: Bool)
    /// Rules or prerequisites read attributes of each user.
    case dependsOnUser

    /// Evaluates a flag for a context without a user; its empty fields count as unknown.
    init(
        _ stored: FlagStore.StoredFlag,
        for known: EvaluationContext,
        in view: EnvironmentView,
        now: Timestamp
    ) {
        let (flag, audience) = (stored.flag, stored.flag.audience)
        // The most favourable user: one who is in the audience wherever the context is silent.
        var context = known
        context.role = audience.roles.first ?? ""
        if known.region.isEmpty { context.region = audience.regions.first ?? "" }
        let result = stored.compiled.evaluate(context, now: now, in: view)
        let isRestricted = !context.role.isEmpty || context.region != known.region
        let admitsPlan = audience.plans.isEmpty || audience.plans.contains(known.plan)
        if result.reason == .disabled {
            self = .nobody
        } else if result.reason == .prerequisiteFailed {
            self = .dependsOnUser
        } else if let override = Self.override(of: flag, for: known) {
            self = .overridden(override)
        } else if result.reason == .default {
            self = known.company.isEmpty && admitsPlan ? .dependsOnUser : .nobody
        } else if flag.targeting.rules.contains(where: {
            $0.clauses.contains { known[$0.attribute] == nil }
        }) {
            self = .dependsOnUser
        } else if result.variation == nil {
            let isSplit = !flag.targeting.rules.isEmpty || !flag.targeting.weights.isEmpty
            self = isSplit ? .dependsOnUser : .share(flag.rollout, isRestricted: isRestricted)
        } else if result.variation == flag.offVariation {
            self = .nobody
        } else {
            self = isRestricted ? .share(.all, isRestricted: true) : .everybody
        }
    }

    /// The highest locked override that applies, or else the nearest.
    private static func override(of flag: Flag, for context: EvaluationContext) -> Override? {
        let applying = flag.targeting.overrides.filter { override in
            switch override.level {
            case .platform, .organization: true
            case .plan: override.subject == context.plan
            case .company: override.subject == context.company
            case .user: false
            }
        }
        return applying.first(where: \.isLocked) ?? applying.last
    }

    /// Whether any user can get something other than the off variation.
    func isAvailable(_ flag: Flag) -> Bool {
        if case .overridden(let override) = self {
            override.variation != flag.offVariation
        } else {
            self != .nobody
        }
    }
}

/// The reach of one flag, in words.
struct ReachWords: PanelView {
    let context: PanelContext
    let flag: Flag
    let reach: FlagReach
    /// The plan's or the company's own override, which need not be the one that decides.
    let own: Override?

    var text: String {
        switch self.reach {
        case .overridden(let override): self.name(override)
        case .nobody: self.say("off", "apagado")
        case .everybody: self.format.percent(1)
        case .share(let rollout, _): FlagWords(context: self.context).percent(rollout)
        case .dependsOnUser: self.say("by rules", "según reglas")
        }
    }

    /// What qualifies the text; may be empty.
    var note: String {
        if let own = self.own {
            return self.reach == .overridden(own)
                ? "" : "“\(self.name(own))” \(self.say("is inactive", "no aplica"))"
        }
        return switch self.reach {
        case .overridden(let override):
            FlagWords(context: self.context).name(override.level).lowercased()
        case .share(_, isRestricted: true): self.say("of the audience", "de la audiencia")
        default: ""
        }
    }

    var html: HTML {
        let note: HTML = "\(if: !self.note.isEmpty, " <small>\(self.note)</small>")"
        guard case .overridden(let override) = self.reach else {
            return "<span class=\"gives\">\(self.text)\(note)</span>"
        }
        let lock: HTML =
            " \(icon: .lock)<span class=\"sr\">\(self.say("locked", "bloqueada"))</span>"
        return """
            <span class="gives \(self.reach.isAvailable(self.flag) ? "yes" : "never")">\(self.text)\
            \(if: override.isLocked, lock)\(note)</span>
            """
    }

    private func name(_ override: Override) -> String {
        switch override.variation {
        case self.flag.offVariation: self.say("Never", "Nunca")
        case self.flag.onVariation: self.say("Always", "Siempre")
        default: override.variation
        }
    }
}
