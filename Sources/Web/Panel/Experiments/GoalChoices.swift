internal import BanderaUsage
internal import Experiments
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// The metrics that can decide an experiment on a flag; those that are reported come first.
struct GoalChoices: PanelView {
    let context: PanelContext
    let flag: Flag

    /// The value of the field `goal` for the metric in the field `other_goal`.
    static let other = "custom"

    var html: HTML {
        let choices = self.choices
        let cards = choices.enumerated().map { index, choice -> HTML in
            self.card(
                choice.metric.text,
                self.wording.name(choice.metric),
                "\(self.wording.direction(choice.metric)) · \(choice.source)",
                isChosen: index == 0
            )
        }
        let own = self.card(
            Self.other,
            self.say("another metric", "otra métrica"),
            self.say("an event of your application", "un evento de tu aplicación"),
            isChosen: false
        )
        let field = HTML.field(
            self.say("Your metric", "Tu métrica"),
            "other_goal",
            "",
            "list=\"metrics\" class=\"code\"",
            hint: self.say(
                "share(signup) counts who signed up, and sum(order_value) adds up their orders.",
                "share(signup) cuenta quiénes se registraron, y sum(order_value) suma sus pedidos."
            )
        )
        let secondary = HTML.field(
            self.say("Secondary goals", "Objetivos secundarios"),
            "secondary_goals",
            "",
            "class=\"code\"",
            hint: self.say(
                "Optional, separated by commas, such as: click, @revenue. They are compared too, but do not decide.",
                "Opcional, separados por comas, por ejemplo: click, @revenue. También se comparan, pero no deciden."
            )
        )
        return """
            <fieldset class="plans goals"><legend class="field">\(self.say("What should improve?", "¿Qué debería mejorar?"))</legend>\
            \(cards)\(own)</fieldset><div data-if="\(Self.other)">\(field)</div>\(secondary)
            """
    }

    private func card(_ value: String, _ name: String, _ note: String, isChosen: Bool) -> HTML {
        """
        <label><input type="radio" name="goal" value="\(value)"\(if: isChosen, " checked")>\
        <span><b>\(name)</b><small>\(note)</small></span></label>
        """
    }

    private var choices: [(metric: FlagMetric, source: String)] {
        let counts =
            self.store.totals(self.environment, self.flag.key)?.variations.map(\.counts) ?? []
        let builtIn: [(FlagMetric, KeyPath<UsageCounts, UInt64>)] = [
            (.conversion, \.conversions),
            (FlagMetric(event: "click", aggregation: .share), \.clicks),
            (.errorRate, \.errors), (.latency, \.latencies), (.feedback, \.feedbacks),
        ]
        var reported: [(metric: FlagMetric, source: String)] = []
        var others = reported
        for (metric, path) in builtIn {
            let count = counts.reduce(UInt64(0)) { $0 &+ $1[keyPath: path] }
            if count > 0 {
                let events = self.count(
                    count,
                    ("event reported", "events reported"),
                    ("evento reportado", "eventos reportados")
                )
                reported.append((metric, events))
            } else {
                others.append((metric, self.say("no events yet", "aún sin eventos")))
            }
        }
        let earlier = self.earlierMetrics.map {
            (metric: $0, source: self.say("measured before", "ya se midió antes"))
        }
        // The first is the default, and conversion is the usual goal.
        let all = reported + earlier + others
        return all.filter { $0.metric == .conversion } + all.filter { $0.metric != .conversion }
    }
}

extension PanelView {
    /// The latest metrics of the application's own events that experiments and guardrails have measured here.
    var earlierMetrics: [FlagMetric] {
        var seen: Set<FlagMetric> = []
        let plans = self.store.experiments(in: self.environment).map(\.experiment.plan)
        let own = plans.flatMap { [$0.goal] + $0.guardrails.map(\.metric) }.compactMap(\.self)
            .filter {
                BuiltInEvent(rawValue: $0.event) == nil && seen.insert($0).inserted
            }
        return Array(own.prefix(8))
    }
}
