internal import BanderaReleases
internal import Flags
internal import Merging

/// The stops that a search has found, by their users.
struct StopIndex {
    /// The revisions of the stops of single IDs, by field and ID.
    private var ids: [String: [String: Revision]] = [:]
    /// The last of those for each field.
    private var fields: [String: Revision] = [:]
    private var rules: [(condition: [Clause], revision: Revision)] = []

    init(_ search: StopSearch) {
        let conditions = search.present.ruleConditions
        for (stop, (_, revision)) in search.found {
            switch stop {
            case .disabled, .paused: break
            case .override(let level, let subject): self.add(subject, of: level.attribute, revision)
            case .id(let id, let field): self.add(id, of: field, revision)
            case .group(let key), .rule(_, let key):
                self.rules.append((conditions[key] ?? [], revision))
            }
        }
    }

    /// The last revision that has turned the flag off for some users of an override; `nil` if none has.
    func revision(against override: Override) -> Revision? {
        let field = override.level.attribute
        let users = [Clause](listing: override.subject, of: field)
        let lists = self.fields.compactMap { $0 == field ? self.ids[field]?[override.subject] : $1 }
        return (lists + self.rules.filter { !$0.condition.excludes(users) }.map(\.revision)).max()
    }

    private mutating func add(_ id: String, of field: String, _ revision: Revision) {
        self.ids[field, default: [:]][id] = max(revision, self.ids[field]?[id] ?? .zero)
        self.fields[field] = max(revision, self.fields[field] ?? .zero)
    }
}
