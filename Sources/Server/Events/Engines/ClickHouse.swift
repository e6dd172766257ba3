internal import BanderaClientProtocol
internal import Experiments
internal import Flags
internal import WebClient

/// ClickHouse over HTTP, from version 18.16 on.
///
/// A repeated row goes to the same shard and has the same key, so `FINAL` counts it once.
struct ClickHouse: EventEngine {
    /// The server that takes inserts and queries.
    let entry: String
    /// All servers of the cluster, or only the entry.
    let servers: [String]
    /// The name in `remote_servers`; `nil` for a single server.
    let cluster: String?
    let database: String
    let headers: [(name: String, value: String)]
    let authorityPath: String?

    var dialect: SQLDialect { .clickHouse }
    var table: String { "\(self.database).feature_usage FINAL" }
    /// The table that holds a server's own rows.
    private var local: String { self.cluster == nil ? "feature_usage" : "feature_usage_local" }

    /// The statements that bring a server of any earlier release up to date.
    private var migrations: [String] {
        let table = """
            CREATE TABLE IF NOT EXISTS \(self.database).\(self.local) (
                stream UInt64, organization String, environment String, user_hash Int64, origin UInt64, seq UInt64,
                time_ms Int64, name String, flag String, variation String, revision UInt64, phase UInt64,
                user_id String, company String, plan String, role String, region String, occurrences Int64,
                thousandths Int64, metadata String
            ) ENGINE = ReplacingMergeTree() PARTITION BY toYYYYMM(toDateTime(intDiv(time_ms, 1000), 'UTC'))
            ORDER BY (stream, time_ms, origin, seq)
            """
        guard let cluster = self.cluster else { return [table] }
        let distributed = """
            CREATE TABLE IF NOT EXISTS \(self.database).feature_usage AS \(self.database).\(self.local)
            ENGINE = Distributed('\(cluster)', '\(self.database)', '\(self.local)', intHash64(user_hash))
            """
        return [table, distributed]
    }

    func prepare() throws(EventError) {
        for server in self.servers {
            // A user may lack the right to create a database that exists.
            if try self.send(
                "SELECT name FROM system.databases WHERE name = '\(self.database)'",
                to: server
            ).isEmpty {
                try self.send("CREATE DATABASE IF NOT EXISTS \(self.database)", to: server)
            }
            for statement in self.migrations { try self.send(statement, to: server) }
        }
    }

    func insert(_ rows: [UInt8]) throws(EventError) {
        let head =
            "INSERT INTO \(self.database).feature_usage (\(SQLDialect.deliveredColumns)) FORMAT TabSeparated\n"
        // Otherwise the entry would answer before the shards have the rows.
        try self.send(head, rows, to: self.entry, settings: "&insert_distributed_sync=1")
    }

    func delete(where condition: String) throws(EventError) {
        let table = "\(self.database).\(self.local)"
        // Each node asks, and a mutation is expensive even if it finds nothing.
        for server in self.servers
        where try !self.send("SELECT 1 FROM \(table) WHERE \(condition) LIMIT 1", to: server)
            .isEmpty
        {
            try self.send("ALTER TABLE \(table) DELETE WHERE \(condition)", to: server)
        }
    }

    func remove(stream: UInt64) throws(EventError) { try self.delete(where: "stream = \(stream)") }

    func select(_ sql: String, _ visit: ([String]) throws(EventError) -> Void) throws(EventError) {
        try TabSeparatedText.read(
            try self.send(sql + " FORMAT TabSeparated", to: self.entry),
            visit
        )
    }

    /// One pass without a join: a unit collects its outcomes, and then drops those outside its window.
    func units(of query: CohortQuery, members: String, outcomes: String) -> String {
        let totals = query.totals.enumerated().map { index, total -> String in
            guard let (name, column) = total else { return "0 AS t\(index)" }
            let counts = "is_outcome AND name = \(self.dialect.literal(name))"
            guard let window = query.window(of: name) else {
                return "sumIf(\(column), \(counts)) AS t\(index)"
            }
            return """
                arraySum(arrayMap((v, t, f) -> if(t >= f AND t - f < \(window), v, 0), groupArrayIf(\(column), \(counts)), \
                groupArrayIf(time_ms, \(counts)), arrayResize([joined], length(groupArrayIf(time_ms, \(counts))), joined))) AS t\(index)
                """
        }
        let (lowest, highest) = ("minIf(variation, is_member)", "maxIf(variation, is_member)")
        let arm =
            query.members.needsVariation
            ? "if(\(lowest) = \(highest), \(lowest), '\(UnitGroup.mixed)')" : "''"
        let segment =
            query.dimension == .total ? "''" : "argMinIf(label, (time_ms, label), is_member)"
        return """
            SELECT minIf(time_ms, is_member) AS joined, \(segment) AS segment, \(arm) AS arm, \(totals.joined(separator: ", "))
            FROM (
                SELECT \(CohortQuery.unitColumns(isByCompany: query.isByCompany).key) AS unit, \(query.dimension.column) AS label,
                    time_ms, name, variation, occurrences, thousandths, (\(members)) AS is_member, (\(outcomes)) AS is_outcome
                FROM \(self.table) WHERE is_member OR is_outcome
            )
            GROUP BY unit HAVING max(is_member) AND joined < \(query.joinedBefore.milliseconds)
            """
    }

    @discardableResult
    private func send(
        _ sql: String,
        _ rows: [UInt8] = [],
        to server: String,
        settings: String = ""
    ) throws(EventError) -> [UInt8] {
        // Without the wait, an error after the first rows would have the status 200.
        guard
            let url = RemoteURL("\(server)/?wait_end_of_query=1\(settings)", allowsPlaintext: true)
        else {
            throw EventError("\(server) is not a URL")
        }
        let deadline = ContinuousClock.now + .seconds(EventLimits.statementSeconds)
        let response: ObjectResponse
        do {
            response = try ObjectRequest(
                "POST",
                url,
                headers: self.headers,
                body: Array(sql.utf8) + rows
            )
            .send(authorityPath: self.authorityPath, responseBytesMax: EventLimits.responseBytesMax)
            { .now > deadline }
        } catch {
            throw EventError("ClickHouse at \(server): \(error.message)")
        }
        guard response.status == 200 else {
            let text = String(
                decoding: response.body.prefix(400).prefix { $0 != 10 },
                as: UTF8.self
            )
            throw EventError("ClickHouse at \(server): HTTP \(response.status): \(text)")
        }
        return response.body
    }
}
