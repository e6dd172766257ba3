internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Changes
internal import Flags
internal import Markup
internal import Views

/// The inputs for steps of one's own, and the plan that a form describes.
struct ReleasePlanFields: PanelView {
    let context: PanelContext

    func html(for flag: Flag) -> HTML {
        // The proposed steps take the feature from nobody.
        let now = flag.isServing ? flag.rollout : RolloutPercentage.none
        var rows = [("10", "1h"), ("50", "1d")].filter { row in
            (try? self.percentage(row.0)).map { $0 >= now } == true
        }
        if rows.isEmpty { rows = [("\(now)", "1d")] }
        let steps = self.repeated(
            rows + [("100", "")],
            blank: ("", ""),
            id: "new-step",
            add: self.say("Step", "Paso")
        ) { self.row(rollout: $0.0, hold: $0.1) }
        let hint = self.say(
            "The release reaches no other regions.",
            "El lanzamiento no llega a otras regiones."
        )
        let regions: HTML =
            "\(self.listField(self.say("Regions, in order", "Regiones, en orden"), "regions", [], suggestions: "region"))<small>\(hint)</small>"
        return
            "<div data-if=\"regions\">\(regions)</div><div class=\"stages\" data-if=\"custom\">\(steps)</div>"
    }

    private func row(rollout: String, hold: String) -> HTML {
        let lists = [
            (self.say("Plans", "Planes"), "plan"), ("Roles", "role"),
            (self.say("Companies", "Empresas"), "company"),
            (self.say("Add regions", "Agregar regiones"), "region"),
        ]
        let hint = self.say(
            "An empty list stays as in the step before. Enter * for everybody.",
            "Una lista vacía queda como en el paso anterior. Escribe * para incluir a todos."
        )
        return """
            \(HTML.field(self.say("Percentage", "Porcentaje"), "rollout", rollout, "inputmode=\"decimal\""))\
            \(HTML.field(self.say("Then wait", "Luego esperar"), "hold", hold, "placeholder=\"30m, 2h, 1d\""))\
            \(HTML.field(self.say("Approvals", "Aprobaciones"), "approvals", "", "inputmode=\"numeric\""))\
            \(HTML.field(self.say("Evaluations", "Evaluaciones"), "evaluations", "", "inputmode=\"numeric\""))\
            <label><input type="checkbox" name="manual"> \(self.say("Wait for a person", "Esperar a una persona"))</label>\
            <details class="fold"><summary>\(self.say("Who gets it in this step", "Quién lo recibe en este paso"))</summary><small>\(hint)</small>\
            <div>\(each: lists, { self.listField($0.0, "step.\($0.1)", [], suggestions: $0.1) })</div></details>
            """
    }

    /// The chosen plan with the form's guardrails, for no particular flag.
    func read(_ form: PanelForm) throws -> ReleasePlan {
        try ReleaseGuardrailFields(context: self.context).apply(form, to: self.chosen(form))
    }

    /// The same as it runs on a flag.
    func read(_ form: PanelForm, for flag: Flag) throws -> ReleasePlan {
        let plan = try self.chosen(form, for: flag)
        return try ReleaseGuardrailFields(context: self.context).apply(form, to: plan)
    }

    private func chosen(_ form: PanelForm) throws -> ReleasePlan {
        let plan: ReleasePlan
        switch form["plan"] {
        case "custom":
            plan = ReleasePlan(
                steps: try form.groups("rollout").map(self.step).filter { $0 != ReleaseStep() }
            )
        case "regions":
            plan = ReleasePlan(steps: self.waves(form.lines("regions").joined(separator: ",")))
        default: plan = try self.named(form["plan"]).plan
        }
        guard let last = plan.steps.last else {
            throw InputError(
                self.say(
                    "Name at least one step or region.",
                    "Indica al menos un paso o una región."
                )
            )
        }
        guard last.approvals == 0 else { throw FlagsError(.invalidPlan, .lastStepHasApprovals) }
        return plan
    }

    /// The plan that runs on a flag: that of the card, or the explicit steps.
    private func chosen(_ form: PanelForm, for flag: Flag) throws -> ReleasePlan {
        let plan = try self.chosen(form)
        guard !["custom", "regions"].contains(form["plan"]) else {
            return plan.completed(for: flag, isTyped: true)
        }
        guard let fitted = plan.fitted(to: flag, at: self.context.now) else {
            let now = self.flagWords.percent(flag.rollout)
            throw InputError(
                self.say(
                    "\(flag.key) is already at \(now), so this plan has no step left.",
                    "\(flag.key) ya está al \(now), así que a este plan no le quedan pasos."
                ),
                code: .failedPrecondition
            )
        }
        return fitted
    }

    private func named(_ value: String) throws -> NamedReleasePlan {
        let plans = self.store.releasePlans(in: self.environment)
        guard let named = plans.first(where: { ReleasePlanCards.value($0) == value }) else {
            throw InputError(
                self.say(
                    "This plan was removed. Choose another one.",
                    "Este plan se eliminó. Elige otro."
                ),
                code: .notFound
            )
        }
        return named
    }

    private func waves(_ text: String) -> [ReleaseStep] {
        var regions: [String] = []
        for part in text.split(separator: ",").prefix(FlagsLimits.releaseStepsMax + 1) {
            // Codes can also be separated by spaces, which names of countries contain.
            let codes = self.directory.id(for: part.trimmed, .region)
            regions += codes.split { "; ".contains($0) }.map { String($0) }
        }
        return regions.enumerated().map { index, region in
            var step = ReleaseStep(
                rollout: .all,
                holdMilliseconds: index == regions.count - 1 ? 0 : 86_400_000
            )
            // A wave adds to the regions of the audience, so the first step replaces them instead.
            if index == 0 {
                step.audience = Audience(regions: [region])
            } else {
                step.regions = [region]
            }
            return step
        }
    }

    private func step(_ row: PanelForm) throws -> ReleaseStep {
        var step = ReleaseStep()
        if !row["rollout"].isEmpty { step.rollout = try self.percentage(row["rollout"]) }
        step.holdMilliseconds = try self.milliseconds(row["hold"])
        guard let approvals = UInt32("0" + row["approvals"]),
            let evaluations = UInt64("0" + row["evaluations"])
        else {
            throw InputError(
                self.say(
                    "Write approvals and evaluations with digits only.",
                    "Escribe las aprobaciones y las evaluaciones solo con dígitos."
                )
            )
        }
        step.approvals = approvals
        step.evaluationsMin = evaluations
        step.isManual = row.has("manual")
        let list = { (name: String) -> [String] in
            let names = row.texts("step." + name)
            return names.contains(ReleasePlan.everybody) ? [ReleasePlan.everybody] : names
        }
        let audience = Audience(
            plans: list("plan"),
            roles: list("role"),
            companies: list("company")
        )
        if audience != Audience() { step.audience = audience }
        step.regions = list("region")
        return step
    }
}
