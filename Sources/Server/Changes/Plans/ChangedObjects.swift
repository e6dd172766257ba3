package import BanderaClientProtocol
package import FlagStore
package import Flags

/// The objects that effects change, each once, in the order of their first change.
package struct ChangedObjects: Sendable {
    /// The first and the last change of one object.
    package struct Item: Sendable {
        package let kind: String
        package let environment: String
        package let subject: String
        package let first: Effect
        package fileprivate(set) var last: Effect
        /// The position of the part with its last change.
        package fileprivate(set) var part: Int
    }

    package private(set) var items: [Item] = []
    private var names = IndexedSet<[String]>()

    package init() {}

    /// Adds the effects of one part.
    package mutating func add(_ effects: [Effect], ofPart part: Int) {
        for effect in effects {
            guard let (kind, environment, subject) = Self.name(of: effect) else { continue }
            let position = self.names.insert([kind, environment, subject])
            if position < self.items.count {
                self.items[position].last = effect
                self.items[position].part = part
                continue
            }
            self.items.append(
                Item(
                    kind: kind,
                    environment: environment,
                    subject: subject,
                    first: effect,
                    last: effect,
                    part: part
                )
            )
        }
    }

    /// Puts each segment in place of the changes that store it in parts; no effects may follow.
    mutating func joinSegments(from before: FlagStore, to after: FlagStore) {
        var seen: Set<[String]> = []
        self.items = self.items.reversed().compactMap { item in
            guard case .history(let row) = item.last, row.kind == .segment else { return item }
            let place = EnvironmentID(organization: row.organization, environment: row.environment)
            let states = [before, after].map { store in { store.segment(place, $0) } }
            guard let key = SegmentDefinition.dividedKey(of: item.subject, in: states) else {
                return item
            }
            guard seen.insert([item.environment, key]).inserted else { return nil }
            let documents = states.map { $0(key)?.joined($0).document ?? .null }
            let whole = ObjectHistoryRow(
                organization: row.organization,
                environment: row.environment,
                kind: row.kind,
                subject: key,
                revision: row.revision,
                time: row.time,
                actor: row.actor,
                action: row.action,
                reason: row.reason,
                before: documents[0],
                after: documents[1],
                token: row.token
            )
            return Item(
                kind: item.kind,
                environment: item.environment,
                subject: key,
                first: .history(whole),
                last: .history(whole),
                part: item.part
            )
        }.reversed()
    }

    /// Whether effects change one of the objects again.
    func containsAny(of effects: [Effect]) -> Bool {
        effects.compactMap(Self.name).contains { self.names.contains([$0, $1, $2]) }
    }

    private static func name(
        of effect: Effect
    ) -> (kind: String, environment: String, subject: String)? {
        switch effect {
        case .flag(let row): return ("flag", row.environment.description, row.after.key.rawValue)
        case .history(let row):
            let environment =
                row.environment.isEmpty ? "" : "\(row.organization)/\(row.environment)"
            return (row.kindName, environment, row.subject)
        default: return nil
        }
    }

    /// Their number by action and kind.
    package var counts: [ChangeTally] {
        self.items.reduce(into: []) { $0.add($1.action, $1.kind) }
    }
}

extension ChangedObjects.Item {
    /// `create`, `update`, `archive` or `remove`.
    package var action: String {
        switch (self.first, self.last) {
        case (.flag(let first), .flag(let last)):
            if last.action == .remove { return "remove" }
            return first.before == nil ? "create" : last.after.isArchived ? "archive" : "update"
        case (.history(let first), .history(let last)):
            return last.after == .null ? "remove" : first.before == .null ? "create" : "update"
        default: return "update"
        }
    }

    /// The change without the entries that stay in a segment's long lists.
    var abridgedChange: ObjectChange {
        var change = self.change
        if case .history(let first) = self.first, case .history(let last) = self.last,
            first.revision == last.revision
        {
            let row = last.recorded
            (change.before, change.after) = (row.before, row.after)
        }
        return change
    }

    /// The change as answers list it.
    ///
    /// A flag's documents are those of files, so an archived flag has none.
    package var change: ObjectChange {
        var before = Value.null
        var after = Value.null
        switch (self.first, self.last) {
        case (.flag(let first), .flag(let last)):
            if let flag = first.before, !flag.isArchived { before = flag.definition.document }
            if !last.after.isArchived { after = last.after.definition.document }
        case (.history(let first), .history(let last)): (before, after) = (first.before, last.after)
        default: break
        }
        return ObjectChange(
            action: self.action,
            kind: self.kind,
            environment: self.environment,
            subject: self.subject,
            before: before,
            after: after
        )
    }
}
