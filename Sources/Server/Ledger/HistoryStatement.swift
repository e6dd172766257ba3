internal import BanderaChecksum
internal import FlagStore
internal import Flags
internal import SQLite

/// Writes rows of history and chains them.
struct HistoryStatement: ~Copyable {
    private var row: RowStatement
    private let hash: HashFunction
    /// The first revision whose rows have today's form.
    ///
    /// Before it, rows must be those that the nodes of release 591e845 write, however the log is cut into
    /// batches: texts that only look the same are equal, and what other rows and columns say is there.
    private let firstOfToday: Revision

    init(_ database: Database, hash: @escaping HashFunction = PortableSHA256.hash) throws {
        // Nothing may throw once a part is there.
        let firstOfToday = try LedgerSchema.firstOfEpochs(database)
        let row = try RowStatement(
            database,
            sql: """
                INSERT INTO release_history VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                """
        )
        self.row = row
        self.hash = hash
        self.firstOfToday = firstOfToday
    }

    /// Writes a flag's row: JSON of the fields that changed, all of them at creation.
    mutating func write(
        _ change: borrowing HistoryRow,
        _ id: UInt64,
        in heads: inout HistoryHeads
    ) throws {
        let flag = change.after
        self.row.integer(Int64(bitPattern: id))
        self.row.text(change.environment.organization)
        self.row.text(change.environment.environment)
        self.row.text(HistoryHeads.flagKind)
        self.row.text(flag.key.rawValue)
        self.row.integer(change.time)
        self.row.text(Principal(actor: change.actor, token: change.token).text)
        self.row.text(change.action.rawValue)
        self.row.text(change.reason)
        if let before = change.before, change.action == .remove {
            // Nothing else says any more what it was.
            self.row.integer(before.revision)
            self.row.json { $0.flag(before) }
            self.row.text("")
        } else if let before = change.before {
            var fields = flag.changedFields(since: before)
            if change.revision < self.firstOfToday {
                fields.removeAll { flag.value(of: $0).looksLike(before.value(of: $0)) }
            }
            self.row.integer(before.revision)
            self.row.json { $0.members(fields, of: before) }
            self.row.json { $0.members(fields, of: flag) }
        } else {
            self.row.null()
            self.row.text("")
            self.row.json { $0.flag(flag) }
        }
        try self.chain(id, change.revision, change.environment.organization, change.time, &heads)
    }

    /// Writes the row of something that is no flag: its documents before and after.
    mutating func write(
        _ change: borrowing ObjectHistoryRow,
        _ id: UInt64,
        in heads: inout HistoryHeads
    ) throws {
        self.row.integer(Int64(bitPattern: id))
        self.row.text(change.organization)
        self.row.text(change.environment)
        self.row.text(change.kindName)
        self.row.text(change.subject)
        self.row.integer(change.time)
        self.row.text(Principal(actor: change.actor, token: change.token).text)
        self.row.text(change.action.rawValue)
        self.row.text(change.reason)
        self.row.null()
        self.document(change.before)
        self.document(change.after)
        try self.chain(id, change.revision, change.organization, change.time, &heads)
    }

    /// Writes a row that was read elsewhere.
    mutating func write(
        _ link: HistoryLink,
        previousRevision: Int64?,
        in heads: inout HistoryHeads
    ) throws {
        self.row.integer(Int64(bitPattern: link.id))
        for text in [link.organization, link.environment, link.kind, link.subject] {
            self.row.text(text)
        }
        self.row.integer(link.time)
        for text in [link.actor, link.action, link.reason] { self.row.text(text) }
        self.row.integer(previousRevision)
        self.row.text(link.before)
        self.row.text(link.after)
        let time = Timestamp(milliseconds: link.time)
        try self.chain(link.id, Revision(link.revision), link.organization, time, &heads)
    }

    private mutating func document(_ document: Value) {
        if case .null = document { self.row.text("") } else { self.row.json { $0.value(document) } }
    }

    /// Adds the hashes to the row, whose other values are there, and writes it.
    private mutating func chain(
        _ id: UInt64,
        _ revision: Revision,
        _ organization: String,
        _ time: Timestamp,
        _ heads: inout HistoryHeads
    ) throws {
        let head = try heads.head(of: organization)
        let hash = self.row.historyHash(by: self.hash, after: head.hash, id, revision, time)
        let hex = hash.hex
        if revision < self.firstOfToday {
            self.row.text(head.hex)
        } else {
            if let old = self.row.sharedOldValue { self.row.replaceText(at: 10, by: old) }
            // The row before says it.
            self.row.text("")
        }
        self.row.text(hex)
        try self.row.run()
        heads.advance(
            organization,
            to: .init(rows: head.rows &+ 1, lastID: id, hash: hash, hex: hex)
        )
    }
}

extension RowStatement {
    /// The old value without what the new one says as well; `nil` when that is as it is.
    fileprivate var sharedOldValue: [UInt8]? {
        let bytes = self.bytes.span
        return SharedText.stored(
            bytes.extracting(self.text(at: 10)),
            beside: bytes.extracting(self.text(at: 11))
        )
    }

    /// The hash of the row whose values have been given, but for the hashes.
    fileprivate borrowing func historyHash(
        by function: HashFunction,
        after previous: PortableSHA256.Digest,
        _ id: UInt64,
        _ revision: Revision,
        _ time: Timestamp
    ) -> PortableSHA256.Digest {
        let bytes = self.bytes.span
        return HistoryLink.hash(
            by: function,
            after: previous,
            id: id,
            revision: revision.rawValue,
            organization: bytes.extracting(self.text(at: 1)),
            environment: bytes.extracting(self.text(at: 2)),
            kind: bytes.extracting(self.text(at: 3)),
            subject: bytes.extracting(self.text(at: 4)),
            time: time.milliseconds,
            actor: bytes.extracting(self.text(at: 6)),
            action: bytes.extracting(self.text(at: 7)),
            reason: bytes.extracting(self.text(at: 8)),
            before: bytes.extracting(self.text(at: 10)),
            new: bytes.extracting(self.text(at: 11))
        )
    }
}
