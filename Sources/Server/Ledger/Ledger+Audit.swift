package import BanderaChecksum
internal import FlagStore
package import Flags
internal import SQLite

/// Which rows of history are wanted.
package struct AuditSelection: Hashable, Sendable {
    /// Whose; empty means the platform's own rows only.
    package var organization: String
    /// The only environment; empty means all, and what belongs to none.
    package var environment: String
    /// `flag`, `change_set` or an `ObjectHistoryRow.Kind`; empty means all.
    package var kind: String
    /// The key or id of one thing, and without a kind also of its proposals and unapplied sets; empty means all.
    package var subject: String
    /// Rows after the one with this id.
    package var after: UInt64
    /// At most so many rows; 0 means as many as the ledger gives at once.
    package var limit: Int
    /// The only actor, see `Principal.matches`; empty means all.
    package var actor = ""
    /// Inclusive.
    package var since = Timestamp(milliseconds: 0)
    /// Exclusive; `nil` means to the last.
    package var until: Timestamp?
    /// Kinds whose rows are left out.
    package var hiddenKinds: [String] = []
    /// Whether the newest row comes first.
    package var isNewestFirst = false
    /// Rows before the one with this id; 0 means up to the newest.
    package var before: UInt64 = 0
    /// A part of the subject, the actor or the reason; empty means all.
    package var search = ""

    /// Selects rows; by default all of an organization.
    package init(
        organization: String,
        environment: String = "",
        kind: String = "",
        subject: String = "",
        after: UInt64 = 0,
        limit: Int = 0
    ) {
        self.organization = organization
        self.environment = environment
        self.kind = kind
        self.subject = subject
        self.after = after
        self.limit = limit
    }
}

/// Rows of history, in the selected order.
package struct AuditPage: Hashable, Sendable {
    /// The revision that the rows are complete up to, unless there are more.
    package let revision: Revision
    package let rows: [ChainedRow]
    /// Whether there are more after the last row.
    package let hasMore: Bool
    /// The rows up to this revision were pruned.
    package let prunedThrough: Revision
    /// The ID of the applied change set of each row that has one, by the row's id.
    package var changeSets: [UInt64: Revision] = [:]
}

extension Ledger {
    /// Rows of history exactly as they are recorded, at most `historyRowsMax` and
    /// about `auditBytesMax` at once.
    ///
    /// Rows of one thing are found among all of its organization: those of a flag in a second when
    /// there are a million. Throws `pruned` if rows after a given one were pruned. May be called from
    /// any thread.
    package func audit(_ selection: AuditSelection) throws(LedgerError) -> AuditPage {
        let most = self.limits.historyRowsMax
        let count = selection.limit > 0 ? min(selection.limit, most) : most
        let bytesMax = self.limits.auditBytesMax
        return try self.read { database in
            let revision = try Self.applied(database)
            let cut = try HistoryCut(of: selection.organization, database)
            if let cut, selection.after > 0, selection.after < cut.head.lastID { throw cut.refusal }
            let pruned = cut?.revision ?? .zero
            var page: [ChainedRow] = []
            var (bytes, hasMore) = (0, false)
            let hasSets = try LedgerSchema.has(FormatLevel.events, database)
            let (sql, arguments) = selection.query(hasSets: hasSets)
            let statement = try database.cachedStatement(sql: sql)
            let rows = statement.cursor(arguments: arguments)
            let erased = try Self.erasedRows(of: selection.organization, database)
            while let row = try rows.next() {
                let isWanted =
                    try selection.actor.isEmpty
                    || Principal(try row.text("actor")).matches(selection.actor)
                guard isWanted else { continue }
                guard page.count < count, bytes < bytesMax else {
                    hasMore = true
                    break
                }
                var chained = try ChainedRow(
                    row,
                    previousHash: try Self.previousHash(of: row, database)
                        ?? (cut?.head.hash ?? .zero).hex
                )
                chained.isErased = erased.contains(chained.link.id)
                bytes += chained.link.before.utf8.count + chained.link.after.utf8.count
                page.append(chained)
            }
            var found = AuditPage(
                revision: revision,
                rows: page,
                hasMore: hasMore,
                prunedThrough: pruned
            )
            var sets = try AppliedSets(database)
            // Ascending, so that one search answers for all rows up to the next set.
            for id in page.map(\.link.id).sorted() {
                found.changeSets[id] = try sets.set(of: id)?.id
            }
            return found
        }
    }
}

extension Ledger {
    /// The ids of an organization's rows that a name was taken out of.
    static func erasedRows(of organization: String, _ database: Database) throws -> Set<UInt64> {
        guard try LedgerSchema.has(FormatLevel.epochs, database) else { return [] }
        let statement = try database.cachedStatement(
            sql: "SELECT id FROM erased_rows WHERE organization = ?"
        )
        let ids = try statement.rows(arguments: [organization]).map { try $0.integer("id") }
        return Set(ids.map { UInt64(bitPattern: $0) })
    }

    /// The hash of the organization's row before `row`, which says it itself when it is old.
    private static func previousHash(of row: Row, _ database: Database) throws -> String? {
        let said = try row.text("previous_hash")
        guard said.isEmpty else { return said }
        let statement = try database.cachedStatement(
            sql: """
                SELECT hash FROM release_history WHERE organization = ? AND id < ?
                ORDER BY id DESC LIMIT 1
                """
        )
        let arguments: StatementArguments = [try row.text("organization"), try row.integer("id")]
        return try statement.value(String.self, arguments: arguments)
    }
}

extension AuditSelection {
    /// The key of the segment whose part a row is about, and else its subject.
    private static let wholeSubject = """
        CASE WHEN kind = 'segment' AND subject GLOB '*.part-[01][0-9]'
        THEN substr(subject, 1, length(subject) - 8) ELSE subject END
        """

    /// The condition for the rows of proposals and unapplied sets, whose subject is an ID, about a matching name.
    ///
    /// `test` has one placeholder, and the condition has three. The rows of an applied set name their objects.
    private func pending(_ test: (String) -> String) -> String {
        // A reader of one environment must not probe for the flags of others.
        let isLocal = "json_array_length(sets.document, '$.environments') = 1"
        return """
            CASE WHEN kind NOT IN ('change_set', 'proposal') OR NOT json_valid(new_value) THEN 0
            WHEN kind = 'change_set' THEN action <> 'complete' AND EXISTS (
                SELECT 1 FROM json_each(new_value, '$.flags') AS names WHERE \(test("names.value")))
            ELSE \(test("json_extract(new_value, '$.subject')")) OR EXISTS (
                SELECT 1 FROM change_sets AS sets, json_each(sets.document, '$.flags') AS names
                WHERE sets.id = CAST(release_history.subject AS INTEGER) AND \(test("names.value"))
                    AND \(self.environment.isEmpty ? "1" : isLocal)) END
            """
    }

    fileprivate func query(hasSets: Bool) -> (sql: String, arguments: StatementArguments) {
        var conditions = ["organization = ?", "id > ?"]
        var arguments: StatementArguments = [self.organization, Int64(clamping: self.after)]
        if !self.environment.isEmpty {
            conditions.append("environment = ?")
            arguments += [self.environment]
        }
        if !self.kind.isEmpty {
            conditions.append("kind = ?")
            arguments += [self.kind]
            // Word for word what the index of everything but flags is for.
            if self.kind != HistoryHeads.flagKind { conditions.append("kind <> 'flag'") }
        }
        for hidden in self.hiddenKinds {
            conditions.append("kind <> ?")
            arguments += [hidden]
        }
        if self.since > Timestamp(milliseconds: 0) {
            conditions.append("time_ms >= ?")
            arguments += [self.since.milliseconds]
        }
        if let until = self.until {
            conditions.append("time_ms < ?")
            arguments += [until.milliseconds]
        }
        func match(_ column: String, _ text: String, _ isWide: Bool, _ test: (String) -> String) {
            conditions.append(isWide ? "(\(test(column)) OR \(self.pending(test)))" : test(column))
            for _ in 0..<(isWide ? 4 : 1) { arguments += [text] }
        }
        if !self.subject.isEmpty, self.kind == ChangedObject.Kind.segment.rawValue {
            let keys = [self.subject] + SegmentDefinition(key: self.subject).partKeys
            conditions.append("subject IN (\(keys.map { _ in "?" }.joined(separator: ", ")))")
            for key in keys { arguments += [key] }
        } else if !self.subject.isEmpty {
            let collation = self.kind == "member" ? " COLLATE NOCASE" : ""
            match("subject", self.subject, hasSets && self.kind.isEmpty) {
                self.kind.isEmpty && $0 == "subject"
                    ? "? IN (subject, \(Self.wholeSubject))" : "\($0) = ?\(collation)"
            }
        }
        if self.before > 0 {
            conditions.append("id < ?")
            arguments += [Int64(clamping: self.before)]
        }
        if !self.search.isEmpty {
            match("subject || char(10) || actor || char(10) || reason", self.search, hasSets) {
                "instr(lower(\($0)), lower(?)) > 0"
            }
        }
        let sql = """
            SELECT * FROM release_history WHERE \(conditions.joined(separator: " AND "))
            ORDER BY id \(self.isNewestFirst ? "DESC" : "ASC")
            """
        return (sql, arguments)
    }
}

extension ChainedRow {
    init(_ row: Row, previousHash: String) throws {
        let id = UInt64(bitPattern: try row.integer("id"))
        self.init(
            link: HistoryLink(
                id: id,
                revision: HistoryRowID(id).revision.rawValue,
                organization: try row.text("organization"),
                environment: try row.text("environment"),
                kind: try row.text("kind"),
                subject: try row.text("subject"),
                time: try row.integer("time_ms"),
                actor: try row.text("actor"),
                action: try row.text("action"),
                reason: try row.text("reason"),
                before: try row.oldValue,
                after: try row.text("new_value")
            ),
            previousHash: previousHash,
            hash: try row.text("hash")
        )
    }
}
