internal import BanderaChecksum
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

/// The net change of one object by a change set or a single revision, as the history records it.
struct PastChange {
    typealias Members = [String: Value]

    let object: ChangedObject
    /// The object's members before, of a flag only those that changed; `nil` if it was created.
    private(set) var before: Members?
    /// The same afterwards; `nil` if it was removed.
    private(set) var after: Members?
    /// The revisions of its first and its last change.
    private(set) var revisions: ClosedRange<Revision>
    /// As in its `ChangeSet`; empty for a single write.
    private(set) var source = ""

    private mutating func append(_ later: PastChange) {
        self.revisions = self.revisions.lowerBound...later.revisions.upperBound
        guard self.object.kind == .flag, let members = later.after, self.after != nil else {
            self.after = later.after
            return
        }
        self.before?.merge(later.before ?? [:]) { first, _ in first }
        self.after?.merge(members) { _, last in last }
    }

    /// The change of a segment, with the lists that it would have had if it had just led to those of `present`.
    ///
    /// If its own entries have come or gone since, the lists have only those.
    func withLists(of present: Segment?) -> PastChange {
        let row = SegmentRow(
            before: .object(of: self.before ?? [:]),
            after: .object(of: self.after ?? [:])
        )
        guard row.isAbridged else { return self }
        let later = present?.document ?? .null
        let lists = row.lists(changedAgainIn: later).isEmpty ? row.whole(given: later) : row.excerpt
        var change = self
        (change.before, change.after) = (lists.before.fields, lists.after.fields)
        return change
    }

    /// The changes with one for each segment, in place of those of its parts; its list has only the entries of those.
    private static func joiningSegments(_ changes: [PastChange]) throws(Status) -> [PastChange] {
        var groups = Dictionary(grouping: changes, by: \.whole)
        var joined: [PastChange] = []
        for change in changes {
            guard let group = groups.removeValue(forKey: change.whole) else { continue }
            let isWhole = group.allSatisfy { $0.object == change.whole }
            joined.append(isWhole ? change : try PastChange(joining: group))
        }
        return joined
    }

    private var whole: ChangedObject {
        guard self.object.kind == .segment else { return self.object }
        let document = Value.object(of: self.after ?? self.before ?? [:])
        let key = SegmentDefinition.wholeKey(of: self.object.subject, in: document)
        return ChangedObject(.segment, key, in: self.object.environment)
    }

    private init(joining changes: [PastChange]) throws(Status) {
        let object = changes[0].whole
        let rows = changes.map {
            let sides = [$0.before, $0.after].map { $0.map(Value.object(of:)) ?? .null }
            return ($0.object.subject, SegmentRow(before: sides[0], after: sides[1]))
        }
        guard let row = try? SegmentRow(joining: Dictionary(rows) { $1 }, of: object.subject) else {
            throw .unreadableRow
        }
        let sides = [row.before, row.after].map { $0 == .null ? nil : $0.fields }
        let revisions = changes.flatMap { [$0.revisions.lowerBound, $0.revisions.upperBound] }
        (self.object, self.before, self.after) = (object, sides[0], sides[1])
        self.revisions = (revisions.min() ?? .zero)...(revisions.max() ?? .zero)
    }

    /// The changes of the set with an ID, or else of that revision, in the order of their first rows.
    static func all(
        of id: Revision,
        in organization: String,
        _ ledger: Ledger
    ) throws(Status) -> [PastChange] {
        var changes: [PastChange] = []
        var positions: [ChangedObject: Int] = [:]
        let set = try self.appliedSet(id, in: organization, ledger)
        let revisions = set.map { $0.firstRevision...$0.revision } ?? id...id
        var selection = Self.rows(of: "", in: revisions, of: organization)
        while true {
            let page = try Status.reading { () throws(LedgerError) in try ledger.audit(selection) }
            for row in page.rows {
                guard var change = try PastChange(row.link) else { continue }
                change.source = set?.source ?? ""
                if let position = positions[change.object] {
                    changes[position].append(change)
                } else {
                    positions[change.object] = changes.count
                    changes.append(change)
                }
            }
            guard page.hasMore, let last = page.rows.last else {
                return try Self.joiningSegments(changes)
            }
            selection.after = last.link.id
        }
    }

    /// The plan of a release before and after this change of its flag; `nil` if the release did not change.
    func plans(
        ofRelease id: Revision,
        in organization: String,
        _ ledger: Ledger
    ) throws(Status) -> (before: ReleasePlan, after: ReleasePlan)? {
        let kind = ObjectHistoryRow.Kind.release.rawValue
        var selection = Self.rows(of: kind, in: self.revisions, of: organization)
        selection.subject = id.description
        let page = try Status.reading { () throws(LedgerError) in try ledger.audit(selection) }
        func plan(_ json: String?) -> ReleasePlan? {
            json.flatMap { try? Self.members($0)["plan"] }.flatMap {
                try? ReleasePlan(document: $0)
            }
        }
        guard let before = plan(page.rows.first?.link.before),
            let after = plan(page.rows.last?.link.after)
        else { return nil }
        return (before, after)
    }

    /// Whether a revision changed a release, as an approval or a pause does.
    static func steersRelease(
        _ revision: Revision,
        in organization: String,
        _ ledger: Ledger
    ) throws(Status) -> Bool {
        let kind = ObjectHistoryRow.Kind.release.rawValue
        let selection = Self.rows(of: kind, in: revision...revision, of: organization)
        return try !Status.reading { () throws(LedgerError) in try ledger.audit(selection) }.rows
            .isEmpty
    }

    private static func rows(
        of kind: String,
        in revisions: ClosedRange<Revision>,
        of organization: String
    ) -> AuditSelection {
        var selection = AuditSelection(organization: organization, kind: kind)
        selection.after = HistoryRowID(firstOf: revisions.lowerBound).rawValue - 1
        selection.before = HistoryRowID(after: revisions.upperBound).rawValue
        return selection
    }

    /// `nil` if the ID is the revision of a single write.
    private static func appliedSet(
        _ id: Revision,
        in organization: String,
        _ ledger: Ledger
    ) throws(Status) -> ChangeSet? {
        let byID = AuditSelection(
            organization: organization,
            kind: ChangeSet.kind,
            subject: id.description
        )
        // The audit log also shows a set by its last revision.
        var found = try Self.set(byID, ledger)
        if found == nil { found = try Self.set(endingAt: id, in: organization, ledger) }
        if let found, found.state != .applied { throw .notApplied(found) }
        return found
    }

    /// The change set whose last revision this is, if any.
    static func set(
        endingAt revision: Revision,
        in organization: String,
        _ ledger: Ledger
    ) throws(Status) -> ChangeSet? {
        try Self.set(
            Self.rows(of: ChangeSet.kind, in: revision...revision, of: organization),
            ledger
        )
    }

    private static func set(
        _ selection: AuditSelection,
        _ ledger: Ledger
    ) throws(Status) -> ChangeSet? {
        let page = try Status.reading { () throws(LedgerError) in try ledger.audit(selection) }
        guard let row = page.rows.last?.link else { return nil }
        return try Self.set(in: row)
    }

    /// The change set that a row records; `nil` if it is about something else.
    static func set(in row: HistoryLink) throws(Status) -> ChangeSet? {
        row.kind == ChangeSet.kind ? try Self.members(row.after).object() : nil
    }

    private static func members(_ json: String) throws(Status) -> Members {
        guard let document = try? JSONReader.value(json) else { throw .unreadableRow }
        return document.fields
    }

    /// `nil` for a row that only accompanies a change, or is about nothing that a set can change.
    private init?(_ row: HistoryLink) throws(Status) {
        guard let kind = ChangedObject.Kind(rawValue: row.kind) else { return nil }
        let hasPlace = kind == .flag || kind == .segment
        self.object = ChangedObject(kind, row.subject, in: hasPlace ? row.environment : "")
        self.before = row.before.isEmpty ? nil : try Self.members(row.before)
        self.after = row.after.isEmpty ? nil : try Self.members(row.after)
        self.revisions = Revision(row.revision)...Revision(row.revision)
    }
}

extension PastChange.Members {
    /// The object that has these members.
    func object<Object: Documented>() throws(Status) -> Object {
        guard let object = try? Object(members: self) else { throw .unreadableRow }
        return object
    }
}

extension Status {
    /// The refusal to undo a set that changed nothing.
    static func notApplied(_ set: ChangeSet) -> Status {
        let phrase: Phrase = set.isWaiting ? .setStillWaits : .setNeverApplied
        return Status(Refusal(code: .illegalTransition, message: phrase(set.id)))
    }

    fileprivate static var unreadableRow: Status {
        Status(Refusal(code: .illegalTransition, message: .rowUnreadable))
    }
}
