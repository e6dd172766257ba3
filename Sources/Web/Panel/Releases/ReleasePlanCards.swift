internal import BanderaClientProtocol
internal import Changes
internal import Flags
internal import Markup
internal import Views

/// The choice of a release plan; each card shows the steps that would run on one flag.
struct ReleasePlanCards: PanelView {
    private struct Card {
        let value: String
        let name: String
        /// `nil` if the flag has passed all steps.
        let text: String?
        var removal: HTML = ""
    }

    let context: PanelContext
    private let flag: Flag
    private let plans: [NamedReleasePlan]

    init(_ context: PanelContext, flag: Flag) {
        (self.context, self.flag) = (context, flag)
        self.plans = context.store.releasePlans(in: context.environment)
    }

    /// The value of the field `plan` that chooses a named plan.
    static func value(_ named: NamedReleasePlan) -> String {
        named.isBuiltIn ? named.name : "saved:" + named.name
    }

    /// The default plan, as it would run on the flag.
    var guardedPlan: ReleasePlan? {
        self.plans.first { Self.value($0) == ReleaseGuardrailFields.guarded }.flatMap(self.fitted)
    }

    private func fitted(_ named: NamedReleasePlan) -> ReleasePlan? {
        named.plan.fitted(to: self.flag, at: self.context.now)
    }

    var html: HTML {
        let regions = Card(
            value: "regions",
            name: self.say("By region", "Por región"),
            text: self.say(
                "One region per day, each at 100 %",
                "Una región por día, cada una al 100 %"
            )
        )
        let custom = Card(
            value: "custom",
            name: self.say("Custom", "Personalizado"),
            text: self.say(
                "Your own steps: by percentage, plan, role, company or region",
                "Tus propios pasos: por porcentaje, plan, rol, empresa o región"
            )
        )
        let cards = self.plans.enumerated().map { self.card($1, at: $0) } + [regions, custom]
        let usable = cards.filter { $0.text != nil }.map(\.value)
        let wanted = self.context.parameter("plan")
        let chosen = usable.first { $0 == wanted } ?? usable.first { $0 != "regions" }
        let now = self.flagWords.percent(self.flag.rollout)
        let passed = self.say(
            "No step is left: the flag is already at \(now).",
            "No quedan pasos: el flag ya está al \(now)."
        )
        let items = cards.map { card -> HTML in
            """
            <div><label><input type="radio" name="plan" value="\(card.value)"\(if: card.value == chosen, " checked")\
            \(if: card.text == nil, " disabled")><span><b>\(card.name)</b><small>\(card.text ?? passed)</small></span></label>\(card.removal)</div>
            """
        }
        let legend =
            self.flag.isServing
            ? self.say("How, from \(now)", "Cómo, desde el \(now)") : self.say("How", "Cómo")
        return
            "<fieldset class=\"plans\"><legend class=\"field\">\(legend)</legend>\(items)</fieldset>"
    }

    /// The confirmations of removals, which cannot stand inside the form.
    var dialogs: HTML {
        guard self.maySaveReleasePlans else { return "" }
        let action = ReleasePlanRemoveAction(context: self.context)
        let saved = self.plans.enumerated().filter { !$0.element.isBuiltIn }
        return "\(each: saved, { action.confirmation($0.element, id: "remove-plan-\($0.offset)") })"
    }

    private func card(_ named: NamedReleasePlan, at index: Int) -> Card {
        let names = [
            "careful": self.say("Careful", "Con cuidado"), "quick": self.say("Quick", "Rápido"),
            ReleaseGuardrailFields.guarded: self.say("Guarded", "Con guardrails"),
        ]
        var plan = self.fitted(named)
        // The form shows these guardrails as inputs.
        if Self.value(named) == ReleaseGuardrailFields.guarded { plan?.guardrails = [] }
        var card = Card(
            value: Self.value(named),
            name: names[named.name] ?? named.name,
            text: plan.map(ReleaseWords(context: self.context).plan)
        )
        if !named.isBuiltIn, self.maySaveReleasePlans {
            card.removal = """
                <button class="icon" type="button" commandfor="remove-plan-\(index)" command="show-modal" \
                aria-label="\(ReleasePlanRemoveAction(context: self.context).title(named.name))">\(icon: .x)</button>
                """
        }
        return card
    }
}
