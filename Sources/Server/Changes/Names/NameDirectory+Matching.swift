internal import Advice
internal import BanderaWire
internal import FlagStore
package import Flags
internal import Service

/// The meaning of a text that stands where an ID is expected.
package enum NameMatch: Equatable, Sendable {
    /// An ID, or a value of a kind that the organization does not record.
    case id
    /// The name of exactly one object, or its ID in another letter case.
    case name(of: NamedValue)
    /// The name of several objects, with the first of them by ID.
    case shared(by: [NamedValue])
    case unknown(nearest: NamedValue?)
}

extension NameDirectory {
    /// The meanings of texts, in a few passes over the objects however many texts there are.
    ///
    /// - Parameter guesses: whether to look for what unknown texts were meant to be.
    package func match(_ texts: [String], _ kind: NameKind, guesses: Bool = true) -> [NameMatch] {
        var open = Set(texts)
        if kind == .company {
            open = open.filter { self.tenancy?.company($0, of: self.organization) == nil }
        }
        if kind == .region {
            open = open.filter { Country.name(of: $0, in: .english) == $0 }
        }
        guard !open.isEmpty else { return texts.map { _ in .id } }
        // Applications choose the letter case of the other kinds.
        let hasObjects = [.company, .plan, .segment, .flag].contains(kind)
        let wanted = Set(open.map(TextSearch.folded))
        var found = [[UInt8]: [NamedValue]]()
        var isRecorded = false
        self.visit(kind) { value in
            isRecorded = true
            open.remove(value.id)
            guard hasObjects else { return }
            for text in [value.id, value.name, value.alias] where !text.isEmpty {
                let key = TextSearch.folded(text)
                guard wanted.contains(key), found[key]?.last != value else { continue }
                found[key, default: []].append(value)
            }
        }
        var matches: [String: NameMatch] = [:]
        var unknown: [String] = []
        for text in open.sorted() {
            let all = found[TextSearch.folded(text)] ?? []
            if kind == .region, let country = Country.named(text) {
                matches[text] = .name(
                    of: NamedValue(country.code, name: country.name(in: self.language))
                )
            } else if all.count == 1 {
                matches[text] = .name(of: all[0])
            } else if all.count > 1 {
                let first = all.sorted { $0.id < $1.id }.prefix(ChangeLimits.suggestionsMax)
                matches[text] = .shared(by: Array(first))
            } else {
                // New roles are normal, and so is everything of a kind that is kept elsewhere.
                if isRecorded, hasObjects || kind == .region {
                    matches[text] = .unknown(nearest: nil)
                }
                if guesses { unknown.append(text) }
            }
        }
        for (text, value) in self.nearest(to: unknown, kind) {
            matches[text] = .unknown(nearest: value)
        }
        return texts.map { matches[$0] ?? .id }
    }

    /// The IDs for names; other texts, and those of no known kind, stay as they are.
    func ids(for texts: [String], _ kind: NameKind?) -> [String] {
        guard let kind else { return texts }
        return zip(texts, self.match(texts, kind, guesses: false)).map { text, match in
            if case .name(let value) = match { value.id } else { text }
        }
    }

    /// Refuses a name that several objects have: as an ID, it would match nobody.
    func refuseSharedNames(among texts: [String], _ kind: NameKind?) throws(Status) {
        guard let kind else { return }
        for case (let text, .shared(let all)) in zip(texts, self.match(texts, kind, guesses: false))
        {
            throw .invalid(.nameIsShared(TextRules.abridged(text), all.shortList(\.id)))
        }
    }

    /// Those of some IDs of users that are companies; a number can be both, so it counts only if the first all are.
    func companies(among ids: [String]) -> [String] {
        let isCompany = { self.tenancy?.company($0, of: self.organization) != nil }
        let first = Array(ids.prefix(ChangeLimits.guessesMax))
        let found = zip(first, self.match(first, .company, guesses: false)).filter { text, match in
            if case .name = match { return true }
            return isCompany(text)
        }.map(\.0)
        let all = found + ids.dropFirst(first.count).filter(isCompany)
        return found.count == first.count ? all : all.filter { Int($0) == nil }
    }

    /// The ID for a name; any other text stays as it is.
    package func id(for text: String, _ kind: NameKind) -> String {
        guard !text.isEmpty, case .name(let value) = self.match([text], kind, guesses: false)[0]
        else { return text }
        return value.id
    }

    /// Replaces names by IDs, except for the values that the object had before, and `literal` ones.
    package func resolve<Object: NamingObject>(
        _ object: inout Object,
        from before: Object?,
        literal: Set<String> = []
    ) {
        let old = before?.namedValues ?? [:]
        var ids: [NameKind: [String: String]] = [:]
        for (kind, values) in object.namedValues {
            let texts = Array(values.subtracting(old[kind] ?? []).subtracting(literal))
            for case (let text, .name(let value)) in zip(
                texts,
                self.match(texts, kind, guesses: false)
            ) {
                ids[kind, default: [:]][text] = value.id
            }
        }
        object.replaceNames { kind, texts in
            guard let ids = ids[kind], texts.contains(where: { ids[$0] != nil }) else {
                return texts
            }
            var seen: Set<String> = []
            return texts.map { ids[$0] ?? $0 }.filter { seen.insert($0).inserted }
        }
    }

    /// Compares the first texts with a limited number of names that have the same first letter.
    private func nearest(to texts: [String], _ kind: NameKind) -> [(String, NamedValue)] {
        func plain(_ text: String) -> String {
            String(decoding: TextSearch.folded(text), as: UTF8.self)
        }
        let texts = texts.prefix(ChangeLimits.guessesMax).map { ($0, plain($0)) }
        guard !texts.isEmpty else { return [] }
        let initials = Set(texts.map(\.1.utf8.first))
        var candidates: [String: NamedValue] = [:]
        func add(_ value: NamedValue) {
            guard candidates.count < ChangeLimits.guessCandidatesMax else { return }
            for text in [value.id, value.name, value.alias].map(plain)
            where initials.contains(text.utf8.first) {
                candidates[text] = value
            }
        }
        self.visit(kind, add)
        if kind == .region { self.visitCountries(add) }
        let names = candidates.keys.sorted()
        return texts.compactMap { text, folded in
            var nearest = NearestName(to: folded)
            for name in names where name.utf8.first == folded.utf8.first {
                // Any two codes are nearly the same.
                if folded.utf8.count > 3 || name == folded { nearest.consider(name) }
            }
            return nearest.found.flatMap { candidates[$0] }.flatMap {
                $0.id == text ? nil : (text, $0)
            }
        }
    }
}

/// An object whose lists refer to companies, plans, roles, regions and segments.
package protocol NamingObject {
    /// Passes each such list through `replace`.
    mutating func replaceNames(_ replace: (NameKind, [String]) -> [String])
}

extension NamingObject {
    var namedValues: [NameKind: Set<String>] {
        var copy = self
        var values = [NameKind: Set<String>]()
        copy.replaceNames { kind, texts in
            values[kind, default: []].formUnion(texts)
            return texts
        }
        return values
    }
}

extension Clause: NamingObject {
    /// The kind of its values; `nil` if they are not IDs.
    package var nameKind: NameKind? {
        if self.comparison == .segment { return .segment }
        return self.comparison == .isIn ? NameKind(attribute: self.attribute) : nil
    }

    package mutating func replaceNames(_ replace: (NameKind, [String]) -> [String]) {
        guard let kind = self.nameKind, !self.ignoresCase, self.texts.count == self.values.count
        else { return }
        self.values = replace(kind, self.texts).map(Value.string)
    }
}

extension Audience: NamingObject {
    package mutating func replaceNames(_ replace: (NameKind, [String]) -> [String]) {
        self.plans = replace(.plan, self.plans)
        self.roles = replace(.role, self.roles)
        self.companies = replace(.company, self.companies)
        self.regions = replace(.region, self.regions)
    }
}

extension FlagDefinition: NamingObject {
    package mutating func replaceNames(_ replace: (NameKind, [String]) -> [String]) {
        self.audience.replaceNames(replace)
        for (index, target) in self.targeting.targets.enumerated() {
            guard let kind = NameKind(attribute: target.attribute) else { continue }
            self.targeting.targets[index].values = replace(kind, target.values)
        }
        for rule in self.targeting.rules.indices {
            for clause in self.targeting.rules[rule].clauses.indices {
                self.targeting.rules[rule].clauses[clause].replaceNames(replace)
            }
        }
    }
}

extension SegmentDefinition: NamingObject {
    package mutating func replaceNames(_ replace: (NameKind, [String]) -> [String]) {
        if let kind = NameKind(attribute: self.attribute) {
            self.included = replace(kind, self.included)
            self.excluded = replace(kind, self.excluded)
        }
        for rule in self.rules.indices {
            for clause in self.rules[rule].indices {
                self.rules[rule][clause].replaceNames(replace)
            }
        }
    }
}
