internal import BanderaClientProtocol
internal import Changes
internal import Flags
internal import Markup
internal import Service

/// Saves the steps and guardrails of the form that starts a release.
struct ReleasePlanSaveAction: PanelAction {
    static let name = "release-plan-save"
    static let right = AccessAction.release
    let context: PanelContext

    private var title: String { self.say("Save the plan", "Guardar el plan") }

    /// The last part of that form.
    var fields: HTML {
        guard self.maySaveReleasePlans else { return "" }
        let name = HTML.field(
            self.say("Name of the plan", "Nombre del plan"),
            "plan_name",
            "",
            "maxlength=\"\(NamedReleasePlan.nameLengthMax)\"",
            hint: self.say(
                "Everybody in the organization can use it. It replaces a saved plan of the same name.",
                "Toda la organización puede usarlo. Reemplaza al plan guardado del mismo nombre."
            )
        )
        return """
            <details class="fold"><summary>\(self.say("Save these steps and guardrails for other flags", "Guardar estos pasos y guardrails para otros flags"))</summary>
            \(name)<div class="acts"><button class="button" formaction="\(self.link(to: Self.self))">\(self.title)</button></div></details>
            """
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        guard !form["plan_name"].isEmpty else {
            throw InputError(self.say("Enter a name.", "Indica un nombre."), field: "plan_name")
        }
        let named = NamedReleasePlan(
            name: form["plan_name"],
            plan: ReleaseHoursField(context: self.context).apply(
                form,
                to: try ReleasePlanFields(context: self.context).read(form)
            )
        )
        let request = SaveReleasePlanRequest(
            organization: self.environment.organization,
            name: named.name,
            plan: named.plan
        )
        let query = [
            ("flag", form["key"]), ("experiment", form["experiment"]),
            ("variation", form.exact("variation")), ("plan", ReleasePlanCards.value(named)),
        ]
        var change = PanelChange(title: self.title, verb: self.title, writes: [])
        change.call = { try await self.context.ask(request).revision }
        change.destination = { _ in self.link(.releases, "new", query: query) }
        return change
    }
}

/// Removes a saved release plan.
struct ReleasePlanRemoveAction: PanelAction {
    static let name = "release-plan-remove"
    static let right = AccessAction.release
    let context: PanelContext

    func title(_ name: String) -> String {
        self.say("Remove the plan “\(name)”", "Eliminar el plan «\(name)»")
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let request = RemoveReleasePlanRequest(
            organization: self.environment.organization,
            name: form["name"]
        )
        var change = PanelChange(title: self.title(request.name), verb: "", writes: [])
        change.call = { try await self.context.ask(request).revision }
        return change
    }

    func confirmation(_ named: NamedReleasePlan, id: String) -> HTML {
        let effect = self.say(
            "Nobody in the organization can choose it any more. Releases that use it continue.",
            "Nadie de la organización podrá elegirlo. Los lanzamientos que lo usan continúan."
        )
        return """
            <dialog id="\(id)" aria-labelledby="\(id)-title"><form method="post" action="\(self.link(to: Self.self))">
            <h2 id="\(id)-title">\(self.title(named.name))</h2><p>\(effect)</p>\(HTML.hidden([("name", named.name)]))
            <div class="acts">\(self.cancelButton(dialog: id))<button class="button go">\(self.say("Remove the plan", "Eliminar el plan"))</button></div>
            </form></dialog>
            """
    }
}

extension PanelView {
    /// Plans belong to the organization, so a role in one environment is not enough.
    var maySaveReleasePlans: Bool {
        self.hasChangeSets
            && self.context.caller.authority.permits(
                .release,
                organization: self.environment.organization
            )
    }
}
