package import BanderaChecksum
internal import FlagStore
package import Flags
internal import SQLite
internal import Synchronization

/// A node's record in SQLite: everything that its `FlagStore` decided, in a file that any operator
/// can open.
///
/// It decides nothing. Batches are recorded from one thread, each in one transaction with the
/// applied index, so the file is always the store at some revision; the Raft log replays what came
/// after it. WAL and `synchronous=NORMAL`: losing the last transactions is fine, corruption is not.
/// `makeDurable` says up to where nothing can be lost. Reads run on connections of their own and
/// never wait for a batch.
package final class Ledger: Sendable {
    /// Before `writer`, which cleans up the files if it is the last connection to close.
    let readers: ConnectionPool
    let writer: ConnectionPool
    let limits: LedgerLimits
    /// Where the file is.
    package let path: String
    let log: LogLength
    /// Makes the hashes of the history.
    package let hash: HashFunction
    /// The disk error after which the files are left alone.
    let failure = Mutex<LedgerError?>(nil)
    /// What holds the file at a revision, or did so last.
    let pinned = Mutex<PinnedLedger?>(nil)
    /// How far expired usage is deleted.
    private let sweep = Mutex(UsageSweep())
    /// Recent results of slow reads, for callers that repeat them.
    package let slowReads = SlowReads()

    private init(path: String, limits: LedgerLimits, hash: @escaping HashFunction) {
        let log = LogLength()
        self.readers = Self.readers(limits.readersMax, path: path, limits: limits)
        self.writer = ConnectionPool(capacity: 1) {
            let database = try Self.openWriter(path: path, limits: limits)
            try database.observeCommits(log.update)
            return database
        }
        self.hash = hash
        self.limits = limits
        self.path = path
        self.log = log
    }

    /// Connections that only read.
    static func readers(_ count: Int, path: String, limits: LedgerLimits) -> ConnectionPool {
        ConnectionPool(capacity: count) {
            let database = try Database(path: path, mode: .readOnly)
            // A reader waits only while another connection recovers or removes the write-ahead log.
            try database.setBusyTimeout(seconds: 10)
            try database.distrust(limits)
            return database
        }
    }

    private static func openWriter(path: String, limits: LedgerLimits) throws -> Database {
        let database = try Database(path: path)
        try database.setBusyTimeout(seconds: limits.busyTimeoutSeconds)
        try database.distrust(limits)
        try database.execute(sql: "PRAGMA page_size = \(limits.pageBytes)")
        try database.execute(sql: "PRAGMA cache_size = -\(limits.cacheBytesMax / 1_024)")
        // Removed rows must leave the file; only some builds of SQLite do this by default.
        try database.execute(sql: "PRAGMA secure_delete = ON")
        // A log that grew long under a copy gives its room back.
        try database.execute(sql: "PRAGMA journal_size_limit = \(limits.logBytesKept)")
        if let pages = limits.filePagesMax {
            try database.execute(sql: "PRAGMA max_page_count = \(pages)")
        }
        try database.execute(sql: "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL")
        guard try database.value(String.self, sql: "PRAGMA journal_mode") == "wal" else {
            throw LedgerError(
                .failed,
                "\(path): the file system does not support a write-ahead log"
            )
        }
        return database
    }

    /// Opens the ledger at `path` for `identity`, or makes it.
    ///
    /// Throws `foreign` for another node's or cluster's file and for one with other tables than a
    /// ledger's, `newerSchema`, `corrupted`, `unavailable`. When it returns, the file's name is
    /// durable.
    package static func open(
        path: String,
        identity: LedgerIdentity,
        limits: LedgerLimits = LedgerLimits(),
        hash: @escaping HashFunction = PortableSHA256.hash
    ) throws(LedgerError) -> Ledger {
        do {
            // SQLite would let everybody read a file that it makes, and gives its other files the same
            // mode.
            _ = try DiskFiles().open(path)
            try DiskFiles().renew(path + "-wal")
            let ledger = Ledger(path: path, limits: limits, hash: hash)
            try ledger.write { database in
                try LedgerSchema.prepare(database, identity: identity, path: path)
            }
            try DiskFiles().syncFolder(of: path)
            return ledger
        } catch {
            throw LedgerError(error, path: path)
        }
    }

    /// Records `batch`, the commands up to `applied`, in one transaction.
    ///
    /// A flag or session that the batch changes more than once is written once, as it is in the
    /// end; every history row is written. When it throws, nothing of the batch is recorded.
    package func record(_ batch: [LedgerRecord], applied: Revision) throws(LedgerError) {
        try self.checkpointIfDue()
        var sweep = self.sweep.withLock { $0 }
        var hasSwept = false
        try self.write { database in
            let transaction = LedgerTransaction(database, hash: self.hash)
            let merged = try database.writeInParts(batch, hash: self.hash)
            try transaction.write(merged)
            try transaction.advance(to: applied, time: batch.last?.time, path: self.path)
            if let clock = batch.last?.time {
                let countMax = self.limits.usageForgottenMin + 2 * merged.usageRows
                try database.forgetUsage(at: clock, countMax: countMax)
                hasSwept = try sweep.step(in: database, at: clock, countMax: countMax)
            }
        }
        self.sweep.withLock { $0 = sweep }
        self.returnSpace(after: batch, hasSwept: hasSwept)
    }

    /// The revision up to which everything is recorded.
    package func applied() throws(LedgerError) -> Revision {
        try self.read { try Self.applied($0) }
    }

    static func applied(_ database: Database) throws -> Revision {
        let index = try database.value(Int64.self, sql: "SELECT applied_index FROM ledger_state")
        return Revision(UInt64(bitPattern: index ?? 0))
    }

    /// The store's clock at the applied index.
    static func time(_ database: Database) throws -> Timestamp {
        let time = try database.value(Int64.self, sql: "SELECT time_ms FROM ledger_state")
        return Timestamp(milliseconds: time ?? 0)
    }

    /// The first id of history after `revision`.
    static func historyEnd(_ revision: Revision) -> Int64 {
        Int64(clamping: HistoryRowID(after: revision).rawValue)
    }

    /// A digest of the contents, equal to that of the store that was recorded.
    package func stateHash() throws(LedgerError) -> UInt64 {
        try self.load().stateHash()
    }

    /// Checks the whole file, page by page.
    ///
    /// Takes as long as reading it does.
    package func checkIntegrity() throws(LedgerError) {
        let path = self.path
        try self.read { database in
            let report = try database.value(String.self, sql: "PRAGMA quick_check(1)")
            guard report == "ok" else {
                throw DatabaseError.corrupt(report ?? path)
            }
        }
    }

    /// Reads on a connection of its own, all of it at one moment.
    func read<Answer>(_ body: (Database) throws -> Answer) throws(LedgerError) -> Answer {
        do {
            return try self.readers.use { try $0.read(body) }
        } catch {
            throw LedgerError(error, path: self.path)
        }
    }

    /// Writes within one transaction.
    private func write(_ body: (Database) throws -> Void) throws(LedgerError) {
        try self.useWriter { try $0.write(body) }
    }

    /// Uses the connection that records; nothing else writes meanwhile.
    ///
    /// After a disk error the files are left alone: every later call throws that error again.
    func useWriter<Answer>(_ body: (Database) throws -> Answer) throws(LedgerError) -> Answer {
        if let failure = self.failure.withLock({ $0 }) { throw failure }
        do {
            return try self.writer.use { database in
                try self.noteFailure { try body(database) }
            }
        } catch {
            throw LedgerError(error, path: self.path)
        }
    }

    /// Runs `body`, which uses a connection to the file, and remembers a disk error.
    func noteFailure<Answer>(_ body: () throws -> Answer) throws(LedgerError) -> Answer {
        do {
            return try body()
        } catch {
            let error = LedgerError(error, path: self.path)
            if error.code == .diskFailed { self.failure.withLock { $0 = $0 ?? error } }
            throw error
        }
    }
}
