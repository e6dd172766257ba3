package import FlagStore
package import Flags
internal import SQLite

/// Quotas, retention, erasure, and reports whose outcome a crash has hidden.
extension EventFile {
    /// The progress of the periodic work.
    struct Upkeep {
        /// When expired rows are next deleted.
        var expiry = Timestamp(milliseconds: 0)
        /// The rows that were delivered at a time; they are deleted when tails no longer need them.
        var delivered: (sequence: Int64, time: Timestamp) = (0, Timestamp(milliseconds: 0))
        /// By stream, the time before which the engine has no rows.
        var expiredInEngine: [UInt64: Int64] = [:]
        /// By stream, the revision up to which the present engine was seen without the erased rows.
        var checkedErasures: [UInt64: Int64] = [:]
        /// While a delivery is under way: by stream, the revision of the erasures that it respects.
        var delivering: [UInt64: Int64] = [:]
        var needsSweep = false
        /// Whether the journal may hold rows that must be gone; after a start, nobody knows.
        var hasTraces = true
    }

    /// The rows that one statement deletes, so that new events do not wait long.
    private static let chunk = 100_000

    /// Does the work that is due; call it every second.
    package func maintain(
        _ policies: EventPolicies,
        _ store: FlagStore,
        now: Timestamp
    ) throws {
        let isExpiring = now >= self.upkeep.expiry
        if isExpiring {
            (self.upkeep.expiry, self.upkeep.hasTraces) = (now.advanced(by: 60_000), true)
        }
        try self.transaction {
            try self.settleOrphans(store, now: now)
            for stream in policies.streams.values where self.accounts[stream.id] == nil {
                self.open(stream, day: 0)
            }
            for (id, account) in self.accounts {
                if policies.hasEnded(id, account) {
                    if account.bytes > 0 { self.upkeep.hasTraces = true }
                    if try self.deleteOldest(Self.chunk, "stream = \(id)") == 0, !self.hasEngine {
                        try self.forget(id)
                    }
                } else if isExpiring, let oldest = policies.streams[id]?.oldest(at: now),
                    try self.deleteOldest(
                        Self.chunk,
                        "stream = \(id) AND time_ms < \(oldest.milliseconds)"
                    )
                        == Self.chunk
                {
                    self.upkeep.expiry = now
                }
            }
            if isExpiring { try self.pruneInherited(policies, now: now) }
            let (sequence, time) = self.upkeep.delivered
            if now.milliseconds(since: time) >= EventLimits.tailMilliseconds,
                try self.deleteDelivered(through: sequence) < Self.chunk
            {
                self.upkeep.delivered = (self.delivered, now)
            }
            // A restart can have lowered a quota.
            try self.evict()
        }
        try self.erase(policies)
        // A reader can prevent it; the next call then tries again.
        if self.upkeep.hasTraces {
            self.upkeep.hasTraces = try self.database.number("PRAGMA wal_checkpoint(TRUNCATE)") != 0
        }
    }

    /// Closes the account of a stream, and remembers that an engine must not have it either.
    func forget(_ stream: UInt64) throws {
        self.update(stream, to: nil)
        try self.note("ended \(stream)", 1)
    }

    /// Whether this node has seen the end of a stream.
    package func hasEnded(_ stream: UInt64) throws -> Bool { try self.note("ended \(stream)") != 0 }

    /// Deletes the events that were erased since the last call.
    func erase(_ policies: EventPolicies) throws {
        for stream in policies.erasures.keys { try self.erase(in: stream, policies) }
    }

    /// The same for one stream.
    package func erase(in stream: UInt64, _ policies: EventPolicies) throws {
        while let done = self.accounts[stream]?.erased,
            let (events, revision) = policies.erasures(of: stream, after: done)
        {
            try self.transaction {
                let rows = "stream = \(stream) AND \(events.condition(in: .sqlite))"
                try self.delete(rows)
                try self.database.execute(sql: "DELETE FROM inherited WHERE \(rows)")
                self.accounts[stream]?.erased = revision
                self.changed.insert(stream)
            }
            self.upkeep.hasTraces = true
        }
    }

    var mayExceedQuota: Bool { self.bytes > min(self.quotas.bytes, self.quotas.organizationBytes) }

    /// Deletes the oldest events of the largest organization's largest environment until all fit.
    func evict() throws {
        while self.mayExceedQuota {
            let organizations = Dictionary(
                grouping: self.accounts,
                by: \.value.environment.organization
            ).values
                .map { (accounts: $0, bytes: $0.reduce(0) { $0 + $1.value.bytes }) }
            guard let largest = organizations.max(by: { $0.bytes < $1.bytes }),
                let stream = largest.accounts.max(by: { $0.value.bytes < $1.value.bytes })?.key
            else { return }
            let excess = max(
                self.bytes - self.quotas.bytes,
                largest.bytes - self.quotas.organizationBytes
            )
            guard excess > 0 else { return }
            // Tails can do without delivered rows.
            if try self.deleteDelivered(through: self.delivered) > 0 { continue }
            let rows = "stream = \(stream) AND \(self.ownRows)"
            let count = try self.oldest(rows, holding: excess)
            guard try self.deleteOldest(count, rows, loss: .quota) > 0 else { return }
        }
    }

    private func oldest(_ rows: String, holding bytes: Int64) throws -> Int {
        let sizes = try self.database.prepare(
            sql: "SELECT size FROM feature_usage WHERE \(rows) ORDER BY time_ms LIMIT \(Self.chunk)"
        )
        var (count, sum) = (0, Int64(0))
        while sum < bytes, try sizes.step() { (count, sum) = (count + 1, sum + sizes.integer(0)) }
        return count
    }

    /// Deletes rows that the engine has; the last ones stay, to show whether it is still the same.
    private func deleteDelivered(through sequence: Int64) throws -> Int {
        guard self.hasEngine else { return 0 }
        let unneeded = try self.database.number(
            "SELECT seq FROM \(self.deliveredRows(through: .max)) ORDER BY seq DESC LIMIT 1 OFFSET \(self.quotas.sparedRows)"
        )
        return try self.delete(
            "seq IN (SELECT seq FROM \(self.deliveredRows(through: min(sequence, unneeded))) ORDER BY seq LIMIT \(Self.chunk))"
        )
    }

    private func deleteOldest(_ count: Int, _ rows: String, loss: EventLoss? = nil) throws -> Int {
        try self.delete(
            "seq IN (SELECT seq FROM feature_usage WHERE \(rows) ORDER BY time_ms LIMIT \(count))",
            loss: loss
        )
    }

    /// A report without a mark was not committed, once a later entry is applied.
    private func settleOrphans(_ store: FlagStore, now: Timestamp) throws {
        for (ticket, since) in self.orphans {
            let row = try self.database.prepare(
                sql:
                    "SELECT organization, marks, mark FROM pending WHERE ticket = \(Int64(bitPattern: ticket))"
            )
            var value: UInt64?
            while try row.step() {
                let table =
                    EventMarks.Table(rawValue: .init(clamping: row.integer(1))) ?? .serverBatches
                value = store.marks(of: row.text(0), in: table).value(
                    of: UInt64(bitPattern: row.integer(2)),
                    now: store.time
                )
            }
            if value != nil || store.time > since {
                try self.settle(ticket, isKept: value == ticket)
            }
        }
    }
}
