internal import BanderaClientProtocol
package import Flags
internal import Glibc
internal import SQLite

/// The raw events on a node's disk; one thread writes them.
///
/// With an engine, the file is the queue of its deliveries. After an error, drop the object and open the file again.
package final class EventFile {
    /// The bookkeeping of one stream.
    struct Account {
        /// JSON holds it exactly.
        static let lostMax: Int64 = 1 << 52

        let environment: EnvironmentID
        /// A revision at which the stream existed.
        let revision: Int64
        var bytes: Int64 = 0
        var lost: Int64 = 0
        /// A day since 1970, and the rows that were added on it.
        var day: Int64 = 0
        var rows: Int64 = 0
        /// The revisions through which erasures are done, here and in the engine.
        var erased: Int64 = 0
        var erasedInEngine: Int64 = 0
    }

    private static let version: Int64 = 1
    /// For 1 to 32 rows: a statement finds its place in the table and the index once.
    ///
    /// `OR FAIL` spares it a journal. Rows after the first get the next numbers, which spares a search for a conflict.
    private static let inserts = (0..<32).map { more in
        let values = "?2, " + Statement.placeholders(16)
        return "INSERT OR FAIL INTO feature_usage VALUES (?1, \(values))"
            + String(repeating: ", (NULL, \(values))", count: more)
    }

    /// The events that were lost since the file was opened; the caller may take them.
    package var losses: [EventLoss: UInt64] = [:]
    /// The random ID of the file.
    package let origin: Int64
    /// Whether it did not exist, or was empty.
    package let isNew: Bool
    let database: Database
    let quotas: EventQuotas
    let hasEngine: Bool
    var accounts: [UInt64: Account] = [:]
    var changed: Set<UInt64> = []
    /// The number of the last row.
    package private(set) var last: Int64
    /// The number of the last row that an engine has got, and how many earlier ones wait in the table `suspects`.
    var delivered: Int64
    var suspects: Int64
    /// The tickets that nobody will settle, and since when.
    var orphans: [UInt64: Timestamp] = [:]
    var upkeep = Upkeep()
    /// By stream: the newest erasure, and the events of all.
    private var erased: [UInt64: (revision: Revision, events: ErasedEvents)] = [:]

    /// The path of the file in a data folder.
    package static func path(in folder: String) -> String { "\(folder)/events.sqlite" }

    /// Whether a node has ever kept events there.
    package static func exists(in folder: String) -> Bool {
        access(Self.path(in: folder), F_OK) == 0
    }

    /// Opens the file, or creates it.
    package init(
        in folder: String,
        quotas: EventQuotas,
        hasEngine: Bool,
        now: Timestamp
    ) throws {
        // SQLite gives its journal the permissions of the file.
        if !Self.exists(in: folder) {
            close(Glibc.open(Self.path(in: folder), O_CREAT | O_RDWR | O_CLOEXEC, 0o600))
        }
        let database = try Database(eventsIn: folder)
        try database.execute(
            sql: """
                PRAGMA page_size = 16384; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;
                PRAGMA cache_size = -16384; PRAGMA journal_size_limit = 16777216;
                """
        )
        let version = try database.number("PRAGMA user_version")
        guard version <= Self.version else {
            throw EventError("a later release has written events.sqlite")
        }
        if version == 0 {
            try database.execute(sql: Self.schema(origin: Int64.random(in: 1..<1 << 40)))
        }
        (self.database, self.quotas, self.hasEngine) = (database, quotas, hasEngine)
        self.isNew = version == 0
        // Version 0.3 ignores these tables, so they need no new version.
        try database.execute(
            sql: """
                CREATE TABLE IF NOT EXISTS notes (name TEXT PRIMARY KEY, value INTEGER);
                CREATE TABLE IF NOT EXISTS suspects (seq INTEGER PRIMARY KEY);
                CREATE TABLE IF NOT EXISTS inherited (
                    stream INTEGER, time_ms INTEGER, origin INTEGER, seq INTEGER, user_hash INTEGER, company TEXT,
                    UNIQUE (origin, seq));
                """
        )
        self.origin = try database.number(
            "SELECT CAST(substr(sql, instr(sql, 'AS (') + 4) AS INTEGER) FROM sqlite_master WHERE name = 'feature_usage'"
        )
        self.last = try database.number("SELECT last FROM progress")
        self.delivered = try database.number("SELECT delivered FROM progress")
        self.suspects = try database.number("SELECT count(*) FROM suspects")
        let rows = try database.prepare(sql: "SELECT * FROM streams")
        while try rows.step() {
            self.accounts[UInt64(rows.integer(0))] = Account(
                environment: EnvironmentID(organization: rows.text(1), environment: rows.text(2)),
                revision: rows.integer(3),
                bytes: rows.integer(4),
                lost: rows.integer(5),
                day: rows.integer(6),
                rows: rows.integer(7),
                erased: rows.integer(8),
                erasedInEngine: rows.integer(9)
            )
        }
        let tickets = try database.prepare(sql: "SELECT ticket FROM pending")
        while try tickets.step() { self.orphans[UInt64(bitPattern: tickets.integer(0))] = now }
    }

    private static func schema(origin: Int64) -> String {
        """
        BEGIN;
        CREATE TABLE feature_usage (
            seq INTEGER PRIMARY KEY, stream INTEGER, time_ms INTEGER, name TEXT, flag TEXT, variation TEXT,
            revision INTEGER, phase INTEGER, user_id TEXT, user_hash INTEGER, company TEXT, plan TEXT, role TEXT,
            region TEXT, occurrences INTEGER, thousandths INTEGER, size INTEGER, metadata TEXT,
            origin INTEGER AS (\(origin)));
        CREATE INDEX by_time ON feature_usage (stream, time_ms);
        CREATE TABLE streams (
            stream INTEGER PRIMARY KEY, organization, environment, seen, bytes, lost, day, added, erased, erased_in_engine);
        CREATE TABLE pending (ticket INTEGER PRIMARY KEY, organization, mark, marks, first, last);
        CREATE TABLE progress (last, delivered);
        INSERT INTO progress VALUES (0, 0);
        PRAGMA user_version = \(Self.version);
        COMMIT;
        """
    }

    /// About the bytes of all events.
    package var bytes: Int64 { self.accounts.values.reduce(0) { $0 + $1.bytes } }

    /// About the number of events that the engine lacks.
    package var backlog: Int64 { self.hasEngine ? self.last - self.delivered + self.suspects : 0 }

    /// The rows that only this file has, in SQL.
    var ownRows: String { self.hasEngine ? Database.undelivered : "1" }

    /// Makes changes durable, in one transaction.
    ///
    /// - Parameter hasRoom: whether the disk can take more events.
    /// - Returns: by ticket, the events that had no room.
    @discardableResult
    package func apply(
        _ changes: [EventChange],
        _ policies: EventPolicies,
        hasRoom: Bool,
        now: Timestamp
    ) throws -> [UInt64: UInt64] {
        var dropped: [UInt64: UInt64] = [:]
        var added: [UInt64: ClosedRange<Int64>] = [:]
        try self.transaction {
            for change in changes {
                switch change {
                case .append(let stream, let rows, let lost, let ticket):
                    self.open(stream, day: now.milliseconds / EventLimits.day)
                    self.lose(lost, of: stream.id, to: .overload)
                    let first = self.last + 1
                    let room = hasRoom ? self.roomToday(for: stream) : 0
                    try self.append(
                        rows.prefix(room),
                        to: stream,
                        policies,
                        hashingUsers: stream.hashesUsers
                    )
                    self.accounts[stream.id]?.rows += self.last + 1 - first
                    let surplus = rows.dropFirst(room).eventCount
                    self.lose(surplus, of: stream.id, to: hasRoom ? .quota : .disk)
                    guard let ticket else { continue }
                    dropped[ticket.number] = surplus
                    guard self.last >= first else { continue }
                    added[ticket.number] = first...self.last
                    try self.hide(first...self.last, of: stream, ticket)
                case .settle(let ticket, let isKept): try self.settle(ticket, isKept: isKept)
                case .abandon(let ticket): self.orphans[ticket] = now
                }
            }
            // Events with old times can be the first to go.
            let before = try self.mayExceedQuota ? added.mapValues(self.events) : [:]
            try self.evict()
            for (ticket, rows) in added {
                if let count = before[ticket] {
                    dropped[ticket, default: 0] += count - (try self.events(in: rows))
                }
            }
        }
        return dropped
    }

    private func events(in rows: ClosedRange<Int64>) throws -> UInt64 {
        UInt64(
            try self.database.number(
                "SELECT sum(occurrences) FROM feature_usage WHERE seq BETWEEN \(rows.lowerBound) AND \(rows.upperBound)"
            )
        )
    }

    /// Makes an account for a stream, also if this node has none of its events: an engine may have some.
    func open(_ stream: KeptStream, day: Int64) {
        guard self.accounts[stream.id]?.day != day else { return }
        var account =
            self.accounts[stream.id]
            ?? Account(
                environment: stream.environment,
                revision: Int64(clamping: stream.revision.rawValue)
            )
        (account.day, account.rows) = (day, 0)
        self.update(stream.id, to: account)
    }

    private func roomToday(for stream: KeptStream) -> Int {
        guard let account = self.accounts[stream.id] else { return 0 }
        let today = self.accounts.values.reduce(0) {
            $0
                + ($1.day == account.day
                    && $1.environment.organization == account.environment.organization
                    ? $1.rows : 0)
        }
        return Int(max(0, self.quotas.organizationEventsPerDay - today))
    }

    /// Adds the rows that are not erased.
    ///
    /// - Parameter hashingUsers: false if their users are in the form in which they are stored.
    func append(
        _ rows: ArraySlice<EventRow>,
        to stream: KeptStream,
        _ policies: EventPolicies,
        hashingUsers: Bool
    ) throws {
        guard var account = self.accounts[stream.id], !rows.isEmpty else { return }
        let erased = self.erasedEvents(of: stream.id, policies)
        var kept: [(index: Int, user: String?, hash: Int64)] = []
        var hashed = (given: "", stored: "")
        for index in rows.indices {
            if hashingUsers, case let given = rows[index][.user], !given.isSame(as: hashed.given) {
                hashed = (given, stream.stored(user: given))
            }
            let hash =
                hashingUsers
                ? stream.hash(ofStored: hashed.stored)
                : rows[index].withBytes(of: .user) { KeptStream.hash(ofStored: $0, in: stream.id) }
            if !erased.contains(
                user: hash,
                company: rows[index][.company],
                at: rows[index].time.milliseconds
            ) {
                kept.append((index, hashingUsers ? hashed.stored : nil, hash))
            }
        }
        for start in stride(from: 0, to: kept.count, by: Self.inserts.count) {
            let part = kept[start...].prefix(Self.inserts.count)
            let insert = try self.database.cachedStatement(sql: Self.inserts[part.count - 1])
            insert.bind(self.last + 1)
            insert.bind(Int64(bitPattern: stream.id))
            self.last += Int64(part.count)
            for (index, user, hash) in part {
                account.bytes += rows[index].bind(to: insert, user: user, hash: hash)
            }
            try insert.step()
        }
        self.update(stream.id, to: account)
    }

    /// Events can arrive after the erasure of their user.
    func erasedEvents(of stream: UInt64, _ policies: EventPolicies) -> ErasedEvents {
        guard let erasures = policies.erasures[stream], let newest = erasures.last else {
            return ErasedEvents()
        }
        if let known = self.erased[stream], known.revision == newest.revision {
            return known.events
        }
        let events = ErasedEvents(erasures)
        self.erased[stream] = (newest.revision, events)
        return events
    }

    private func hide(
        _ rows: ClosedRange<Int64>,
        of stream: KeptStream,
        _ ticket: EventTicket
    ) throws {
        guard let mark = ticket.mark else { return }
        let insert = try self.database.prepare(sql: "INSERT INTO pending VALUES (?,?,?,?,?,?)")
        insert.bind(Int64(bitPattern: ticket.number))
        insert.bind(stream.environment.organization)
        insert.bind(Int64(bitPattern: mark))
        insert.bind(Int64(ticket.table.rawValue))
        insert.bind(rows.lowerBound)
        insert.bind(rows.upperBound)
        try insert.step()
    }

    func settle(_ ticket: UInt64, isKept: Bool) throws {
        let row = "FROM pending WHERE ticket = \(Int64(bitPattern: ticket))"
        if !isKept { try self.delete("seq BETWEEN (SELECT first \(row)) AND (SELECT last \(row))") }
        try self.database.execute(sql: "DELETE \(row)")
        self.orphans[ticket] = nil
    }

    /// Deletes rows, and returns their number.
    ///
    /// - Parameter loss: the cause for which events that no engine has count as lost.
    @discardableResult
    func delete(_ condition: String, loss: EventLoss? = nil) throws -> Int {
        let rows = try self.database.prepare(
            sql:
                "DELETE FROM feature_usage WHERE \(condition) RETURNING stream, size, \(self.ownRows), occurrences"
        )
        var count = 0
        while try rows.step() {
            let stream = UInt64(rows.integer(0))
            self.accounts[stream]?.bytes -= rows.integer(1)
            self.changed.insert(stream)
            if let loss, rows.integer(2) != 0 {
                self.lose(UInt64(rows.integer(3)), of: stream, to: loss)
            }
            count += 1
        }
        return count
    }

    func lose(_ count: UInt64, of stream: UInt64, to cause: EventLoss) {
        guard count > 0, var account = self.accounts[stream] else { return }
        account.lost = min(account.lost + Int64(UInt32(clamping: count)), Account.lostMax)
        self.losses[cause, default: 0] &+= UInt64(UInt32(clamping: count))
        self.update(stream, to: account)
    }

    /// A number that the file remembers; 0 if there is none.
    func note(_ name: String) throws -> Int64 {
        try self.database.number("SELECT value FROM notes WHERE name = '\(name)'")
    }

    func note(_ name: String, _ value: Int64) throws {
        try self.database.execute(sql: "REPLACE INTO notes VALUES ('\(name)', \(value))")
    }

    /// Changes or removes an account, with the next commit.
    func update(_ stream: UInt64, to account: Account?) {
        self.accounts[stream] = account
        self.changed.insert(stream)
    }

    func transaction(_ work: () throws -> Void) throws {
        let before = (self.last, self.delivered)
        try self.database.execute(sql: "BEGIN")
        try work()
        for stream in self.changed {
            try self.database.execute(sql: "DELETE FROM streams WHERE stream = \(stream)")
            guard let account = self.accounts[stream] else { continue }
            let insert = try self.database.prepare(
                sql: "INSERT INTO streams VALUES (?,?,?,?,?,?,?,?,?,?)"
            )
            insert.bind(Int64(bitPattern: stream))
            insert.bind(account.environment.organization)
            insert.bind(account.environment.environment)
            for number in [
                account.revision, account.bytes, account.lost, account.day, account.rows,
                account.erased, account.erasedInEngine,
            ] {
                insert.bind(number)
            }
            try insert.step()
        }
        self.changed = []
        if before != (self.last, self.delivered) {
            try self.database.execute(
                sql: "UPDATE progress SET last = \(self.last), delivered = \(self.delivered)"
            )
        }
        try self.database.execute(sql: "COMMIT")
    }
}
