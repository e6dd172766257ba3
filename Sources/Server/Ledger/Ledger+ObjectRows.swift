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
    package let before: Value
    /// The same afterwards.
    package let after: Value
    /// The `source` of its change set; empty if it has none.
    package let source: String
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
                    let id = UInt64(bitPattern: try row.integer("id"))
                    let revision = HistoryRowID(id).revision
                    let values = SegmentRow(
                        before: Self.document(try row.oldValue),
                        after: Self.document(try row.text("new_value"))
                    ).whole(given: later)
                    later = values.before
                    let change = ObjectRow(
                        revision: revision,
                        actor: try row.text("actor"),
                        action: HistoryAction(rawValue: try row.text("action")),
                        before: values.before,
                        after: values.after,
                        source: try sets.set(of: id)?.source ?? ""
                    )
                    guard visit(object, change), change.action != .create else { break }
                    next =
                        object.kind == .flag
                        ? try row.revision("previous_revision") : Revision(revision.rawValue - 1)
                }
            }
        }
    }

    private static func document(_ text: String) -> Value { (try? JSONReader.value(text)) ?? .null }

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
