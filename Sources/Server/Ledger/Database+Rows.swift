internal import BanderaChecksum
internal import FlagStore
internal import Flags
internal import SQLite

/// The rows that a batch has by the hundred.
extension Database {
    func write(history: [LedgerBatch.History], hash: @escaping HashFunction) throws {
        guard !history.isEmpty else { return }
        var heads = HistoryHeads(self)
        var statement = try HistoryStatement(self, hash: hash)
        for index in history.indices {
            switch history[index] {
            case .flag(let row, let id): try statement.write(row, id, in: &heads)
            case .object(let row, let id): try statement.write(row, id, in: &heads)
            }
        }
        try heads.save()
    }

    /// Writes the flags that the rows numbered `flags` left.
    func write(flags: [Int], of history: [LedgerBatch.History]) throws {
        guard !flags.isEmpty else { return }
        let placed = flags.compactMap { index -> FlagStoreContents.EnvironmentFlag? in
            guard case .flag(let change, _) = history[index] else { return nil }
            return .init(environment: change.environment, flag: change.after)
        }
        try self.write(flags: placed)
    }

    /// Writes flags in the place of those with the same keys.
    func write(flags: [FlagStoreContents.EnvironmentFlag]) throws {
        guard try LedgerSchema.has(FormatLevel.epochs, self) else {
            return try LedgerVersion2.write(flags: flags, to: self)
        }
        var row = try RowStatement(self, sql: Self.flagUpdate, otherwise: Self.flagInsertion)
        for placed in flags {
            row.fill(placed.flag, in: placed.environment)
            try row.run()
        }
    }

    func write(sessions: [Session]) throws {
        guard !sessions.isEmpty else { return }
        var row = try RowStatement(
            self,
            sql: "INSERT OR REPLACE INTO client_sessions VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"
        )
        for index in sessions.indices {
            row.fill(sessions[index])
            try row.run()
        }
    }

    /// Changes a flag in its place: replacing the row would move it and rewrite the index too.
    ///
    /// The parameters are numbered as the columns are, for the insertion when there is no row.
    private static let flagUpdate = """
        UPDATE feature_flags SET
            name = ?4, status = ?5, enabled = ?6, archived = ?7, rollout_percentage = ?8,
            updated_at_ms = ?9, updated_by = ?10, revision = ?11, document = ?12
        WHERE organization = ?1 AND environment = ?2 AND key = ?3
        """
    private static let flagInsertion = """
        INSERT INTO feature_flags VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """
}

extension RowStatement {
    fileprivate mutating func fill(_ flag: Flag, in environment: EnvironmentID) {
        self.text(environment.organization)
        self.text(environment.environment)
        self.text(flag.key.rawValue)
        self.text(flag.name)
        self.text(flag.status.rawValue)
        self.integer(flag.enabled)
        self.integer(flag.isArchived)
        self.real(flag.rollout.percent)
        self.integer(flag.updatedAt)
        self.text(flag.updatedBy)
        self.integer(flag.revision)
        self.json { $0.members(Flag.Field.inOrder, of: flag, isSparse: true) }
    }

    fileprivate mutating func fill(_ session: borrowing Session) {
        self.integer(session.id)
        self.text(session.actor)
        self.integer(session.openedAt)
        self.integer(session.lastUsedAt)
        self.integer(session.lastUsed)
        self.integer(Int64(bitPattern: session.lastSequence))
        switch session.lastOutcome {
        case .done(let revision):
            self.integer(revision)
            self.null()
            self.null()
        case .refused(let refusal):
            self.null()
            self.text(refusal.code.rawValue)
            self.text(refusal.message)
        case nil:
            self.null()
            self.null()
            self.null()
        }
    }
}
