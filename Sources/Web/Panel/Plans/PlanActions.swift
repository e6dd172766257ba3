internal import Flags
internal import Markup

/// Creates or changes a plan.
struct SavePlanAction: PanelAction {
    static let name = "save-plan"
    static let right = AccessAction.manageTenancy

    let context: PanelContext

    /// The inputs of its form; `nil` for a new plan.
    func fields(_ plan: Plan?) -> HTML {
        let id: HTML =
            plan.map { "\(HTML.hidden([("id", $0.id)]))\(PanelForm.base($0))" }
            ?? self.idField(example: "PREMIUM")
        return """
            \(id)\(self.nameField(plan?.name ?? ""))
            \(HTML.textArea(self.say("Description", "Descripción"), "description", plan?.description ?? ""))
            """
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        let current = try self.edited(self.plan(named: form["id"]), by: form)
        var plan =
            current ?? Plan(organization: self.environment.organization, id: form["id"], name: "")
        plan.name = form["name"]
        plan.description = form["description"]
        if let current { plan = try form.merge(plan, with: current) }
        return self.saving(.putPlan(plan), named: plan.id, basedOn: current?.revision)
    }
}

/// Removes a plan that no company has.
struct RemovePlanAction: PanelAction {
    static let name = "remove-plan"
    static let right = AccessAction.manageTenancy

    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let plan = try self.existing(self.plan(named: form["id"]))
        if let companies = self.companiesByPlan[plan.id].map(self.companyCount) {
            throw InputError(
                self.say(
                    "\(plan.title) is the plan of \(companies). Assign another plan first.",
                    "\(plan.title) es el plan de \(companies). Asigna otro plan primero."
                )
            )
        }
        var change = self.removing(
            .removePlan(plan.organization, plan.id),
            named: plan.id,
            basedOn: plan.revision,
            then: self.link(.plans)
        )
        change.effect = self.say(
            "Overrides and rules that name the plan do not change.",
            "Los overrides y las reglas que mencionan el plan no cambian."
        )
        return change
    }
}
