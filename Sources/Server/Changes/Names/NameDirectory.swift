package import FlagStore
package import Flags
internal import Service

/// The kinds of things that rules and forms refer to.
package enum NameKind: String, CaseIterable, Sendable {
    case company, plan, role, region, attribute, segment, flag, person

    /// The kind of the values of a context's attribute; `nil` if they are free text.
    package init?(attribute: String) {
        guard let kind = Self(rawValue: attribute), Self.fields.contains(kind) else { return nil }
        self = kind
    }

    /// The built-in fields of a context.
    package static let fields: [NameKind] = [.company, .plan, .role, .region]
}

/// An ID with its name for people.
package struct NamedValue: Hashable, Sendable {
    package let id: String
    /// The ID if there is no other name.
    package let name: String
    /// Another name under which it is found; may be empty.
    package let alias: String

    init(_ id: String, name: String = "", alias: String = "") {
        self.id = id
        self.name = name.isEmpty ? id : name
        self.alias = alias
    }
}

/// The names of an environment's companies, plans, flags and so on, as far as a caller may read them.
package struct NameDirectory: Sendable {
    /// `nil` if the caller may not read companies and plans.
    let tenancy: FlagStore?
    let view: EnvironmentView?
    let organization: String
    let language: Language
    let members: @Sendable () -> [String]

    package init(
        tenancy: FlagStore?,
        view: EnvironmentView?,
        organization: String,
        language: Language,
        members: @escaping @Sendable () -> [String] = { [] }
    ) {
        self.tenancy = tenancy
        self.view = view
        self.organization = organization
        self.language = language
        self.members = members
    }

    /// The names of some IDs; an unknown ID is its own name.
    package func names(of ids: [String], _ kind: NameKind?) -> [String] {
        guard !ids.isEmpty else { return [] }
        switch kind {
        case .company:
            return ids.map { id in
                NamedValue(id, name: self.tenancy?.company(id, of: self.organization)?.name ?? "")
                    .name
            }
        case .plan:
            var names: [String: String] = [:]
            self.visit(.plan) { names[$0.id] = $0.name }
            return ids.map { names[$0] ?? $0 }
        case .region: return ids.map { Country.name(of: $0, in: self.language) }
        default: return ids
        }
    }

    package func name(of id: String, _ kind: NameKind?) -> String { self.names(of: [id], kind)[0] }

    /// The best matches of a search, in one pass: exact ones, then beginnings, then the others.
    package func suggestions(_ kind: NameKind, for text: String) -> [NamedValue] {
        let text = String(decoding: text.utf8.prefix(ServiceLimits.searchBytesMax), as: UTF8.self)
        let search = TextSearch(text)
        let typed = TextSearch.folded(text)
        var best: [(rank: Int, order: [UInt8], value: NamedValue)] = []
        func consider(_ value: NamedValue, penalty: Int) {
            guard search.matches([value.id, value.name, value.alias]) else { return }
            let id = TextSearch.folded(value.id)
            let name = TextSearch.folded(value.name)
            let begins = name.starts(with: typed) || id.starts(with: typed)
            let rank = (id == typed || name == typed ? 0 : begins ? 2 : 4) + penalty
            func precedes(_ index: Int) -> Bool {
                rank != best[index].rank
                    ? rank < best[index].rank : name.lexicographicallyPrecedes(best[index].order)
            }
            var place = best.count
            while place > 0, precedes(place - 1) { place -= 1 }
            guard place < ChangeLimits.suggestionsMax,
                !best.contains(where: { $0.value.id == value.id })
            else { return }
            best.insert((rank, name, value), at: place)
            if best.count > ChangeLimits.suggestionsMax { best.removeLast() }
        }
        self.visit(kind) { consider($0, penalty: 0) }
        if kind == .region, !search.isEmpty { self.visitCountries { consider($0, penalty: 1) } }
        return best.map(\.value)
    }

    /// The names of the attributes that companies have.
    package var companyAttributes: Set<String> {
        var names: Set<String> = []
        self.tenancy?.visitCompanies(of: self.organization) { company in
            for attribute in company.attributes { names.insert(attribute.name) }
        }
        return names
    }

    /// Visits the objects of a kind, or the values that are in use.
    func visit(_ kind: NameKind, _ body: (NamedValue) -> Void) {
        switch kind {
        case .company:
            self.tenancy?.visitCompanies(of: self.organization) {
                body(NamedValue($0.id, name: $0.name))
            }
        case .plan:
            for plan in self.tenancy?.plans(of: self.organization) ?? [] {
                body(NamedValue(plan.id, name: plan.name))
            }
        case .segment:
            for segment in self.view?.segments().withoutParts ?? [] {
                body(NamedValue(segment.definition.key, alias: segment.definition.name))
            }
        case .flag: self.visitFlags { body(NamedValue($0.key.rawValue, alias: $0.name)) }
        case .role, .region, .attribute, .person:
            for id in self.valuesInUse(kind) where !id.isEmpty {
                body(NamedValue(id, name: self.name(of: id, kind)))
            }
        }
    }

    func visitCountries(_ body: (NamedValue) -> Void) {
        for country in Country.all {
            let other = self.language == .english ? country.spanish : country.english
            body(NamedValue(country.code, name: country.name(in: self.language), alias: other))
        }
    }

    private func visitFlags(_ body: (Flag) -> Void) {
        guard let view else { return }
        for stored in view.unsortedFlags where !stored.flag.isArchived { body(stored.flag) }
    }

    /// The values of a kind that has no objects of its own.
    private func valuesInUse(_ kind: NameKind) -> Set<String> {
        var values: Set<String> = []
        func add(_ clauses: [Clause]) {
            for clause in clauses where kind == .attribute || clause.nameKind == kind {
                values.formUnion(kind == .attribute ? [clause.attribute] : clause.texts)
            }
        }
        self.visitFlags { flag in
            if kind == .role { values.formUnion(flag.audience.roles) }
            if kind == .region { values.formUnion(flag.audience.regions) }
            if kind == .person { values.insert(flag.labels.owner) }
            for rule in flag.targeting.rules { add(rule.clauses) }
        }
        for segment in self.view?.segments() ?? [] { segment.definition.rules.forEach(add) }
        switch kind {
        case .region:
            self.tenancy?.visitCompanies(of: self.organization) { values.insert($0.region) }
        case .attribute:
            values.formUnion(NameKind.fields.map(\.rawValue) + [Flag.targetingKeyName])
            values.formUnion(self.companyAttributes)
        case .person: values.formUnion(self.members())
        default: break
        }
        return values
    }
}
