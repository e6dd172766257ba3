internal import FlagStore
internal import Flags
internal import SQLite

/// Creates, recognizes and migrates the tables of a ledger file.
enum LedgerSchema {
    /// "BNDR" in the file's header: no other SQLite file is taken for a ledger.
    static let applicationID = 0x424E_4452

    /// Creates the tables in an empty file, or checks that the file is this node's.
    ///
    /// A new ledger has the schema of a new cluster, and a file from before that is migrated to it.
    static func prepare(
        _ database: Database,
        identity: LedgerIdentity,
        path: String
    ) throws {
        let first = LedgerVersion.at(format: FormatLevel.first)
        let tableCount = try database.value(Int.self, sql: "SELECT count(*) FROM sqlite_master")
        guard tableCount == 0 else {
            try Self.check(database, identity: identity, path: path)
            try Self.migrate(database, to: first)
            return
        }
        try database.execute(sql: first.tables)
        try database.execute(
            sql: "INSERT INTO ledger_state VALUES (1, ?, ?, ?, 0, 0, 0)",
            arguments: [first.number, identity.cluster, Int64(bitPattern: identity.node)]
        )
        try database.execute(sql: "PRAGMA application_id = \(Self.applicationID)")
    }

    private static func check(
        _ database: Database,
        identity: LedgerIdentity,
        path: String
    ) throws {
        let (version, owner) = try Self.state(database, path: path)
        guard try Self.version(ofTablesIn: database, path: path).tables == version.tables else {
            throw Self.otherTables(path)
        }
        guard owner == identity else {
            throw LedgerError(
                .foreign,
                "\(path) belongs to node \(owner.node) of cluster \"\(owner.cluster)\", not to "
                    + "node \(identity.node) of \"\(identity.cluster)\": check the data folder"
            )
        }
    }

    /// Migrates the file to `target`, step by step, within the caller's transaction.
    ///
    /// Does nothing when the file has that version or a later one.
    static func migrate(_ database: Database, to target: LedgerVersion) throws {
        let present = try Self.number(database)
        for version in LedgerVersion.all
        where version.number > present && version.number <= target.number {
            // First, for what the step writes has the form of the new version.
            try database.execute(
                sql: "UPDATE ledger_state SET schema_version = ?",
                arguments: [version.number]
            )
            try version.migrate(database)
        }
    }

    /// The number of the version that a sound file has.
    static func number(_ database: Database) throws -> Int {
        try database.value(Int.self, sql: "SELECT schema_version FROM ledger_state") ?? 0
    }

    /// Whether a sound file has the schema of a format level, or a later one.
    static func has(_ format: UInt32, _ database: Database) throws -> Bool {
        try Self.number(database) >= LedgerVersion.at(format: format).number
    }

    /// The revision from which on the cluster has had format level 2; the last of all while it has not.
    static func firstOfEpochs(_ database: Database) throws -> Revision {
        guard try Self.has(FormatLevel.epochs, database) else { return Revision(.max) }
        let statement = try database.cachedStatement(
            sql: "SELECT json_extract(document, '$.epochs[0].start') FROM cluster_state"
        )
        return Revision(UInt64(try statement.value(Int64.self) ?? 0))
    }

    /// The version that the file says it has, and whose it is, if it is a ledger that this program
    /// knows.
    static func state(
        _ database: Database,
        path: String
    ) throws -> (version: LedgerVersion, owner: LedgerIdentity) {
        let application = try database.value(Int.self, sql: "PRAGMA application_id")
        guard application == Self.applicationID,
            let state = try database.row(sql: "SELECT * FROM ledger_state")
        else {
            throw LedgerError(.foreign, "\(path) is an SQLite file, but not a ledger")
        }
        let number: Int = try state.decode("schema_version")
        guard let version = LedgerVersion.all.first(where: { $0.number >= number }) else {
            throw LedgerError(
                .newerSchema,
                "\(path) has schema \(number), but this program supports schemas up to "
                    + "\(LedgerVersion.all.count): run the version that wrote it, or a later one"
            )
        }
        guard version.number == number else {
            throw LedgerError(.foreign, "\(path) has the unknown schema \(number)")
        }
        let owner = LedgerIdentity(
            cluster: try state.text("cluster"),
            node: UInt64(bitPattern: try state.integer("node"))
        )
        return (version, owner)
    }

    /// The first version whose tables the file has, word for word, and nothing else.
    ///
    /// A trigger or a view would run SQL that somebody else wrote.
    static func version(
        ofTablesIn database: Database,
        path: String
    ) throws -> LedgerVersion {
        let known = try LedgerVersion.all.map { try Self.objects($0.tables) }
        let found = try database.rows(
            sql: "SELECT type, name, tbl_name, sql FROM sqlite_schema ORDER BY name LIMIT ?",
            arguments: [1 + (known.map(\.count).max() ?? 0)]
        )
        let objects = try found.map { try Self.object($0) }
        guard let index = known.firstIndex(of: objects) else { throw Self.otherTables(path) }
        return LedgerVersion.all[index]
    }

    private static func otherTables(_ path: String) -> LedgerError {
        LedgerError(
            .foreign,
            "\(path) has tables, indexes, views or triggers that do not belong to a ledger: remove "
                + "them"
        )
    }

    private static func object(_ row: Row) throws -> [String?] {
        try ["type", "name", "tbl_name", "sql"].map { try row.textIfAny($0) }
    }

    private static func objects(_ tables: String) throws -> [[String?]] {
        let model = try Database(path: ":memory:")
        return try model.write { database in
            try database.execute(sql: tables)
            let query = "SELECT type, name, tbl_name, sql FROM sqlite_schema ORDER BY name"
            return try database.rows(sql: query).map { try Self.object($0) }
        }
    }
}
