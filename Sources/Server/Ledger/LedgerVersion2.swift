internal import FlagStore
internal import Flags
internal import SQLite

/// What schema version 2, that of release 591e845, has of its own: flags in one column for each field.
///
/// Ledgers keep it until all nodes of the cluster know the next one.
enum LedgerVersion2 {
    static let flags = """
        CREATE TABLE feature_flags (
            organization TEXT NOT NULL,
            environment TEXT NOT NULL,
            key TEXT NOT NULL,
            name TEXT NOT NULL,
            description TEXT NOT NULL,
            enabled INTEGER NOT NULL,
            status TEXT NOT NULL,
            archived INTEGER NOT NULL,
            rollout_percentage REAL NOT NULL,
            target_plans TEXT NOT NULL,
            target_roles TEXT NOT NULL,
            target_companies TEXT NOT NULL,
            target_regions TEXT NOT NULL,
            start_date_ms INTEGER,
            end_date_ms INTEGER,
            variations TEXT NOT NULL,
            on_variation TEXT NOT NULL,
            off_variation TEXT NOT NULL,
            salt TEXT NOT NULL,
            bucket_by TEXT NOT NULL,
            created_at_ms INTEGER NOT NULL,
            created_by TEXT NOT NULL,
            updated_at_ms INTEGER NOT NULL,
            updated_by TEXT NOT NULL,
            revision INTEGER NOT NULL,
            created_revision INTEGER NOT NULL,
            tags TEXT NOT NULL,
            owner TEXT NOT NULL,
            json_schema TEXT NOT NULL,
            targeting TEXT NOT NULL,
            recorded_start_ms INTEGER,
            recorded_end_ms INTEGER,
            release INTEGER,
            PRIMARY KEY (organization, environment, key)
        ) STRICT;

        """

    /// Changes a flag in its place: replacing the row would move it and rewrite the index too.
    ///
    /// The parameters are numbered as the columns are, for the insertion when there is no row.
    private static let update = """
        UPDATE feature_flags SET
            name = ?4, description = ?5, enabled = ?6, status = ?7, archived = ?8,
            rollout_percentage = ?9, target_plans = ?10, target_roles = ?11,
            target_companies = ?12, target_regions = ?13, start_date_ms = ?14, end_date_ms = ?15,
            variations = ?16, on_variation = ?17, off_variation = ?18, salt = ?19, bucket_by = ?20,
            created_at_ms = ?21, created_by = ?22, updated_at_ms = ?23, updated_by = ?24,
            revision = ?25, created_revision = ?26, tags = ?27, owner = ?28, json_schema = ?29,
            targeting = ?30, recorded_start_ms = ?31, recorded_end_ms = ?32, release = ?33
        WHERE organization = ?1 AND environment = ?2 AND key = ?3
        """
    private static let insertion = """
        INSERT INTO feature_flags VALUES
            (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,
            ?, ?, ?, ?)
        """

    static func write(flags: [FlagStoreContents.EnvironmentFlag], to database: Database) throws {
        var row = try RowStatement(database, sql: Self.update, otherwise: Self.insertion)
        for placed in flags {
            row.fill(placed.flag, in: placed.environment)
            try row.run()
        }
    }

    /// Makes a ledger of this version one of the next.
    static func migrate(_ database: Database) throws {
        let flags = try Ledger.flags(database)
        try database.execute(sql: "DROP TABLE feature_flags")
        try database.execute(sql: LedgerTables.flags + LedgerTables.later)
        try database.write(flags: flags)
    }
}

extension RowStatement {
    fileprivate mutating func fill(_ flag: Flag, in environment: EnvironmentID) {
        let audience = flag.audience
        self.text(environment.organization)
        self.text(environment.environment)
        self.text(flag.key.rawValue)
        self.text(flag.name)
        self.text(flag.description)
        self.integer(flag.enabled)
        self.text(flag.status.rawValue)
        self.integer(flag.isArchived)
        self.real(flag.rollout.percent)
        self.json { $0.strings(audience.plans) }
        self.json { $0.strings(audience.roles) }
        self.json { $0.strings(audience.companies) }
        self.json { $0.strings(audience.regions) }
        self.integer(flag.start?.milliseconds)
        self.integer(flag.end?.milliseconds)
        self.json { $0.variations(flag.variations) }
        self.text(flag.onVariation)
        self.text(flag.offVariation)
        self.text(flag.salt)
        self.text(flag.bucketBy)
        self.integer(flag.createdAt)
        self.text(flag.createdBy)
        self.integer(flag.updatedAt)
        self.text(flag.updatedBy)
        self.integer(flag.revision)
        self.integer(flag.createdRevision)
        let labels = flag.labels
        self.json { $0.strings(labels.tags) }
        self.text(labels.owner)
        self.json { $0.value(labels.schema) }
        let targeting = flag.targeting
        // Most flags have none, and making its document takes longer than all the rest.
        if targeting.isEmpty { self.text("{}") } else { self.json { $0.value(targeting.document) } }
        self.integer(flag.recordedStart?.milliseconds)
        self.integer(flag.recordedEnd?.milliseconds)
        if let release = flag.release { self.integer(release) } else { self.null() }
    }
}
