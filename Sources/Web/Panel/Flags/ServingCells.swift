internal import Advice
internal import Flags
internal import Markup
internal import Views

/// The cells of a list that say what users get from a flag now.
struct ServingCells: PanelView {
    private static let valueLettersMax = 20

    let context: PanelContext
    let flag: Flag
    let serving: FlagServing

    static func heads(_ view: PanelContext) -> HTML {
        """
        <th class="st">\(view.say("State", "Estado"))</th><th class="ro">\(view.say("Served now", "Entrega actual"))</th>\
        <th class="who">\(view.say("Who gets it", "Quién lo recibe"))</th>
        """
    }

    var html: HTML {
        let recipients = self.flagWords.recipients(of: self.flag)
        let who = HTML.message(recipients.who, in: self.format.language)
        let whom: HTML = recipients.isNobody ? "<span class=\"any\">\(who)</span>" : who
        let notes = [self.condition, self.values].filter { !$0.isEmpty }
        return """
            <td class="st">\(self.state)</td>\
            <td class="ro">\(self.amount)\(each: notes, { "<small>\($0)</small>" })</td><td class="who">\(whom)</td>
            """
    }

    private var state: HTML {
        switch self.serving {
        case .scheduled(let start):
            return self.dated(self.say("Scheduled", "Programado"), self.upcoming(start))
        case .ended(let end):
            return self.dated(self.say("Ended", "Finalizado"), self.format.moment(end))
        default: return "\(self.flagWords.state(self.flag))<small>\(self.note)</small>"
        }
    }

    private func dated(_ name: String, _ time: String) -> HTML {
        "<span class=\"state off\">\(icon: .clock)\(name)</span><small>\(time)</small>"
    }

    private var note: HTML {
        let flag = self.flag
        if flag.status == .active, !flag.enabled { return self.tell("turned off", "apagado") }
        if let id = flag.experiment {
            return
                "<a href=\"\(self.link(toExperiment: id))\">\(self.say("in an experiment", "en experimento"))</a>"
        }
        if flag.release != nil {
            return
                "<a href=\"\(self.link(.releases))\">\(self.say("in a release", "en lanzamiento"))</a>"
        }
        let sets = self.store.changeSets(changing: flag.key, in: self.environment)
            .filter { $0.state == .scheduled }
        if !sets.isEmpty {
            let problems = self.store.problems(in: self.environment)
            let time = sets.filter { problems[$0.id] == nil }.compactMap(\.at).min()
            let text =
                time.map { "\(self.say("changes", "cambia")) \(self.upcoming($0))" }
                ?? self.say("a scheduled change is blocked", "un cambio programado está bloqueado")
            return "<a href=\"\(self.link(.releases))#coming\">\(text)</a>"
        }
        guard flag.isServing, let end = flag.end else { return "" }
        return "\(self.say("until", "hasta")) \(self.upcoming(end))"
    }

    /// `Mon 09:00` within six days, and else the date.
    private func upcoming(_ time: Timestamp) -> String {
        let day = self.format.dayNumber(time)
        guard (0...6).contains(day - self.format.dayNumber(self.context.now)) else {
            return self.format.moment(time)
        }
        let names = self.say("Thu Fri Sat Sun Mon Tue Wed", "jue vie sáb dom lun mar mié")
        return "\(names.split(separator: " ")[Int(day % 7)]) \(self.format.clock(time))"
    }

    /// The variations inside the percentage.
    private var weights: [WeightedVariation] {
        let weights = self.flag.targeting.weights.filter { $0.weight > 0 }
        return weights.isEmpty
            ? [WeightedVariation(variation: self.flag.onVariation, weight: WeightedVariation.total)]
            : weights
    }

    /// The share that the percentage and the weights give another variation than the off variation.
    private var rolloutShare: Double {
        let served = self.weights.filter { self.flag.givesFeature(variation: $0.variation) }
        return self.flag.rollout.share * Double(served.reduce(0) { $0 + $1.weight })
            / Double(WeightedVariation.total)
    }

    private var isSplit: Bool { self.weights.count > 1 && self.flag.rollout != .none }

    /// `50/50`.
    private var split: String {
        self.weights.map {
            self.format.decimal(
                100 * Double($0.weight) / Double(WeightedVariation.total),
                digits: 0
            )
        }.joined(separator: "/")
    }

    private var amount: HTML {
        var (share, text) = (0.0, self.format.percent(0))
        switch self.serving {
        case .off, .scheduled, .ended: break
        case .rollout:
            share = self.rolloutShare
            text = self.isSplit ? self.split : self.format.percent(share, digits: 3)
        case .targeted(let estimate?):
            share = estimate
            text = "~" + self.format.percent(share, digits: 0)
        case .targeted(nil):
            return "<span class=\"any\">\(self.say("by rules", "según reglas"))</span>"
        }
        if self.flag.isTrueWhileOff {
            if !self.isSplit || share == 0 { text = share == 0 ? "true" : "\(text) false" }
            share = 1 - share
        }
        return "\(HTML.bar(share))<span class=\"num\">\(text)</span>"
    }

    /// The settings behind the amount, where they differ from it.
    private var condition: String {
        let percent = self.flagWords.percent(self.flag.rollout)
        let setting =
            !self.isSplit
            ? percent
            : self.flag.rollout == .all
                ? self.split : "\(self.split) \(self.say("of", "del")) \(percent)"
        switch self.serving {
        case .ended, .targeted: return ""
        case .scheduled: return self.say("then ", "luego ") + setting
        case .off:
            let isIdle =
                self.flag.isArchived || self.flag.status == .completed || self.flag.rollout == .none
            return isIdle ? "" : setting + self.say(" when on", " al encender")
        case .rollout:
            return self.isSplit && self.flag.rollout != .all
                ? self.say("of ", "del ") + percent : ""
        }
    }

    /// The type and the values that users get; empty for an ordinary Boolean flag.
    private var values: String {
        guard !self.flag.isTrueWhileOff else {
            return self.say("inverted: off serves true", "invertido: apagado entrega true")
        }
        let type = self.flag.definition.servedType
        guard type != .boolean, !self.flag.isArchived else { return "" }
        var names = [self.flag.offVariation]
        if self.serving == .rollout, self.flag.rollout != .none {
            names = self.weights.map(\.variation) + (self.flag.rollout == .all ? [] : names)
        } else if case .targeted = self.serving {
            names = self.flag.variations.map(\.name)
        }
        let values = self.flag.variations.filter { names.contains($0.name) }.map { variation in
            ValueText.cut(
                type == .object ? variation.name : variation.value.json,
                to: Self.valueLettersMax
            )
        }
        return "\(self.flagWords.name(of: self.flag.kind)): \(self.flagWords.some(values))"
    }
}
