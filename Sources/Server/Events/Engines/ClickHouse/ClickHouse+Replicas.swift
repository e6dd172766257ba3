internal import Glibc

/// Reads only replicas that have every row: an insert reaches one of them, and the others fetch it later.
extension ClickHouse {
    /// The delay from which ClickHouse is told to pass over a replica.
    fileprivate static let staleSeconds: Int64 = 5
    private static let attemptsMax = 3

    /// A row of `system.replicas`.
    struct Replica {
        fileprivate static let columns =
            "log_max_index, log_pointer, inserts_in_queue, toUInt32(inserts_oldest_time), toUInt32(now()), absolute_delay, is_readonly OR is_session_expired, "
            + "toInt64(queue_size) - inserts_in_queue - merges_in_queue - part_mutations_in_queue"

        private let logEnd, logPointer, queuedInserts, oldestInsert, now, delay: Int64
        private let isReadOnly: Bool
        /// Attached partitions count neither as inserts nor for the delay.
        private let hasOtherWork: Bool

        fileprivate init?(_ row: [String]) {
            let numbers = row.compactMap { Int64($0) }
            guard numbers.count == 8 else { return nil }
            (self.logEnd, self.logPointer, self.queuedInserts) = (
                numbers[0], numbers[1], numbers[2]
            )
            (self.oldestInsert, self.now, self.delay) = (numbers[3], numbers[4], numbers[5])
            (self.isReadOnly, self.hasOtherWork) = (numbers[6] != 0, numbers[7] > 0)
        }

        var needsAttention: Bool { self.isReadOnly || self.delay >= 6 * ClickHouse.staleSeconds }
        fileprivate var isStale: Bool { self.delay > ClickHouse.staleSeconds }

        /// Whether it had read the shard's log to its end at an earlier look; an empty log ends at 0 too.
        fileprivate func hasRead(_ start: Replica) -> Bool {
            !self.isReadOnly && (self.logPointer > start.logEnd || self.logEnd == 0)
        }

        fileprivate func hasFetched(_ start: Replica) -> Bool {
            !self.hasOtherWork && (self.queuedInserts == 0 || self.oldestInsert > start.now)
        }
    }

    /// `nil` if the server does not answer.
    func replica(at server: ClickHouseServer) throws(EventError) -> Replica? {
        try server.ifUp { () throws(EventError) in
            guard
                let replica = try server.look(
                    "SELECT \(Replica.columns) FROM system.replicas WHERE \(self.isLocal)"
                ).first.flatMap(Replica.init)
            else {
                throw EventError(
                    "ClickHouse at \(server.url) has no replicated table \(self.local)"
                )
            }
            return replica
        }
    }

    /// Runs a query while each replica either has all earlier rows, or is passed over.
    func readCurrentReplicas(
        of servers: [ClickHouseServer],
        _ sql: String,
        settings: String
    ) throws(EventError) -> [UInt8] {
        let strict =
            "&max_replica_delay_for_distributed_queries=\(Self.staleSeconds)&fallback_to_stale_replicas_for_distributed_queries=0"
        for _ in 0..<Self.attemptsMax {
            var passed: [ClickHouseServer] = []
            for server in servers where try !self.catchesUp(server) { passed.append(server) }
            guard
                let door = self.holders.first(where: { server in
                    !passed.contains { $0.url == server.url }
                })
            else { break }
            let text = try door.send(sql, settings: settings + strict)
            var hasReturned = false
            for server in passed where try self.replica(at: server)?.isStale == false {
                hasReturned = true
            }
            if !hasReturned { return text }
        }
        throw EventError("ClickHouse has no replicas that are up to date: see system.replicas")
    }

    /// Waits until a replica has all rows so far; false if it is down or stale.
    private func catchesUp(_ server: ClickHouseServer) throws(EventError) -> Bool {
        let began = ContinuousClock.now
        guard let start = try self.replica(at: server) else { return false }
        var previous = start
        // One look reads the queue before the log, so the queue of the next one counts.
        while .now - began < .seconds(2 * Self.staleSeconds) {
            guard let replica = try self.replica(at: server), !replica.isStale else { return false }
            if previous.hasRead(start), replica.hasFetched(start) { return true }
            previous = replica
            usleep(50_000)
        }
        throw EventError(
            "ClickHouse at \(server.url) may lack rows: see its system.replication_queue, and its connection to ZooKeeper"
        )
    }
}
