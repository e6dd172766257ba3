internal import FlagStore
package import Flags
internal import SQLite

/// One change in the history of an object.
package struct ObjectRow {
    /// The revision of the change.
    package let revision: Revision
    package let actor: String
    /// `nil` for an action of a later release.
    package let action: HistoryAction?
    /// The object before, of a flag only the fields that changed; null if it did not exist.
    package fileprivate(set) var before: Value
    /// The same afterwards.
    package fileprivate(set) var after: Value
    /// The `source` of its change set; empty if it has none.
    package let source: String
    /// The `sourceName` of that set.
    package let sourceName: String
    /// Whether it is the change of a schedule that has yet to run; its revision is then the ID of that.
    package private(set) var isScheduled = false
    /// The ID of its change set, or else its revision.
    fileprivate let change: Revision

    /// The change that a schedule will make.
    package init(of set: ChangeSet, action: HistoryAction, from before: Value, to after: Value) {
        self.revision = set.id
        self.change = set.id
        self.actor = set.author
        self.action = action
        self.before = before
        self.after = after
        self.source = set.source
        self.sourceName = set.sourceName
        self.isScheduled = true
    }

    fileprivate init(_ row: Row, _ sets: inout AppliedSets) throws {
        let id = UInt64(bitPattern: try row.integer("id"))
        let set = try sets.set(of: id)
        self.revision = HistoryRowID(id).revision
        self.actor = try row.text("actor")
        self.action = HistoryAction(rawValue: try row.text("action"))
        self.before = Ledger.document(try row.oldValue)
        self.after = Ledger.document(try row.text("new_value"))
        (self.source, self.change) = (set?.source ?? "", set?.id ?? self.revision)
        self.sourceName = set?.sourceName ?? ""
    }

    /// This edit and the one before it as one; `nil` unless one change set has made both.
    package func joined(with earlier: ObjectRow) -> ObjectRow? {
        guard self.change == earlier.change,
            ![self.before, self.after, earlier.before].contains(.null)
        else { return nil }
        var row = self
        row.before = .object(of: self.before.fields.merging(earlier.before.fields) { $1 })
        row.after = .object(of: earlier.after.fields.merging(self.after.fields) { $1 })
        return row
    }
}

extension Ledger {
    /// Visits the latest `limit` changes of each object, newest first, while `visit` returns `true` for that object.
    ///
    /// Reads only the objects' own rows. May be called from any thread.
    ///
    /// - Parameter objects: each with the revision to start at, which for a flag must be its own.
    package func visitRows(
        of objects: [(object: ChangedObject, revision: Revision)],
        in organization: String,
        limit: Int,
        _ visit: (ChangedObject, ObjectRow) -> Bool
    ) throws(LedgerError) {
        try self.read { database in
            var sets = try AppliedSets(database)
            for (object, start) in objects {
                var next = start
                var later = try Self.segment(object, of: organization, database)
                for _ in 0..<limit {
                    guard let row = try Self.row(of: object, in: organization, at: next, database)
                    else { break }
                    var change = try ObjectRow(row, &sets)
                    let values = SegmentRow(before: change.before, after: change.after).whole(
                        given: later
                    )
                    (change.before, change.after, later) = (
                        values.before, values.after, values.before
                    )
                    guard visit(object, change), change.action != .create else { break }
                    next =
                        object.kind == .flag
                        ? try row.revision("previous_revision")
                        : Revision(change.revision.rawValue - 1)
                }
            }
        }
    }

    /// The same for a segment with its parts, as one row for each change; its lists can lack the entries that stayed.
    package func visitChanges(
        of segment: ChangedObject,
        in organization: String,
        at revision: Revision,
        limit: Int,
        _ visit: (ObjectRow) -> Bool
    ) throws(LedgerError) {
        try self.read { database in
            var sets = try AppliedSets(database)
            let key = segment.subject
            var latest: [String: ObjectRow] = [:]
            func read(_ subject: String, at revision: Revision) throws {
                let object = ChangedObject(.segment, subject, in: segment.environment)
                latest[subject] = try Self.row(of: object, in: organization, at: revision, database)
                    .map { try ObjectRow($0, &sets) }
            }
            for subject in [key] + SegmentDefinition(key: key).partKeys {
                try read(subject, at: revision)
            }
            for _ in 0..<limit {
                guard var joined = latest.values.max(by: { $0.revision < $1.revision }) else {
                    return
                }
                var rows: [String: SegmentRow] = [:]
                for (subject, row) in latest where row.change == joined.change {
                    try read(subject, at: Revision(row.revision.rawValue - 1))
                    // Another segment can have the key of a part.
                    let document = row.after == .null ? row.before : row.after
                    if subject == key
                        || SegmentDefinition.wholeKey(of: subject, in: document) == key
                    {
                        rows[subject] = SegmentRow(before: row.before, after: row.after)
                    }
                }
                guard !rows.isEmpty else { continue }
                let whole = try SegmentRow(joining: rows, of: key)
                (joined.before, joined.after) = (whole.before, whole.after)
                guard visit(joined), whole.before != .null else { return }
            }
        }
    }

    fileprivate static func document(_ text: String) -> Value {
        (try? JSONReader.value(text)) ?? .null
    }

    /// The document of a segment, from which the lists in its rows follow; null for other objects.
    private static func segment(
        _ object: ChangedObject,
        of organization: String,
        _ database: Database
    ) throws -> Value {
        guard object.kind == .segment else { return .null }
        let row = try database.row(
            sql:
                "SELECT document FROM segments WHERE organization = ? AND environment = ? AND key = ?",
            arguments: [organization, object.environment, object.subject]
        )
        return Self.document(try row?.text("document") ?? "")
    }

    private static func row(
        of object: ChangedObject,
        in organization: String,
        at revision: Revision,
        _ database: Database
    ) throws -> Row? {
        guard object.kind != .flag else {
            let place = EnvironmentID(organization: organization, environment: object.environment)
            return try Self.historyRow(database, place, FlagKey(object.subject), revision)
        }
        let statement = try database.cachedStatement(
            sql: """
                SELECT * FROM release_history INDEXED BY release_history_object
                WHERE organization = ? AND environment = ? AND kind = ? AND kind <> 'flag'
                    AND subject = ? AND id < ?
                ORDER BY id DESC LIMIT 1
                """
        )
        return try statement.row(
            arguments: [
                organization, object.environment, object.kind.rawValue, object.subject,
                Ledger.historyEnd(revision),
            ]
        )
    }
}
