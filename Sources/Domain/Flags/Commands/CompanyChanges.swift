/// Changes of a company; `nil` keeps a field.
package struct CompanyChanges: Hashable, Sendable {
    package var name: String?
    package var plan: String?
    package var region: String?
    /// Attributes to add or change; others stay.
    package var attributes: [Value.Field]
    /// Names of attributes to remove.
    package var removedAttributes: [String]

    package init(
        name: String? = nil,
        plan: String? = nil,
        region: String? = nil,
        attributes: [Value.Field] = [],
        removedAttributes: [String] = []
    ) {
        self.name = name
        self.plan = plan
        self.region = region
        self.attributes = attributes
        self.removedAttributes = removedAttributes
    }

    /// The company with the changes.
    package func applied(to company: Company) -> Company {
        var changed = company
        changed.name = self.name ?? company.name
        changed.plan = self.plan ?? company.plan
        changed.region = self.region ?? company.region
        let gone = self.removedAttributes + self.attributes.map(\.name)
        let kept = company.attributes.filter { field in
            !gone.contains { $0.isSame(as: field.name) }
        }
        changed.attributes = (kept + self.attributes).sorted { $0.name < $1.name }
        return changed
    }
}

extension Company {
    /// A new company that is named after its id.
    package init(new id: String, of organization: String) {
        self.init(organization: organization, id: id, name: id, plan: "", region: "")
    }
}
