extension Postgres {
    /// The schema of new installations.
    private static let ownSchema = "bandera"

    /// Finds the schema of the tables, and checks that the nodes can use it.
    func survey() throws(EventError) -> (schema: String, isMissing: Bool, encodingProblem: String?)
    {
        let own = self.dialect.literal(self.address.schema ?? Self.ownSchema)
        // Tables that exist on the search path stay there. So do new ones, if the user may not create a schema.
        let survey = """
            COPY (SELECT quote_ident(name), to_regnamespace(quote_ident(name)) IS NULL, found.oid IS NULL,
                coalesce(row_security_active(found.oid), false), relowner::regrole, current_user, current_setting('server_encoding'),
                nspname <> \(own) AND has_own
            FROM (SELECT) AS one LEFT JOIN (
                SELECT pg_class.oid, relowner, nspname, bool_or(nspname = \(own) AND pg_has_role(relowner, 'USAGE')) OVER () AS has_own
                FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
                WHERE relname = 'bandera_migrations' AND (nspname = \(own) OR \(self.address.schema == nil) AND nspname = ANY (current_schemas(false)))
                ORDER BY nspname = \(own), array_position(current_schemas(false), nspname) LIMIT 1
            ) AS found ON true, coalesce(nspname::text, CASE WHEN \(self.address.schema == nil) AND to_regnamespace(\(own)) IS NULL
                AND NOT has_database_privilege(current_database(), 'CREATE') THEN current_schema()::text END, \(own)) AS name) TO STDOUT
            """
        var row: [String] = []
        try self.withConnection { connection throws(EventError) in
            try connection.execute(survey) { row = $0 }
        }
        guard row.count == 8 else { throw EventError("PostgreSQL returned an unexpected row") }
        let (schema, isMissing, isNew, isForeign) = (
            row[0], row[1] == "t", row[2] == "t", row[3] == "t"
        )
        guard !isForeign else { throw Self.foreignTables(owner: row[4], user: row[5]) }
        if isNew, let problem = Self.problem(ofEncoding: row[6]) {
            throw EventError("PostgreSQL: \(problem)")
        }
        guard row[7] != "t" else {
            throw EventError(
                "PostgreSQL has tables of Bandera in the schemas \(schema) and \(Self.ownSchema): move the rows of feature_usage into one, and drop the other tables"
            )
        }
        return (schema, isMissing, Self.problem(ofEncoding: row[6]))
    }

    /// Creates and migrates the tables, and returns the quoted name of their schema.
    func makeTables() throws(EventError) -> String {
        let (schema, isMissing, _) = try self.survey()
        let steps = Self.migrations.enumerated().map { index, statements in
            """
            IF NOT EXISTS (SELECT FROM bandera_migrations WHERE version = \(index + 1)) THEN
                \(statements) INSERT INTO bandera_migrations VALUES (\(index + 1));
            END IF;
            """
        }
        // Nodes start together.
        let sql = """
            SELECT pg_advisory_xact_lock(hashtext('bandera_migrations'));
            \(isMissing ? "CREATE SCHEMA IF NOT EXISTS \(schema);" : "") \(Self.settings(schema: schema))
            CREATE TABLE IF NOT EXISTS \(schema).bandera_migrations (version integer PRIMARY KEY);
            DO $$ BEGIN \(steps.joined()) END $$
            """
        try self.withConnection { connection throws(EventError) in try connection.execute(sql) }
        return schema
    }

    static func foreignTables(owner: String, user: String) -> EventError {
        EventError(
            "PostgreSQL: row-level security hides the events from \(user), and the owner of the tables is \(owner): make \(user) their owner, without FORCE ROW LEVEL SECURITY"
        )
    }

    /// `SQL_ASCII` stores any bytes.
    private static func problem(ofEncoding encoding: String) -> String? {
        ["UTF8", "SQL_ASCII"].contains(encoding)
            ? nil
            : "the database has the encoding \(encoding), which lacks most characters: use one with UTF8"
    }

    /// Each runs once, in order; never change a released one.
    static let migrations = [
        Postgres.tables
            + ["feature_usage", "feature_flags", "release_history"].map(Postgres.security).joined()
    ]

    private static let tables = """
        CREATE TABLE feature_usage (
            stream bigint, time_ms bigint, origin bigint, seq bigint, user_hash bigint NOT NULL,
            revision bigint NOT NULL, phase bigint NOT NULL, occurrences bigint NOT NULL, thousandths bigint NOT NULL,
            created_at timestamptz GENERATED ALWAYS AS (to_timestamp(time_ms::float8 / 1000)) STORED,
            organization text NOT NULL, environment text NOT NULL, name text NOT NULL, flag text NOT NULL,
            variation text NOT NULL, user_id text NOT NULL, company text NOT NULL, plan text NOT NULL,
            role text NOT NULL, region text NOT NULL, metadata json NOT NULL,
            PRIMARY KEY (stream, time_ms, origin, seq));
        CREATE TABLE feature_flags (
            stream bigint, organization text NOT NULL, environment text NOT NULL, key text, name text NOT NULL,
            status text NOT NULL, enabled boolean NOT NULL, archived boolean NOT NULL,
            rollout_percentage numeric NOT NULL, revision bigint NOT NULL, updated_at timestamptz NOT NULL,
            PRIMARY KEY (stream, key));
        CREATE TABLE release_history (
            stream bigint, organization text NOT NULL, environment text NOT NULL, id bigint, flag text NOT NULL,
            revision bigint NOT NULL, action text NOT NULL, previous_state json NOT NULL, new_state json NOT NULL,
            created_at timestamptz NOT NULL,
            PRIMARY KEY (stream, id));
        CREATE TABLE organization_readers (reader name, organization text, PRIMARY KEY (reader, organization));
        ALTER TABLE bandera_migrations ENABLE ROW LEVEL SECURITY;
        ALTER TABLE organization_readers ENABLE ROW LEVEL SECURITY;
        CREATE POLICY own ON organization_readers FOR SELECT USING (reader = current_user);
        GRANT SELECT ON organization_readers TO PUBLIC;
        """

    /// Any session can set the claims, so they count only for the role that PostgREST switches to.
    private static func security(_ table: String) -> String {
        """
        ALTER TABLE \(table) ENABLE ROW LEVEL SECURITY;
        CREATE POLICY by_organization ON \(table) FOR SELECT USING (
            organization IN (SELECT organization FROM organization_readers)
            OR current_user = 'authenticated' AND organization =
                (SELECT nullif(current_setting('request.jwt.claims', true), '')::json #>> '{app_metadata,organization}'));
        """
    }
}
