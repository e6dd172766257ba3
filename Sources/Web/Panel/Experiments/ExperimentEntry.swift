internal import BanderaClientProtocol
internal import Experiments
internal import Flags
internal import Markup
internal import Views

/// A row of the history about an experiment or a guarded release.
struct ExperimentEntry: PanelView {
    let sentence: AuditSentence

    var context: PanelContext { self.sentence.context }
    private var plan: ExperimentPlan? {
        self.sentence.after.fields["plan"].flatMap { try? ExperimentPlan(document: $0) }
    }

    private var decision: SteeringDecision? {
        self.sentence.after.fields["decision"].flatMap { try? SteeringDecision(document: $0) }
            .map { self.named($0) }
    }

    /// `nil` once the store no longer keeps it.
    var experiment: Experiment? {
        UInt64(self.sentence.row.subject).flatMap {
            self.store.experiment(Revision($0), of: self.sentence.row.organization)
        }
    }

    /// The words between the actor and the flag.
    var verb: AuditWords.Text {
        let fields = self.sentence.after.fields
        if let plan = self.plan {
            return plan.goal == nil
                ? ("set guardrails for", "definió guardrails para")
                : ("started an experiment on", "inició un experimento con")
        }
        if case .string(let winner) = fields["winner"] {
            return winner.isEmpty
                ? ("stopped measuring", "dejó de medir")
                : ("chose \(winner) as the winner of", "eligió \(winner) como ganadora de")
        }
        if let company = self.decision?.company, !company.isEmpty {
            return (
                "turned the feature off for \(company), and paused the release of",
                "apagó la función para \(company) y pausó el lanzamiento de"
            )
        }
        return fields["result"] == nil
            ? ("made a decision about", "tomó una decisión sobre")
            : ("recorded the final result of", "registró el resultado final de")
    }

    var details: HTML {
        if let plan = self.plan, plan.goal != nil {
            return ExperimentPlanView(context: self.context, plan: plan).html
        }
        return "\(each: self.lines, { "<p class=\"diff\">\($0)</p>" })"
    }

    private var lines: [String] {
        let (fields, wording) = (self.sentence.after.fields, self.wording)
        if let plan = self.plan {
            return GuardrailsView(context: self.context).rules(plan.guardrails)
        }
        if let decision = self.decision {
            return self.experiment.map { [self.wording(for: $0.plan).sentence(decision, of: $0)] }
                ?? decision.evidence.map { wording.sentence($0, isRelease: false) }
        }
        guard let result = fields["result"] else { return [] }
        return self.experiment.map { [wording.headline($0), wording.reason($0)] } ?? [result.json]
    }
}
