internal import BanderaClientProtocol
internal import Synchronization

/// PostgreSQL, from version 12 on.
package final class Postgres: EventEngine {
    private static let idleConnectionsMax = 3
    private static let deletedRowsMax = 500_000
    private static let uniqueViolation = "23505"

    package let address: PostgresAddress
    /// The quoted name of the schema with the tables, once they are prepared.
    private let schema = Mutex<String?>(nil)
    private let idle = Mutex<[PostgresConnection]>([])

    init(_ address: PostgresAddress) { self.address = address }

    package var dialect: SQLDialect { .postgres }
    package var table: String { "feature_usage" }

    package func prepare() throws(EventError) {
        let schema = try self.makeTables()
        self.schema.withLock { $0 = schema }
    }

    package func inspect() throws(EventError) -> EngineState {
        var state = EngineState()
        state.warnings[.encoding] = try self.survey().encodingProblem
        let sql = """
            SELECT (oid, extract(epoch FROM pg_postmaster_start_time())), row_security_active(oid), relowner::regrole, current_user
            FROM pg_class WHERE oid = 'feature_usage'::regclass
            """
        try self.select(sql) { row throws(EventError) in
            guard row.count == 4 else { return }
            guard row[1] == "f" else { throw Self.foreignTables(owner: row[2], user: row[3]) }
            state.identity = row[0]
        }
        return state
    }

    package func insert(_ rows: [UInt8]) throws(EventError) {
        let columns = SQLDialect.deliveredColumns
        do {
            try self.execute("COPY feature_usage (\(columns)) FROM STDIN", inputs: [rows])
        } catch {
            guard error.rejection == Self.uniqueViolation else { throw error }
            try self.execute(
                Self.copy(columns, of: "feature_usage")
                    + "INSERT INTO feature_usage (\(columns)) TABLE new_feature_usage ON CONFLICT (stream, time_ms, origin, seq) DO NOTHING",
                inputs: [rows]
            )
        }
    }

    /// Statements that read rows into the temporary table `new_…`, because `COPY` cannot skip conflicts.
    static func copy(_ columns: String, of table: String) -> String {
        """
        CREATE TEMPORARY TABLE new_\(table) ON COMMIT DROP AS SELECT \(columns) FROM \(table) WITH NO DATA;
        COPY new_\(table) FROM STDIN;
        """
    }

    package func delete(from stream: UInt64, where condition: String?) throws(EventError) -> Bool {
        let rows = "stream = \(stream) AND \(condition ?? "true")"
        // In parts, so that each ends within the time limit. Another node can delete the same part.
        let sql = """
            COPY (WITH found AS (SELECT ctid FROM feature_usage WHERE \(rows) LIMIT \(Self.deletedRowsMax)),
                gone AS (DELETE FROM feature_usage WHERE ctid = ANY (ARRAY(TABLE found)) AND \(rows))
            SELECT count(*) FROM found) TO STDOUT
            """
        var found = Self.deletedRowsMax
        while found == Self.deletedRowsMax {
            found = 0
            try self.execute(sql) { found = Int($0[0]) ?? 0 }
        }
        if condition == nil {
            try self.execute(
                "DELETE FROM feature_flags WHERE \(rows); DELETE FROM release_history WHERE \(rows)"
            )
        }
        // A trigger can keep rows without an error, so only a later look counts.
        return found == 0
    }

    package func select(
        _ sql: String,
        _ visit: ([String]) throws(EventError) -> Void
    ) throws(EventError) {
        try self.execute("COPY (\(sql)) TO STDOUT", visit)
    }

    package func glance(
        at columns: String,
        where condition: String
    ) throws(EventError) -> [[String]] {
        var rows: [[String]] = []
        try self.execute(
            "COPY (SELECT \(columns) FROM feature_usage WHERE \(condition)) TO STDOUT",
            seconds: EventLimits.checkSeconds
        ) { rows.append($0) }
        return rows
    }

    /// It steps through the index from one stream to the next.
    package func streams(where condition: String) -> String {
        let (last, order) = (
            "SELECT stream, organization, time_ms FROM feature_usage",
            "ORDER BY stream DESC, time_ms DESC LIMIT 1"
        )
        return """
            WITH RECURSIVE ends AS ((\(last) \(order)) UNION ALL
                SELECT earlier.* FROM ends, LATERAL (\(last) WHERE stream < ends.stream \(order)) AS earlier)
            SELECT * FROM ends WHERE \(condition)
            """
    }

    /// Runs statements on the tables, in one transaction.
    func execute(
        _ sql: String,
        inputs: [[UInt8]] = [],
        seconds: Int = EventLimits.statementSeconds,
        _ visit: ([String]) throws(EventError) -> Void = { _ in }
    ) throws(EventError) {
        if self.schema.withLock({ $0 == nil }) { try self.prepare() }
        let settings = Self.settings(schema: self.schema.withLock { $0 } ?? "")
        try self.withConnection { connection throws(EventError) in
            try connection.execute(settings + sql, inputs: inputs, seconds: seconds, visit)
        }
    }

    /// Without `row_security`, rows that a policy hides are an error instead of a gap.
    static func settings(schema: String) -> String {
        "SET LOCAL search_path = \(schema); SET LOCAL row_security = off; SET LOCAL jit = off; "
    }

    func withConnection(_ use: (PostgresConnection) throws(EventError) -> Void) throws(EventError) {
        var kept: PostgresConnection?
        repeat { kept = self.idle.withLock { $0.popLast() } } while kept?.isIdle == false
        let connection = if let kept { kept } else { try self.address.connect() }
        defer {
            self.idle.withLock {
                if connection.isIdle, $0.count < Self.idleConnectionsMax { $0.append(connection) }
            }
        }
        try use(connection)
    }
}
