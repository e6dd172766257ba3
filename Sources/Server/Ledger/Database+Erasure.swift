internal import Flags
internal import SQLite

/// People whose names are taken out of the history.
extension Database {
    /// Blanks a name in the rows of history before a revision.
    ///
    /// The rows keep their hashes, and `erased_rows` says that these are of other texts. Reads all of the
    /// organization's rows: an old value can be stored as a part of the new one.
    func erase(_ person: ErasedPerson, before revision: Revision) throws {
        let end = Int64(bitPattern: HistoryHeads.id(revision, 0))
        let rows = try self.cursor(
            sql: "SELECT * FROM release_history WHERE organization = ? AND id < ? ORDER BY id",
            arguments: [person.organization, end]
        )
        var erased: [(id: Int64, texts: [String])] = []
        while let row = try rows.next() {
            if let texts = try person.texts(erasedFrom: row) {
                erased.append((try row.integer("id"), texts))
            }
        }
        let update = try self.cachedStatement(
            sql: """
                UPDATE release_history
                SET subject = ?, actor = ?, reason = ?, old_value = ?, new_value = ? WHERE id = ?
                """
        )
        let mark = try self.cachedStatement(sql: "INSERT OR IGNORE INTO erased_rows VALUES (?, ?)")
        for (id, texts) in erased {
            try update.execute(arguments: texts + [id])
            try mark.execute(arguments: [id, person.organization])
        }
        try self.execute(
            sql:
                "UPDATE pruned_flags SET actor = ? WHERE organization = ? AND actor = ? \(person.collation)",
            arguments: [
                person.erased(from: person.actor) ?? person.actor, person.organization,
                person.actor,
            ]
        )
    }

    /// Counts the calls of a person as those of the alias.
    func erase(_ person: ErasedPerson, from table: CallTable) throws {
        let rows = try self.rows(
            sql: """
                SELECT * FROM \(table.rawValue)
                WHERE substr(actor || '#', 1, length(?1) + 1) \(person.collation) = ?1 || '#'
                """,
            arguments: [person.actor]
        )
        for row in rows {
            let actor = try row.text("actor")
            guard let alias = person.erased(from: actor), alias != actor else { continue }
            let key: StatementArguments = [
                try row.integer("start_ms"), try row.text("organization"), actor,
                try row.text("method"),
            ]
            let place = "start_ms = ? AND organization = ? AND actor = ? AND method = ?"
            // Two spellings of the name can have a row each.
            try self.execute(
                sql: """
                    INSERT INTO \(table.rawValue)
                    SELECT start_ms, organization, ?, method, count, last_ms FROM \(table.rawValue) WHERE \(place)
                    ON CONFLICT (start_ms, organization, actor, method)
                    DO UPDATE SET count = count + excluded.count, last_ms = max(last_ms, excluded.last_ms)
                    """,
                arguments: [alias] + key
            )
            try self.execute(sql: "DELETE FROM \(table.rawValue) WHERE \(place)", arguments: key)
        }
    }
}

extension ErasedPerson {
    fileprivate var collation: String { self.ignoresCase ? "COLLATE NOCASE" : "" }

    /// Subject, actor, reason, old and new value of a row without the name; `nil` when it does not have it.
    fileprivate func texts(erasedFrom row: Row) throws -> [String]? {
        let kind = try row.text("kind")
        let before = [
            try row.text("subject"), try row.text("actor"), try row.text("reason"),
            try row.oldValue, try row.text("new_value"),
        ]
        var after = before.map { self.erased(from: $0) ?? $0 }
        if kind == ObjectHistoryRow.Kind.member.rawValue, self.isNamed(before[0]) {
            after[0] = self.alias
            for index in 3...4 { after[index] = Self.withoutDisplayName(after[index]) }
        }
        if let member = Self.members[kind] {
            for index in 3...4 {
                after[index] = self.erased(field: member, from: after[index])
            }
        }
        guard after != before else { return nil }
        let shared = SharedText.stored(after[3].utf8.span, beside: after[4].utf8.span)
        if let shared { after[3] = String(decoding: shared, as: UTF8.self) }
        return after
    }

    private static func withoutDisplayName(_ json: String) -> String {
        guard case .object(let fields)? = try? JSONReader.value(Array(json.utf8)),
            case let kept = fields.filter({ $0.name != "display_name" }), kept.count < fields.count
        else { return json }
        return Value.object(kept).json
    }

    /// What members of documents name somebody, by the kind of the row.
    private static let members = ["member": "name", "token": "member", "flag": "owner"]
}
