internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// Creates or changes an environment.
struct SaveEnvironmentAction: PanelAction {
    static let name = "save-environment"
    static let right = AccessAction.manageTenancy

    let context: PanelContext

    /// The inputs of its form; `nil` for a new environment.
    func fields(_ environment: Environment?) -> HTML {
        let id: HTML =
            environment.map { "\(HTML.hidden([("id", $0.id.environment)]))\(PanelForm.base($0))" }
            ?? self.idField(example: "staging", isLowercase: true)
        let approvals = HTML.field(
            self.say("Approvals", "Aprobaciones"),
            "approvals",
            String(environment?.approvals ?? 0),
            "type=\"number\" min=\"0\" max=\"\(FlagsLimits.approvalsPerStepMax)\"",
            hint: self.say(
                "How many other people must approve a change of what users get.",
                "Cuántas personas más deben aprobar un cambio en lo que reciben los usuarios."
            )
        )
        let origins = HTML.textArea(
            self.say("Web origins", "Orígenes web"),
            "web_origins",
            (environment?.origins ?? []).joined(separator: "\n"),
            hint: self.say(
                "Sites that may call the HTTP API from a browser (CORS), one per line: https://shop.example, or https://*.shop.example for its subdomains. Up to \(FlagsLimits.webOriginsMax).",
                "Sitios que pueden llamar a la API HTTP desde un navegador (CORS), uno por línea: https://shop.example, o https://*.shop.example para sus subdominios. Hasta \(FlagsLimits.webOriginsMax)."
            )
        )
        let hiding: HTML = """
            <label><input type="checkbox" name="hide_new_flags"\(if: environment?.hidesNewFlags == true, " checked")> \
            \(FieldWords(context: self.context).label("hide_new_flags"))</label>
            """
        return "\(id)\(self.nameField(environment?.name ?? ""))\(approvals)\(origins)\(hiding)"
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        let id = EnvironmentID(organization: self.environment.organization, environment: form["id"])
        let current = try self.edited(self.store.environment(id), by: form)
        let approvals = try self.wholeNumber("approvals", in: form)
        // Addresses that are copied from a browser end with a slash.
        let origins = form["web_origins"].lowercased().split { $0.isWhitespace || $0 == "," }.map {
            $0.hasSuffix("/") ? $0.dropLast() : $0
        }
        var environment = current ?? Environment(id: id, name: "")
        environment.name = form["name"]
        environment.approvals = approvals == 0 ? nil : approvals
        environment.webOrigins = origins.isEmpty ? nil : origins.joined(separator: " ")
        environment.hidesNewFlags = form.has("hide_new_flags") ? true : nil
        if let current { environment = try form.merge(environment, with: current) }
        // In a command, `nil` keeps the current value.
        if current?.approvals != nil { environment.approvals = environment.approvals ?? 0 }
        if current?.webOrigins != nil { environment.webOrigins = environment.webOrigins ?? "" }
        if current?.hidesNewFlags != nil {
            environment.hidesNewFlags = environment.hidesNewFlags ?? false
        }
        var change = self.saving(
            .putEnvironment(environment),
            named: id.environment,
            basedOn: current?.revision
        )
        change.isSensitive = self.lowersApprovals(environment)
        if current == nil { change.destination = { _ in PanelAddress(id, .organizations).link } }
        return change
    }
}

/// Removes an environment with everything in it.
struct RemoveEnvironmentAction: PanelAction {
    static let name = "remove-environment"
    static let right = AccessAction.manageTenancy

    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let id = EnvironmentID(organization: self.environment.organization, environment: form["id"])
        let flags = self.count(
            self.store.view(of: id)?.flagCount ?? 0,
            ("flag", "flags"),
            ("flag", "flags")
        )
        var change = self.removing(
            .tenancy(TenancyCommand(kind: .removeEnvironment(id))),
            named: id.description,
            basedOn: try self.existing(self.store.environment(id)).revision,
            then: self.organizationLink(id.organization, without: id)
        )
        change.summary = self.tell(
            "<p>This deletes <b>\(flags)</b> and the segments, releases and tokens of the environment. The history stays. It cannot be undone.</p>",
            "<p>Esto elimina <b>\(flags)</b> y los segmentos, lanzamientos y tokens del entorno. El historial se conserva. No se puede deshacer.</p>"
        )
        change.confirmation = id.description
        change.isSensitive = true
        return change
    }
}

extension PanelView {
    /// Whether these settings require fewer approvals than their environment does now.
    func lowersApprovals(_ settings: Environment) -> Bool {
        (settings.approvals ?? 0) < (self.store.environment(settings.id)?.approvals ?? 0)
    }
}
