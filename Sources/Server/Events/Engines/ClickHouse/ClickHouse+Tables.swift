internal import Flags

/// Creates and migrates the tables; several nodes can do it at once, and each step can be interrupted.
extension ClickHouse {
    /// The replicated table before it takes its name, and with a random suffix a plain one while its rows move.
    ///
    /// No suffix is used twice, so a late statement of another node never drops the wrong table.
    private static let moving = "feature_usage_moving"
    /// The prefix of plain tables whose rows have moved.
    static let moved = "feature_usage_moved"
    /// An empty table, which says that no server has unreplicated rows, so that one may be down.
    private static let marker = "bandera_replicated"

    func makeTables() throws(EventError) -> Layout {
        guard let cluster = self.cluster else {
            try self.makePlainTables(on: self.entry)
            return Layout(servers: [self.entry])
        }
        let door = self.door
        let shards = try door.look(
            "SELECT shard_num FROM system.clusters WHERE cluster = '\(cluster)'"
        )
        // The entry can also be a load balancer, or a server outside the cluster.
        let servers = self.listed.count < shards.count ? self.holders : self.listed
        guard (1...servers.count).contains(shards.count) else {
            throw EventError(
                "the cluster \(cluster) has \(shards.count) servers in system.clusters, but events.servers has \(servers.count): list the URL of each"
            )
        }
        let hasReplicas = Set(shards).count < shards.count
        guard hasReplicas,
            try !door.look(
                "SELECT 1 FROM system.tables WHERE database = 'system' AND name = 'zookeeper'"
            ).isEmpty
        else {
            for server in self.holders { try self.makePlainTables(on: server) }
            if hasReplicas { try self.checkCopies(on: servers, of: cluster) }
            return Layout(servers: servers)
        }
        var (isMarked, silent) = (false, [String]())
        for server in servers {
            let marked = try server.ifUp { () throws(EventError) in
                try self.replicate(on: server, of: cluster)
            }
            if let marked { isMarked = isMarked || marked } else { silent.append(server.url) }
        }
        guard isMarked || silent.isEmpty else {
            throw EventError(
                "ClickHouse at \(silent[0]) does not answer, and all servers must be up once to get replicated tables"
            )
        }
        for server in servers where !silent.contains(server.url) {
            try server.send(
                "CREATE TABLE IF NOT EXISTS \(self.database).\(Self.marker) (unused UInt8) ENGINE = Null"
            )
        }
        if !servers.contains(where: { $0.url == self.entry.url }) {
            try? self.makePlainTables(on: self.entry)
        }
        return Layout(servers: servers, isReplicated: true)
    }

    private func makePlainTables(on server: ClickHouseServer) throws(EventError) {
        try self.makeTable(self.local, engine: "ReplacingMergeTree()", on: server)
        try self.makeDistributedTable(on: server)
    }

    /// Without ZooKeeper, replicas are right only if each insert goes to all of them; old versions do not show that setting.
    private func checkCopies(on servers: [ClickHouseServer], of cluster: String) throws(EventError)
    {
        let time = Int64.random(in: 1..<EventLimits.day)
        try self.insertProbe(at: Timestamp(milliseconds: time))
        let probe = "stream = 0 AND time_ms = \(time)"
        defer { _ = try? self.delete(from: 0, where: "time_ms = \(time)") }
        var copies = 0
        for server in servers {
            copies += try server.look(
                "SELECT 1 FROM \(self.database).\(self.local) WHERE \(probe) LIMIT 1"
            ).count
        }
        guard copies > 1 else {
            throw EventError(
                "the cluster \(cluster) has replicas with internal_replication, but no ZooKeeper or Keeper to copy rows between them: configure one, or grant SHOW TABLES ON system.zookeeper"
            )
        }
    }

    /// Gives a server a replicated table with all its rows, and tells whether it has the marker.
    private func replicate(
        on server: ClickHouseServer,
        of cluster: String
    ) throws(EventError) -> Bool {
        let (prefix, local) = ("\(self.database).", "\(self.database).\(self.local)")
        var tables = try self.tables(on: server)
        if !tables.keys.contains(where: { $0 == self.local || $0.hasPrefix(Self.moving) }) {
            try self.makeReplicatedTable(self.local, on: server, of: cluster)
            tables = try self.tables(on: server)
        }
        if tables[self.local] != true {
            // After half a renaming, the replicated table can have a suffix too.
            let new = tables.first { $0.hasPrefix(Self.moving) && $1 }?.key
            if new == nil { try self.makeReplicatedTable(Self.moving, on: server, of: cluster) }
            let aside =
                tables[self.local] == nil
                ? "" : "\(local) TO \(prefix)\(Self.moving)_\(UInt64.random(in: 0 ... .max)), "
            try server.send("RENAME TABLE \(aside)\(prefix)\(new ?? Self.moving) TO \(local)")
            tables = try self.tables(on: server)
        }
        for (old, isReplicated) in tables where old.hasPrefix(Self.moving) && !isReplicated {
            // This links the files. Rows that are attached twice count once.
            for partition in try server.look(
                "SELECT DISTINCT partition_id FROM system.parts WHERE database = '\(self.database)' AND table = '\(old)' AND active"
            ) {
                try server.send(
                    "ALTER TABLE \(local) ATTACH PARTITION ID '\(partition[0])' FROM \(prefix)\(old)"
                )
            }
            let spent = prefix + Self.moved + old.dropFirst(Self.moving.count)
            try server.send("RENAME TABLE \(prefix)\(old) TO \(spent)")
            // ClickHouse leaves large tables to an operator, whom `inspect` tells.
            _ = try? server.send("DROP TABLE \(spent)")
        }
        try self.makeDistributedTable(on: server)
        return tables[Self.marker] != nil
    }

    private func makeReplicatedTable(
        _ table: String,
        on server: ClickHouseServer,
        of cluster: String
    ) throws(EventError) {
        let shards = try server.look(
            "SELECT DISTINCT shard_num FROM system.clusters WHERE cluster = '\(cluster)' AND is_local"
        )
        guard shards.count == 1 else {
            throw EventError(
                "ClickHouse at \(server.url) must find itself in exactly one shard of \(cluster): see is_local in its system.clusters"
            )
        }
        let path = "/clickhouse/bandera/\(cluster)/\(self.database)/\(shards[0][0])"
        // With a fixed name, ZooKeeper refuses a second replica on the same server.
        let name = self.dialect.literal(String(server.url.split(separator: "/")[1]))
        try self.makeTable(
            table,
            engine: "ReplicatedReplacingMergeTree('\(path)', \(name))",
            on: server
        )
    }

    /// Whether each table is replicated.
    private func tables(on server: ClickHouseServer) throws(EventError) -> [String: Bool] {
        try server.look(
            "SELECT name, match(engine, '^(Replicated|Shared)') FROM system.tables WHERE database = '\(self.database)'"
        )
        .reduce(into: [:]) { $0[$1[0]] = $1.last == "1" }
    }

    private func makeTable(
        _ name: String,
        engine: String,
        on server: ClickHouseServer
    ) throws(EventError) {
        // A user may lack the right to create a database that exists.
        if try server.send("SELECT name FROM system.databases WHERE name = '\(self.database)'")
            .isEmpty
        {
            try server.send("CREATE DATABASE IF NOT EXISTS \(self.database)")
        }
        try server.send(
            """
            CREATE TABLE IF NOT EXISTS \(self.database).\(name) (
                stream UInt64, organization String, environment String, user_hash Int64, origin UInt64, seq UInt64,
                time_ms Int64, name String, flag String, variation String, revision UInt64, phase UInt64,
                user_id String, company String, plan String, role String, region String, occurrences Int64,
                thousandths Int64, metadata String
            ) ENGINE = \(engine) PARTITION BY toYYYYMM(toDateTime(intDiv(time_ms, 1000), 'UTC'))
            ORDER BY (stream, time_ms, origin, seq)
            """
        )
    }

    private func makeDistributedTable(on server: ClickHouseServer) throws(EventError) {
        guard let cluster = self.cluster else { return }
        try server.send(
            """
            CREATE TABLE IF NOT EXISTS \(self.database).feature_usage AS \(self.database).\(self.local)
            ENGINE = Distributed('\(cluster)', '\(self.database)', '\(self.local)', intHash64(user_hash))
            """
        )
    }
}
