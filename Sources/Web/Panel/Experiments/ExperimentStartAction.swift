internal import Experiments
internal import Flags
internal import Markup
internal import Views

/// Starts an experiment.
struct ExperimentStartAction: PanelAction {
    static let name = "experiment-start"
    static let right = AccessAction.release
    static let isProposable = true
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let flag = try self.flag(named: form["key"])
        var plan = try self.plan(form).validated(for: flag)
        let sizing = try SizingView(context: self.context).estimate(form, for: plan)
        plan.plannedUnits = sizing.units
        let start = TenancyCommand(kind: .startExperiment(self.environment, flag.key, plan))
        return PanelChange(
            title: self.say(
                "Start an experiment on \(flag.key)",
                "Iniciar un experimento con \(flag.key)"
            ),
            verb: self.here("Start", "Iniciar"),
            writes: try ReleaseStartAction(context: self.context).writes(
                starting: .tenancy(start),
                of: flag
            ),
            effect: flag.isServing
                ? "" : self.say("This also turns the flag on.", "Esto también enciende el flag."),
            summary: "\(sizing.html)\(ExperimentPlanView(context: self.context, plan: plan).html)",
            destination: self.link(toExperiment:)
        )
    }

    private func plan(_ form: PanelForm) throws -> ExperimentPlan {
        let fields = GuardrailFields(context: self.context)
        guard let days = UInt32("0" + form["days"]) else { throw self.notANumber(form["days"]) }
        let bandit = BanditPlan(
            periodSeconds: UInt32(clamping: try self.milliseconds(form["period"]) / 1_000),
            floor: try self.fraction(form["floor"]) ?? 0
        )
        var plan = ExperimentPlan(
            hypothesis: form["hypothesis"],
            variations: try self.arms(form),
            unit: form["unit"],
            share: try self.percentage(form["share"]),
            goal: try fields.metric(
                form[form["goal"] == GoalChoices.other ? "other_goal" : "goal"]
            ),
            guardrails: try fields.read(form),
            group: form["group"],
            holdout: form["holdout"],
            daysMin: form["period"].isEmpty ? days : 0,
            alpha: try self.fraction(form["alpha"]),
            falseDiscoveryRate: form["correction"] == "fdr",
            bandit: form["period"].isEmpty ? nil : bandit,
            serversOnly: form.has("servers_only")
        )
        plan.secondaryGoals = try form["secondary_goals"].split(separator: ",").map {
            try fields.metric(String($0))
        }
        if !form["window"].isEmpty {
            try plan.setWindow(milliseconds: try self.milliseconds(form["window"]))
        }
        return try self.store.metricDefinitions(in: self.environment).resolve(plan)
    }

    /// The control group, and then the other variations that have a weight.
    private func arms(_ form: PanelForm) throws -> [WeightedVariation] {
        let all = try form.groups("arm").map { row in
            WeightedVariation(
                variation: row.exact("arm"),
                weight: row["weight"].isEmpty ? 0 : try self.percentage(row["weight"]).thousandths
            )
        }
        let control = form.exact("control")
        return all.filter { $0.variation == control }
            + all.filter { $0.variation != control && $0.weight > 0 }
    }
}
