internal import Advice
internal import BanderaReleases
internal import Flags
internal import Markup
internal import Views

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
        case .nobody where self.flag.isTrueWhileOff: "true"
        case .everybody where self.flag.isTrueWhileOff: "false"
        case .nobody: self.say("off", "apagado")
        case .everybody: self.format.percent(1)
        case .share(let rollout, _): self.flagWords.percent(rollout)
        case .dependsOnUser: self.say("by rules", "según reglas")
        }
    }

    /// What qualifies the text; may be empty.
    var note: String {
        if let own = self.own, self.reach != .overridden(own) {
            if self.reach == .dependsOnUser, self.flag.movedOverrides.contains(own) {
                return "“\(self.name(own))” \(self.say("with exceptions", "con excepciones"))"
            }
            return "“\(self.name(own))” \(self.say("is inactive", "no aplica"))"
        }
        if self.flag.isTrueWhileOff { return self.say("inverted", "invertido") }
        if self.reach.isAvailable(self.flag), !self.flag.targeting.prerequisites.isEmpty {
            return self.say("with prerequisites", "con prerrequisitos")
        }
        return switch self.reach {
        case .overridden(let override) where override != self.own:
            self.flagWords.name(override.level).lowercased()
        case .share(_, isRestricted: true): self.say("of the audience", "de la audiencia")
        default: ""
        }
    }

    var html: HTML {
        let note: HTML = "\(if: !self.note.isEmpty, " <small>\(self.note)</small>")"
        guard case .overridden(let override) = self.reach else {
            return
                "<span class=\"gives\(if: self.reach != .nobody, " some")\">\(self.text)\(note)</span>"
        }
        let lock: HTML =
            " \(icon: .lock)<span class=\"sr\">\(self.say("locked", "bloqueado"))</span>"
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
