internal import BanderaClientProtocol
internal import Experiments
internal import Flags

/// PostgreSQL, from version 12 on.
package struct Postgres: EventEngine {
    let parameters: [(name: String, value: String)]

    package var dialect: SQLDialect { .postgres }
    package var table: String { "feature_usage" }

    func connect() throws(EventError) -> PostgresConnection {
        try PostgresConnection(self.parameters)
    }

    package func prepare() throws(EventError) {
        let steps = Self.migrations.enumerated().map { index, statements in
            """
            IF NOT EXISTS (SELECT FROM bandera_migrations WHERE version = \(index + 1)) THEN
                \(statements) INSERT INTO bandera_migrations VALUES (\(index + 1));
            END IF;
            """
        }
        // Nodes start together.
        try self.connect().execute(
            """
            SELECT pg_advisory_xact_lock(hashtext('bandera_migrations'));
            CREATE TABLE IF NOT EXISTS bandera_migrations (version integer PRIMARY KEY);
            DO $$ BEGIN \(steps.joined()) END $$
            """
        )
    }

    /// A text that changes when the table of events is created anew, as by a restore.
    package func tableIdentity() throws(EventError) -> String {
        var identity = ""
        try self.select("SELECT 'feature_usage'::regclass::oid") { identity = $0.joined() }
        return identity
    }

    package func insert(_ rows: [UInt8]) throws(EventError) {
        let columns = SQLDialect.deliveredColumns
        try self.connect().execute(
            Self.copy(columns, of: "feature_usage")
                + "INSERT INTO feature_usage (\(columns)) TABLE new_feature_usage ON CONFLICT DO NOTHING",
            inputs: [rows]
        )
    }

    /// Statements that read rows into the temporary table `new_…`, because `COPY` cannot skip conflicts.
    static func copy(_ columns: String, of table: String) -> String {
        """
        CREATE TEMPORARY TABLE new_\(table) ON COMMIT DROP AS SELECT \(columns) FROM \(table) WITH NO DATA;
        COPY new_\(table) FROM STDIN;
        """
    }

    package func delete(where condition: String) throws(EventError) {
        // In parts, so that each ends within the time limit.
        let connection = try self.connect()
        var isDone = false
        while !isDone {
            let rows = "SELECT ctid FROM feature_usage WHERE \(condition) LIMIT 500000"
            let deletion =
                "DELETE FROM feature_usage WHERE ctid = ANY (ARRAY(\(rows))) AND \(condition) RETURNING 1"
            try connection.execute(
                "COPY (WITH gone AS (\(deletion)) SELECT count(*) FROM gone) TO STDOUT"
            ) { isDone = $0 == ["0"] }
        }
    }

    package func remove(stream: UInt64) throws(EventError) {
        try self.delete(where: "stream = \(stream)")
        try self.connect().execute(
            "DELETE FROM feature_flags WHERE stream = \(stream); DELETE FROM release_history WHERE stream = \(stream)"
        )
    }

    package func select(
        _ sql: String,
        _ visit: ([String]) throws(EventError) -> Void
    ) throws(EventError) {
        // The statistics of a new stream say that it is empty, and a nested loop would then take quadratic time.
        try self.connect().execute(
            "SET LOCAL enable_nestloop = off; SET LOCAL jit = off; COPY (\(sql)) TO STDOUT",
            inputs: [],
            visit
        )
    }

    package func units(of query: CohortQuery, members: String, outcomes: String) -> String {
        let unit = CohortQuery.unitColumns(isByCompany: query.isByCompany).key
        let totals = query.totals.enumerated().map { index, total -> String in
            guard let (name, column) = total else { return "0 AS t\(index)" }
            let window = query.window(of: name).map {
                " AND time_ms >= joined AND time_ms - joined < \($0)"
            }
            return
                "coalesce(sum(\(column)) FILTER (WHERE name = \(self.dialect.literal(name))\(window ?? "")), 0) AS t\(index)"
        }
        let (lowest, highest) = (#"min(variation COLLATE "C")"#, #"max(variation COLLATE "C")"#)
        let arm =
            query.members.needsVariation
            ? "CASE WHEN \(lowest) = \(highest) THEN \(lowest) ELSE '\(UnitGroup.mixed)' END"
            : "''::text"
        return """
            SELECT segment, arm, \(totals.joined(separator: ", ")) FROM (
                SELECT \(unit) AS unit, min(time_ms) AS joined, \(arm) AS arm,
                    substr(min((lpad(time_ms::text, 15, '0') || \(query.dimension.column)) COLLATE "C"), 16) AS segment
                FROM feature_usage WHERE \(members) GROUP BY 1 HAVING min(time_ms) < \(query.joinedBefore.milliseconds)
            ) AS members LEFT JOIN (
                SELECT \(unit) AS unit, time_ms, name, occurrences, thousandths FROM feature_usage WHERE \(outcomes)
            ) AS outcomes USING (unit) GROUP BY unit, segment, arm
            """
    }
}
