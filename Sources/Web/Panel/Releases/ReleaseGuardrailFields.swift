internal import Flags
internal import Markup

/// The guardrails in the form that starts a release.
///
/// The default plan has its own inputs, which replace its guardrails. The inputs for the other cards add to theirs.
struct ReleaseGuardrailFields: PanelView {
    /// The value of the default plan's card.
    static let guarded = "guarded"
    /// The field that begins each set of inputs.
    private static let start = "card"

    let context: PanelContext

    /// - Parameters:
    ///   - plan: the default plan, as it would run on the flag.
    ///   - experiment: the plan of the experiment that the release continues.
    func html(of plan: ReleasePlan?, after experiment: ExperimentPlan?) -> HTML {
        func inputs(_ name: String, _ guardrails: [Guardrail]) -> HTML {
            let fields = GuardrailFields(
                context: self.context,
                isRelease: true,
                serversOnly: experiment?.serversOnly == true,
                requireProof: false,
                id: name
            )
            return "\(HTML.hidden([(Self.start, name)]))\(fields.html(guardrails))"
        }
        let inherited = experiment?.guardrails ?? []
        let own = inherited.isEmpty ? plan?.guardrails ?? [] : inherited
        return """
            <div data-if="guarded">\(inputs(Self.guarded, own))</div>
            <div data-unless="guarded">\(inputs("other", inherited))</div>
            """
    }

    /// The plan with the guardrails and the options that the form has for the chosen card.
    func apply(_ form: PanelForm, to plan: ReleasePlan) throws -> ReleasePlan {
        let isGuarded = form["plan"] == Self.guarded
        let own = form.groups(Self.start).first { ($0[Self.start] == Self.guarded) == isGuarded }
        let inputs = own ?? form
        var plan = plan
        let kept = isGuarded && own != nil ? [] : plan.guardrails
        let typed = try GuardrailFields(context: self.context).read(inputs)
        plan.guardrails = kept + typed.filter { !kept.contains($0) }
        if inputs.has("servers_only") { plan.serversOnly = true }
        if inputs.has("require_proof") { plan.requireProof = true }
        return plan
    }
}
