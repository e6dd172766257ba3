internal import BanderaClientProtocol
internal import Synchronization

/// ClickHouse over HTTP, from version 18.16 on.
///
/// A repeated row goes to the same shard and has the same key, so `FINAL` counts it once.
final class ClickHouse: EventEngine {
    /// The servers that hold rows, once they are prepared.
    struct Layout: Sendable {
        var servers: [ClickHouseServer]
        var isReplicated = false
    }

    /// The server that takes inserts and queries, while it answers.
    let entry: ClickHouseServer
    /// The configured servers of the cluster.
    let listed: [ClickHouseServer]
    /// The name in `remote_servers`; `nil` for a single server.
    let cluster: String?
    let database: String
    private let lastDoor = Mutex<ClickHouseServer?>(nil)
    /// By URL, the second at which a server started.
    private let starts = Mutex([String: Int]())
    private let prepared = Mutex<Layout?>(nil)

    init(entry: ClickHouseServer, listed: [ClickHouseServer], cluster: String?, database: String) {
        (self.entry, self.listed, self.cluster, self.database) = (entry, listed, cluster, database)
    }

    var dialect: SQLDialect { .clickHouse }
    var table: String { "\(self.database).feature_usage FINAL" }
    /// The table that holds a server's own rows.
    var local: String { self.cluster == nil ? "feature_usage" : "feature_usage_local" }
    /// That table in a system table.
    var isLocal: String { "database = '\(self.database)' AND table = '\(self.local)'" }

    private var layout: Layout {
        get throws(EventError) {
            if let layout = self.prepared.withLock({ $0 }) { return layout }
            let layout = try self.makeTables()
            self.prepared.withLock { $0 = layout }
            return layout
        }
    }

    func prepare() throws(EventError) {
        self.prepared.withLock { $0 = nil }
        _ = try self.layout
    }

    func inspect() throws(EventError) -> EngineState {
        var state = EngineState()
        let layout = try self.layout
        for server in layout.servers {
            let sql =
                "SELECT name, metadata_modification_time, toUInt32(now()) - uptime() FROM system.tables WHERE database = '\(self.database)' AND (name = '\(self.local)' OR name LIKE '\(Self.moved)%')"
            let created = try server.ifUp { () throws(EventError) in try server.look(sql) }
            for table in created ?? [] {
                let start = self.steadyStart(Int(table.last ?? "") ?? 0, of: server)
                state.identity += "\(table.dropLast()) \(start)"
            }
            if let spent = created?.first(where: { $0[0] != self.local }) {
                state.warnings[.deletions] =
                    "drop the table \(spent[0]) at \(server.url): its rows have moved, and nobody erases them there"
            }
            if created == nil {
                state.warnings[.replicas] = "\(server.url) does not answer"
            } else if layout.isReplicated, try self.replica(at: server)?.needsAttention != false {
                state.warnings[.replicas] =
                    "\(server.url) is read-only or behind: see its system.replicas"
            }
        }
        return state
    }

    /// The start of a server, the same for all readings until it restarts.
    private func steadyStart(_ start: Int, of server: ClickHouseServer) -> Int {
        self.starts.withLock {
            // Both clocks count whole seconds.
            if abs(start - ($0[server.url] ?? 0)) > 2 { $0[server.url] = start }
            return $0[server.url] ?? 0
        }
    }

    func insert(_ rows: [UInt8]) throws(EventError) {
        let head =
            "INSERT INTO \(self.database).feature_usage (\(SQLDialect.deliveredColumns)) FORMAT TabSeparated\n"
        // Otherwise the entry would answer before the shards have the rows, and a replica would skip rows that it has lost.
        try self.door.send(
            head,
            rows,
            settings: "&insert_distributed_sync=1&insert_deduplicate=0" + Self.failover
        )
    }

    func delete(from stream: UInt64, where condition: String?) throws(EventError) -> Bool {
        let table = "\(self.database).\(self.local)"
        let rows = "stream = \(stream)" + (condition.map { " AND \($0)" } ?? "")
        let waiting =
            "SELECT 1 FROM system.mutations WHERE \(self.isLocal) AND NOT is_done AND position(command, 'stream = \(stream)') > 0"
        var isGone = true
        for server in self.prepared.withLock({ $0 })?.servers ?? self.holders {
            let lacksRows = try server.ifUp { () throws(EventError) in
                do throws(EventError) {
                    guard try server.look(waiting).isEmpty else { return false }
                } catch {
                    // A user may lack the permission for this table.
                    if error.isSilence { throw error }
                }
                // Each node asks, and a mutation is expensive even if it finds nothing.
                if try server.send("SELECT 1 FROM \(table) WHERE \(rows) LIMIT 1").isEmpty {
                    return true
                }
                try server.send("ALTER TABLE \(table) DELETE WHERE \(rows)")
                return false
            }
            isGone = isGone && lacksRows == true
        }
        // Before that, rows can wait in the table of an earlier release.
        return isGone && self.prepared.withLock { $0 != nil }
    }

    func select(_ sql: String, _ visit: ([String]) throws(EventError) -> Void) throws(EventError) {
        let layout = try self.layout
        let settings = "&skip_unavailable_shards=0" + Self.failover
        let text =
            try layout.isReplicated
            ? self.readCurrentReplicas(of: layout.servers, sql, settings: settings)
            : self.door.send(sql, settings: settings)
        try TabSeparatedText.read(text, visit)
    }

    func glance(at columns: String, where condition: String) throws(EventError) -> [[String]] {
        try self.door.look(
            "SELECT \(columns) FROM \(self.database).feature_usage WHERE \(condition)",
            settings: Self.failover
        )
    }

    func streams(where condition: String) -> String {
        "SELECT stream, any(organization), max(time_ms) FROM \(self.database).feature_usage WHERE \(condition) GROUP BY stream"
    }

    /// The entry and the listed servers.
    var holders: [ClickHouseServer] {
        [self.entry] + self.listed.filter { $0.url != self.entry.url }
    }

    /// A server that answers; the same one for as long as it does.
    ///
    /// It asks each time, because the statement itself would wait minutes for a frozen server.
    var door: ClickHouseServer {
        guard !self.listed.isEmpty else { return self.entry }
        let last = self.lastDoor.withLock { $0 } ?? self.entry
        let found = ([last] + self.holders.filter { $0.url != last.url }).first {
            (try? $0.look("SELECT 1")) != nil
        }
        self.lastDoor.withLock { $0 = found }
        return found ?? self.entry
    }

    /// Old versions give a replica only 50 ms to accept a connection.
    private static let failover = "&connect_timeout_with_failover_ms=1000"
}
