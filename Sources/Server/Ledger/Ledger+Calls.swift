internal import BanderaUsage
package import Flags
internal import SQLite

/// Which counted calls are wanted.
package struct CallSelection: Hashable, Sendable {
    /// Whose objects they were about; empty for calls that were about no organization.
    package var organization: String
    /// Counts whose last call was not earlier.
    package var since: Timestamp
    /// Hours that began before.
    package var until: Timestamp
    /// The only actor, see `Principal.matches`; empty means all.
    package var actor = ""
    /// Counts after this one.
    package var after: CallPlace?
    /// Whether actors of other organizations are named.
    package var namesOthers = true

    /// Selects all calls of a time.
    package init(organization: String, since: Timestamp, until: Timestamp) {
        self.organization = organization
        self.since = since
        self.until = until
    }
}

/// How often somebody called a method in an hour.
package struct CallRow: Hashable, Sendable {
    package let place: CallPlace
    package fileprivate(set) var count: UInt64
    /// When the last of the calls was recorded.
    package fileprivate(set) var last: Timestamp
}

/// Counted calls, sorted by place.
package struct CallPage: Hashable, Sendable {
    /// The revision that the counts are of.
    package let revision: Revision
    package let rows: [CallRow]
    /// Whether there are more after the last row.
    package let hasMore: Bool
}

extension Ledger {
    /// Calls that were counted by the hour: refused ones and people's reads, at most `historyRowsMax` rows.
    ///
    /// May be called from any thread.
    package func calls(_ selection: CallSelection) throws(LedgerError) -> CallPage {
        let most = self.limits.historyRowsMax
        return try self.read { database in
            let revision = try Self.applied(database)
            let tables = try CallTable.all(in: database)
            var bounded = selection
            bounded.since = max(selection.since, try selection.beginning(database))
            var rows: [CallRow] = []
            // One search for each hour, and retention leaves some two thousand.
            for start in bounded.hours(at: try Self.time(database)) {
                for table in tables { rows += try bounded.rows(of: table, start, database) }
                guard rows.count <= most else {
                    return CallPage(revision: revision, rows: Array(rows[..<most]), hasMore: true)
                }
            }
            return CallPage(revision: revision, rows: rows, hasMore: false)
        }
    }
}

extension CallSelection {
    /// What stands for an actor whom the reader may not know.
    private static let otherOrganization = "(another organization)"

    /// When the organization was created: counts of a removed one with the same id are not its own.
    fileprivate func beginning(_ database: Database) throws -> Timestamp {
        let earliest = Timestamp(milliseconds: .min)
        guard !self.organization.isEmpty else { return earliest }
        let statement = try database.cachedStatement(
            sql: "SELECT time_ms FROM release_history WHERE organization = ? ORDER BY id LIMIT 1"
        )
        let time =
            try HistoryCut(of: self.organization, database)?.firstTime.milliseconds
            ?? statement.value(Int64.self, arguments: [self.organization])
        // A time ahead of the clock was wrong, and has been corrected.
        guard let time, time <= (try Ledger.time(database)).milliseconds else { return earliest }
        return Timestamp(milliseconds: time)
    }

    /// The beginnings of the hours that are asked for and kept.
    fileprivate func hours(at clock: Timestamp) -> StrideTo<Int64> {
        let resolution = CallPeriods.resolution
        let kept = CallPeriods.oldestKept(at: clock)
        let first = max(resolution.start(of: self.since), kept, self.after?.start ?? kept)
        let end = min(self.until, clock.advanced(by: 1))
        return stride(
            from: resolution.start(of: first).milliseconds,
            to: end.milliseconds,
            by: Int(resolution.milliseconds)
        )
    }

    /// The rows of an hour, sorted.
    fileprivate func rows(
        of table: CallTable,
        _ start: Int64,
        _ database: Database
    ) throws -> [CallRow] {
        let statement = try database.cachedStatement(
            sql: """
                SELECT actor, method, count, last_ms FROM \(table.rawValue)
                WHERE start_ms = ? AND organization IN (?, ?) AND last_ms >= ?
                """
        )
        // What there was no room to count apart is the platform's.
        let second = self.organization.isEmpty ? UsageRow.others : self.organization
        let found = statement.cursor(
            arguments: [start, self.organization, second, self.since.milliseconds]
        )
        var rows: [CallPlace: CallRow] = [:]
        while let row = try found.next() {
            let actor = self.named(try row.text("actor"))
            guard self.actor.isEmpty || Principal(actor).matches(self.actor) else { continue }
            let place = CallPlace(
                start: Timestamp(milliseconds: start),
                isDenied: table == .denied,
                method: try row.text("method"),
                actor: actor
            )
            if let after = self.after, place <= after { continue }
            let last = Timestamp(milliseconds: try row.integer("last_ms"))
            var sum = rows[place] ?? CallRow(place: place, count: 0, last: last)
            let (count, isOver) = sum.count.addingReportingOverflow(
                UInt64(clamping: try row.integer("count"))
            )
            sum.count = isOver ? .max : count
            sum.last = max(sum.last, last)
            rows[place] = sum
        }
        return rows.values.sorted { $0.place < $1.place }
    }

    /// An actor as the reader may know it: members, tokens and SDKs of other organizations have no name.
    private func named(_ actor: String) -> String {
        let organization = ActorID(Principal(actor).actor).organization
        guard !self.namesOthers, !organization.isEmpty, organization != self.organization
        else { return actor }
        return Self.otherOrganization
    }
}
