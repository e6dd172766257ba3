package import BanderaChecksum
internal import FlagStore
package import Flags
internal import SQLite

/// What came of checking an organization's history.
package struct HistoryVerification: Hashable, Sendable {
    /// The revision up to which rows are counted.
    package let revision: Revision
    /// How many rows there are up to there.
    package let rows: UInt64
    /// The id of the first row that is not as it was recorded, or that is missing at the end; `nil`
    /// when all is well.
    package let firstBad: UInt64?
    /// The hash of the last of these rows: equal on all nodes that have recorded the same revision.
    package let head: PortableSHA256.Digest
    /// How many rows a name was taken out of.
    package let erased: UInt64
    /// How many of `rows` were pruned.
    package let pruned: UInt64
}

extension Ledger {
    /// Computes the chain of an organization's history anew, over every row; `""` is the platform's.
    ///
    /// Whoever changes, removes, adds or moves rows is found out, unless they compute all hashes
    /// from there on anew, and the recorded head: then `head` is another than other nodes have. May
    /// be called from any thread; reads some 300,000 rows in a second, all at one moment.
    ///
    /// - Parameter through: the revision as of which rows are counted and `head` is told, so that
    ///   nodes can be compared; all rows are checked either way.
    package func verifyHistory(
        _ organization: String,
        through: Revision? = nil
    ) throws(LedgerError) -> HistoryVerification {
        try self.read { database in
            let applied = try Self.applied(database)
            let revision = min(through ?? applied, applied)
            let end = UInt64(bitPattern: Self.historyEnd(revision))
            var check = HistoryCheck(
                hash: self.hash,
                erased: try Self.erasedRows(of: organization, database)
            )
            if let cut = try HistoryCut(of: organization, database) {
                guard revision >= cut.revision || through == nil else { throw cut.refusal }
                try check.begin(after: cut, of: organization, database)
            }
            var counted: HistoryChain?
            let cursor = try database.cursor(sql: HistoryCheck.query, arguments: [organization])
            while try cursor.step() {
                if counted == nil, UInt64(bitPattern: cursor.statement.integer(0)) >= end {
                    counted = check.chain
                }
                check.check(cursor.statement)
            }
            let head = try database.row(
                sql: "SELECT * FROM history_heads WHERE organization = ?",
                arguments: [organization]
            )
            check.check(head)
            return HistoryVerification(
                revision: revision,
                rows: counted?.rows ?? check.chain.rows,
                firstBad: check.chain.firstBad,
                head: counted?.head ?? check.chain.head,
                erased: check.chain.erased,
                pruned: check.chain.pruned
            )
        }
    }
}

/// Goes along an organization's rows with everything that is recorded of them.
private struct HistoryCheck {
    private struct Subject: Hashable {
        let environment: String
        let key: String
    }

    static let query = """
        SELECT id, organization, environment, kind, subject, time_ms, actor, action, reason,
            old_value, new_value, previous_hash, hash, previous_revision
        FROM release_history WHERE organization = ? ORDER BY id
        """

    let hash: HashFunction
    private(set) var chain = HistoryChain()
    private var lastID: UInt64 = 0
    /// The revision of each flag's last row: what the next one must name.
    private var flags: [Subject: Int64] = [:]

    /// The ids of rows that a name was taken out of.
    private let erased: Set<UInt64>

    init(hash: @escaping HashFunction, erased: Set<UInt64>) {
        self.hash = hash
        self.erased = erased
    }

    /// Continues after the pruned rows.
    mutating func begin(after cut: HistoryCut, of organization: String, _ database: Database) throws
    {
        self.chain = HistoryChain(after: cut.head.hash)
        self.chain.notePruned(UInt64(clamping: cut.head.rows))
        if try !cut.isRecorded(for: organization, database) {
            self.chain.refuse(max(cut.head.lastID, 1))
        }
        let sql = "SELECT * FROM pruned_flags WHERE organization = ?"
        for row in try database.rows(sql: sql, arguments: [organization]) {
            let flag = Subject(
                environment: try row.text("environment"),
                key: try row.text("subject")
            )
            self.flags[flag] = try row.integer("revision")
        }
    }

    mutating func check(_ rows: Statement) {
        let id = UInt64(bitPattern: rows.integer(0))
        // Unsafe: SQLite's own copies of the texts, which stay until the next row.
        let previous =
            unsafe rows.bytes(11).isEmpty
            ? self.chain.head
            : PortableSHA256.Digest(hex: unsafe Span(_unsafeElements: rows.bytes(11)))
        let said = PortableSHA256.Digest(hex: unsafe Span(_unsafeElements: rows.bytes(12)))
        if !self.namesRowBefore(rows, id) { self.chain.refuse(id) }
        let old = SharedText.whole(
            unsafe Span(_unsafeElements: rows.bytes(9)),
            beside: unsafe Span(_unsafeElements: rows.bytes(10))
        )
        if old == nil { self.chain.refuse(id) }
        let before = old ?? []
        let computed = HistoryLink.hash(
            by: self.hash,
            after: previous ?? .zero,
            id: id,
            revision: HistoryRowID(id).revision.rawValue,
            organization: unsafe Span(_unsafeElements: rows.bytes(1)),
            environment: unsafe Span(_unsafeElements: rows.bytes(2)),
            kind: unsafe Span(_unsafeElements: rows.bytes(3)),
            subject: unsafe Span(_unsafeElements: rows.bytes(4)),
            time: rows.integer(5),
            actor: unsafe Span(_unsafeElements: rows.bytes(6)),
            action: unsafe Span(_unsafeElements: rows.bytes(7)),
            reason: unsafe Span(_unsafeElements: rows.bytes(8)),
            before: before.span,
            new: unsafe Span(_unsafeElements: rows.bytes(10))
        )
        if previous == nil || said == nil { self.chain.refuse(id) }
        let isErased = self.erased.contains(id)
        if isErased { self.chain.noteErased() }
        self.chain.check(
            id: id,
            previous: previous ?? .zero,
            hash: said ?? .zero,
            computed: isErased ? said ?? .zero : computed
        )
        self.lastID = id
    }

    /// Whether the row's `previous_revision`, which is not hashed, is that of the flag's row before.
    private mutating func namesRowBefore(_ rows: Statement, _ id: UInt64) -> Bool {
        let isFlag = unsafe rows.bytes(3).elementsEqual(HistoryHeads.flagKind.utf8)
        let isRemoval = unsafe rows.bytes(7).elementsEqual(HistoryAction.remove.rawValue.utf8)
        guard isFlag || isRemoval else { return rows.type(13) == .null }
        let subject = Subject(
            environment: rows.text(2),
            key: rows.text(4)
        )
        guard isFlag else {
            let environment = ObjectHistoryRow.Kind.environment.rawValue.utf8
            if unsafe rows.bytes(3).elementsEqual(environment) {
                // Its flags went with it.
                self.flags = self.flags.filter { $0.key.environment != subject.environment }
            }
            return rows.type(13) == .null
        }
        let before = self.flags[subject]
        // Another flag may get the key of one that was deleted.
        self.flags[subject] =
            isRemoval ? nil : Int64(bitPattern: HistoryRowID(id).revision.rawValue)
        return before == (rows.type(13) == .null ? nil : rows.integer(13))
    }

    /// Checks the chain's end against the one that is recorded: rows may be missing behind it.
    mutating func check(_ head: Row?) {
        guard let head else {
            if self.chain.rows > 0 { self.chain.refuse(self.lastID) }
            return
        }
        let recorded = try? HistoryHeads.Head(head)
        guard let recorded, recorded.lastID == self.lastID, recorded.hash == self.chain.head,
            recorded.rows == Int64(clamping: self.chain.rows)
        else {
            self.chain.refuse(max(recorded?.lastID ?? self.lastID, 1))
            return
        }
    }
}
