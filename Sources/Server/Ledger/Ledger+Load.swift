package import FlagStore
internal import Flags
internal import SQLite

extension Ledger {
    /// Everything that is recorded, as it is at the applied index: what a node starts from.
    package func load() throws(LedgerError) -> FlagStoreContents {
        try self.read { try Self.contents($0) }
    }

    private static func contents(_ database: Database) throws -> FlagStoreContents {
        var contents = try Self.outline(database)
        contents.companies = try database.objects()
        contents.flags = try Self.flags(database)
        contents.segments = try database.objects()
        contents.totals = try database.objects()
        return contents
    }

    /// The contents without the large tables, which `LargeTableCheck` reads row by row.
    static func outline(_ database: Database) throws -> FlagStoreContents {
        guard let state = try database.row(sql: "SELECT * FROM ledger_state") else {
            throw DatabaseError.corrupt("ledger_state is empty")
        }
        return FlagStoreContents(
            applied: try state.revision("applied_index"),
            time: try state.timestamp("time_ms"),
            cluster: try Self.cluster(database),
            organizations: try database.objects(),
            environments: try database.objects(),
            plans: try database.objects(),
            members: try database.objects(),
            tokens: try database.objects(),
            signIns: try LedgerSchema.has(FormatLevel.epochs, database)
                ? try database.objects() : [],
            resources: try LedgerSchema.has(FormatLevel.events, database)
                ? try database.objects() : [],
            codeScans: try LedgerSchema.has(FormatLevel.epochs, database)
                ? try database.objects() : [],
            experiments: try LedgerSchema.has(FormatLevel.epochs, database)
                ? try database.experiments() : [],
            releases: try database.objects(),
            alerts: try database.objects(),
            proposals: try LedgerSchema.has(FormatLevel.epochs, database)
                ? try database.objects() : [],
            changeSets: try LedgerSchema.has(FormatLevel.events, database)
                ? try database.changeSets() : [],
            windows: try Self.windows(database),
            dropped: UInt64(bitPattern: try state.integer("dropped_usage")),
            marks: try LedgerSchema.has(FormatLevel.events, database) ? try database.marks() : [],
            uncounted: try LedgerSchema.has(FormatLevel.events, database)
                ? try database.objects() : [],
            removals: try LedgerSchema.has(FormatLevel.events, database)
                ? try database.objects() : [],
            sessions: try Self.sessions(database)
        )
    }

    /// What is recorded of the cluster; before format level 2 nothing is.
    private static func cluster(_ database: Database) throws -> ClusterState {
        guard try LedgerSchema.has(FormatLevel.epochs, database) else { return ClusterState() }
        let version = try LedgerSchema.number(database)
        guard let state = try database.objects(ClusterState.self).first,
            version == LedgerVersion.at(format: state.format).number
        else {
            throw DatabaseError.corrupt(
                "cluster_state does not match schema \(version)"
            )
        }
        guard state.format <= FormatLevel.newest else {
            throw LedgerError(
                .newerSchema,
                "the cluster has format level \(state.format), but this program supports levels up "
                    + "to \(FormatLevel.newest): run a later version"
            )
        }
        return state
    }

    /// The flag as it is recorded; `nil` when there is none.
    static func flag(
        _ database: Database,
        _ environment: EnvironmentID,
        _ key: FlagKey
    ) throws -> Flag? {
        var decoder = FlagRowDecoder()
        let row = try database.row(
            sql: """
                SELECT * FROM feature_flags
                WHERE organization = ? AND environment = ? AND key = ?
                """,
            arguments: [environment.organization, environment.environment, key.rawValue]
        )
        return try row.map { try decoder.placed($0).flag }
    }

    private static func windows(
        _ database: Database
    ) throws -> [FlagStoreContents.TenantWindow] {
        try database.rows(sql: "SELECT * FROM write_windows ORDER BY organization")
            .map { row in
                guard let count = UInt32(exactly: try row.integer("count")) else {
                    throw DatabaseError.corrupt("a count of writes")
                }
                return FlagStoreContents.TenantWindow(
                    organization: try row.text("organization"),
                    window: WriteWindow(second: try row.integer("second"), count: count)
                )
            }
    }

    /// All flags, by organization, environment and key.
    static func flags(_ database: Database) throws -> [FlagStoreContents.EnvironmentFlag] {
        var flags: [FlagStoreContents.EnvironmentFlag] = []
        try Self.forEachFlag(database) { flags.append($0) }
        return flags
    }

    /// Visits all flags in that order, and keeps none in memory.
    static func forEachFlag(
        _ database: Database,
        _ visit: (FlagStoreContents.EnvironmentFlag) -> Void
    ) throws {
        var decoder = FlagRowDecoder()
        let rows = try database.cursor(
            sql: "SELECT * FROM feature_flags ORDER BY organization, environment, key"
        )
        while let row = try rows.next() { visit(try decoder.placed(row)) }
    }

    /// The flags of an environment, archived ones too.
    static func flags(_ database: Database, in environment: EnvironmentID) throws -> [Flag] {
        var flags: [Flag] = []
        var decoder = FlagRowDecoder()
        let rows = try database.cursor(
            sql: "SELECT * FROM feature_flags WHERE organization = ? AND environment = ?",
            arguments: [environment.organization, environment.environment]
        )
        while let row = try rows.next() { flags.append(try decoder.placed(row).flag) }
        return flags
    }

    private static func sessions(_ database: Database) throws -> [Session] {
        var sessions: [Session] = []
        let rows = try database.cursor(sql: "SELECT * FROM client_sessions ORDER BY id")
        while let row = try rows.next() { sessions.append(try Session(row)) }
        return sessions
    }
}

extension Session {
    fileprivate init(_ row: Row) throws {
        var outcome: Outcome?
        if let revision = try row.integerIfAny("outcome_revision") {
            outcome = .done(Revision(UInt64(bitPattern: revision)))
        } else if let name = try row.textIfAny("refusal_code") {
            guard let code = Refusal.Code(rawValue: name) else {
                throw DatabaseError.corrupt("refusal code \(name)")
            }
            outcome = .refused(Refusal(code: code, message: try row.text("refusal_message")))
        }
        self.init(
            id: try row.revision("id"),
            actor: try row.text("actor"),
            openedAt: try row.timestamp("opened_at_ms"),
            lastUsedAt: try row.timestamp("last_used_at_ms"),
            lastUsed: try row.revision("last_used"),
            lastSequence: try row.revision("last_sequence").rawValue,
            lastOutcome: outcome
        )
    }
}
