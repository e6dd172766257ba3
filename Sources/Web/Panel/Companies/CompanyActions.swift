internal import Changes
internal import Flags
internal import Markup
internal import Views

/// Creates or changes a company.
struct SaveCompanyAction: PanelAction {
    static let name = "save-company"
    static let right = AccessAction.manageTenancy

    let context: PanelContext

    /// The inputs of its form; `nil` for a new company.
    func fields(_ company: Company?) -> HTML {
        let id: HTML =
            company.map { "\(HTML.hidden([("id", $0.id)]))\(PanelForm.base($0))" }
            ?? self.idField(example: "C-20114")
        let plans =
            [("", self.say("No plan", "Sin plan"))]
            + self.plansByTier.map { ($0.id, $0.title) }
        let attributes = HTML.textArea(
            self.say("Attributes", "Atributos"),
            "attributes",
            (company?.attributes ?? []).map(AttributeLine.text).joined(separator: "\n"),
            hint: self.say(
                "One per line, such as seats = 40.",
                "Uno por línea, como licencias = 40."
            )
        )
        return """
            \(id)\(self.nameField(company?.name ?? ""))
            <div class="row">\(HTML.choice("Plan", "plan", plans, chosen: company?.plan ?? ""))
            \(HTML.field(self.say("Region", "Región"), "region", company?.region ?? "", "data-suggest=\"region\" maxlength=\"\(FlagsLimits.identifierBytesMax)\""))</div>
            \(attributes)
            """
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        let (id, organization) = (form["id"], self.environment.organization)
        let current = try self.edited(self.store.company(id, of: organization), by: form)
        var company = current ?? Company(new: id, of: organization)
        (company.name, company.plan) = (form["name"], form["plan"])
        company.region = self.directory.id(for: form["region"], .region)
        company.attributes = try form.lines("attributes").map(self.attribute).sorted {
            $0.name < $1.name
        }
        guard Set(company.attributes.map(\.name)).count == company.attributes.count else {
            throw InputError(
                self.say(
                    "Two attributes have the same name. Remove one.",
                    "Dos atributos tienen el mismo nombre. Quita uno."
                ),
                field: "attribute"
            )
        }
        try company.validate()
        if let current { company = try form.merge(company, with: current) }
        var change = self.saving(.putCompany(company), named: id, basedOn: current?.revision)
        if current == nil { change.destination = { _ in self.link(.companies, id) } }
        return change
    }

    private func attribute(_ line: String) throws -> Value.Field {
        if let field = AttributeLine.field(line) { return field }
        let start = line.prefix(40)
        throw InputError(
            self.say(
                "Write the attribute “\(start)” as name = value.",
                "Escribe el atributo “\(start)” como nombre = valor."
            )
        )
    }
}

/// Removes a company.
struct RemoveCompanyAction: PanelAction {
    static let name = "remove-company"
    static let right = AccessAction.manageTenancy

    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let company = try self.existing(
            self.store.company(form["id"], of: self.environment.organization)
        )
        var change = self.removing(
            .removeCompany(company.organization, company.id),
            named: company.id,
            basedOn: company.revision,
            then: self.link(.companies)
        )
        change.effect = self.say(
            "Overrides and rules that name the company do not change.",
            "Los overrides y las reglas que mencionan a la empresa no cambian."
        )
        return change
    }
}

/// An attribute as a line of a form: `seats = 40`.
enum AttributeLine {
    /// The line that `field` reads back; a name with `=` is written as JSON.
    static func text(_ field: Value.Field) -> String {
        let isPlain = !field.name.utf8.contains(UInt8(ascii: "="))
        let name = isPlain ? ValueText.line(field.name) : Value.string(field.name).json
        let escaped = name.unicodeScalars.map { $0 == "=" ? "\\u003d" : String($0) }.joined()
        return "\(escaped) = \(ValueText.text(field.value))"
    }

    /// `nil` if the line has no `=`.
    static func field(_ line: String) -> Value.Field? {
        let parts = line.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2 else { return nil }
        return Value.Field(
            name: ValueText.string(parts[0].trimmed),
            value: ValueText.value(parts[1].trimmed)
        )
    }
}
