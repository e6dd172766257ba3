internal import BanderaClientProtocol
internal import Changes
internal import Flags
internal import Markup
internal import Views

/// Creates an organization with its first environments.
struct CreateOrganizationAction: PanelAction {
    static let name = "create-organization"
    static let right = AccessAction.managePlatform

    let context: PanelContext

    private var environments: [(id: String, name: String)] {
        [("production", self.say("Production", "Producción")), ("staging", "Staging")]
    }

    /// The inputs of its form.
    var fields: HTML {
        """
        \(self.idField(example: "acme", isLowercase: true))\(self.nameField(""))\(self.timeZoneField(""))
        <fieldset class="checks"><legend>\(self.say("Environments", "Entornos"))</legend>
        \(each: self.environments, { "<label><input type=\"checkbox\" name=\"\($0.id)\" checked> \($0.name)</label>" })</fieldset>
        """
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        let id = form["id"]
        _ = try self.edited(self.store.organization(id), by: form)
        let organization = Organization(
            id: id,
            name: form["name"],
            timeZone: try self.timeZone(in: form, current: "")
        )
        let environments = self.environments.filter { form.has($0.id) }.map {
            Environment(id: EnvironmentID(organization: id, environment: $0.id), name: $0.name)
        }
        var change = self.saving(
            .putOrganization(organization),
            named: organization.title,
            basedOn: nil
        )
        change.verb = change.title
        change.writes += environments.map { WriteRequest(command: .putEnvironment($0)) }
        change.destination = { _ in
            environments.first.map { PanelAddress($0.id, .flags).link } ?? self.organizationLink(id)
        }
        return change
    }
}

/// Changes the name, the time zone and the quotas of the current organization.
struct SaveOrganizationAction: PanelAction {
    static let name = "save-organization"
    static let right = AccessAction.manageTenancy

    let context: PanelContext

    private var quotas: [(name: String, path: WritableKeyPath<Quotas, UInt32>)] {
        [
            ("flags", \.flags), ("companies", \.companies), ("watches", \.watches),
            ("writes_per_second", \.writesPerSecond),
        ]
    }

    private var budgets: [(name: String, path: WritableKeyPath<Quotas, String>, usual: Int)] {
        [
            ("memory", \.memory, BudgetLimits.memoryBytesDefault),
            ("disk", \.disk, BudgetLimits.diskBytesDefault),
        ]
    }

    /// The inputs of its form.
    func fields(_ organization: Organization) -> HTML {
        let advice = self.whoMay(.managePlatform)
        let budgets = self.budgets.map { name, path, usual -> HTML in
            .field(
                FieldWords(context: self.context).label(name),
                name,
                organization.quotas[keyPath: path],
                "maxlength=\"\(String(BudgetLimits.sizeTextBytesMax))\" placeholder=\"\(ByteSize(usual).description)\""
            )
        }
        let quotas = self.quotas.map { name, path -> HTML in
            let value = organization.quotas[keyPath: path]
            return .field(
                FieldWords(context: self.context).label(name),
                name,
                value == 0 ? "" : String(value),
                "type=\"number\" min=\"0\" max=\"\(String(UInt32.max))\" placeholder=\"\(self.say("No quota", "Sin cuota"))\""
            )
        }
        let hint = self.say(
            "Flags count across all environments, subscribers per node.",
            "Los flags se cuentan en todos los entornos; los suscriptores, por nodo."
        )
        return """
            \(PanelForm.base(organization, and: organization.quotas))\(self.nameField(organization.name))\(self.timeZoneField(organization.timeZone))
            <fieldset class="quotas"\(if: advice != nil, " disabled")><legend>\(self.say("Quotas", "Cuotas"))</legend>
            \(quotas)\(budgets)<small>\(hint) \(advice ?? "")</small></fieldset>
            """
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        let current = try self.existing(self.context.organization)
        var (organization, quotas) = (current, current.quotas)
        organization.name = form["name"]
        organization.timeZone = try self.timeZone(in: form, current: current.timeZone)
        for (name, path) in self.quotas where form.has(name) {
            quotas[keyPath: path] = try self.wholeNumber(name, in: form)
        }
        for (name, path, _) in self.budgets where form.has(name) {
            quotas[keyPath: path] = form[name]
        }
        organization = try form.merge(organization, with: current)
        organization.quotas = try form.merge(quotas, with: current.quotas)
        return self.saving(
            .putOrganization(organization),
            named: current.id,
            basedOn: current.revision
        )
    }
}

/// Removes an organization with everything in it.
struct RemoveOrganizationAction: PanelAction {
    static let name = "remove-organization"
    static let right = AccessAction.managePlatform

    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let organization = try self.existing(self.store.organization(form["id"]))
        let size = self.store.size(of: organization.id)
        let parts = [
            self.count(size.environments, ("environment", "environments"), ("entorno", "entornos")),
            self.companyCount(size.companies),
            self.count(size.members, ("member", "members"), ("miembro", "miembros")),
        ].joined(separator: ", ")
        var change = self.removing(
            .tenancy(TenancyCommand(kind: .removeOrganization(organization.id))),
            named: organization.id,
            basedOn: organization.revision,
            then: self.organizationLink(PanelAddress.none)
        )
        change.summary = self.tell(
            "<p>This deletes <b>\(parts)</b>, all flags and tokens, and the history. It cannot be undone.</p>",
            "<p>Esto elimina <b>\(parts)</b>, todos los flags y tokens, y el historial. No se puede deshacer.</p>"
        )
        change.confirmation = organization.id
        change.isSensitive = true
        return change
    }
}

extension PanelView {
    fileprivate func timeZoneField(_ name: String) -> HTML {
        .field(
            self.say("Time zone", "Zona horaria"),
            "time_zone",
            name,
            "placeholder=\"UTC\" maxlength=\"\(FlagsLimits.timeZoneBytesMax)\"",
            hint: self.say(
                "For dates without an offset. Example: America/Mexico_City.",
                "Para fechas sin desfase. Ejemplo: America/Mexico_City."
            )
        )
    }

    fileprivate func timeZone(in form: PanelForm, current: String) throws(InputError) -> String {
        let name = form["time_zone"]
        if name.isEmpty || name == current || self.context.hasTimeZone(named: name) {
            return name
        }
        throw InputError(
            self.say(
                "This time zone is unknown. Use an IANA name, such as America/Mexico_City.",
                "Esa zona horaria no existe. Usa un nombre IANA, como America/Mexico_City."
            ),
            field: "time_zone"
        )
    }
}

extension PanelForm {
    /// The base of an object and of one of its members, so that each can be merged field by field.
    static func base(_ object: some Documented, and member: some Documented) -> HTML {
        .hidden([("_base", "\(FormMerge.base(of: object)) \(FormMerge.base(of: member))")])
    }
}
