internal import FlagStore
package import Flags
internal import SQLite

/// What an environment held at an earlier revision.
package struct PastEnvironment: Hashable, Sendable {
    /// The revision that it is of.
    package let revision: Revision
    /// Sorted by key; archived ones too.
    package let flags: [Flag]
    /// Sorted by key.
    package let segments: [Segment]
}

/// Reads of earlier revisions. They throw `pruned` if the answer needs pruned rows, and `lost` for a
/// revision that a recovery or restore skipped.
extension Ledger {
    /// The flag as it was at `revision`; `nil` when it was not there yet.
    ///
    /// Undoes its changes since, one by one. Throws `outOfOrder` when the ledger is not there yet, and
    /// `tooFarBack` when there are more than `limit` of them. May be called from any thread.
    package func flag(
        _ environment: EnvironmentID,
        _ key: FlagKey,
        asOf revision: Revision,
        limit: Int = .max
    ) throws(LedgerError) -> Flag? {
        let path = self.path
        return try self.read { database in
            try Self.expect(revision, in: database, path: path)
            if let flag = try Self.flag(database, environment, key) {
                guard flag.revision > revision else { return flag }
                let past = PastFlag(flag)
                let found = try self.flag(
                    past,
                    environment,
                    key,
                    asOf: revision,
                    limit,
                    in: database
                )
                if let found { return found }
            }
            // It may have been another flag of this key, which was deleted since.
            let row = try database.row(
                sql: """
                    SELECT * FROM release_history
                    WHERE organization = ? AND id >= ? AND environment = ? AND kind = 'flag'
                        AND subject = ? AND action = 'remove'
                    ORDER BY id LIMIT 1
                    """,
                arguments: [
                    environment.organization, Self.historyEnd(revision), environment.environment,
                    key.rawValue,
                ]
            )
            let found = try row.flatMap {
                try self.flag(
                    PastFlag(deletedBy: $0),
                    environment,
                    key,
                    asOf: revision,
                    limit,
                    in: database
                )
            }
            if found == nil {
                try HistoryCut.check(revision, of: environment.organization, database)
            }
            return found
        }
    }

    /// Takes a flag back to what it was at `revision`; `nil` when it was not there yet.
    private func flag(
        _ flag: PastFlag,
        _ environment: EnvironmentID,
        _ key: FlagKey,
        asOf revision: Revision,
        _ limit: Int,
        in database: Database
    ) throws -> Flag? {
        var past = flag
        var count = 0
        while past.revision > revision {
            count += 1
            guard count <= limit else {
                throw LedgerError(.tooFarBack, .tooFarBack(self.path, limit, revision))
            }
            let row = try Self.historyRow(database, environment, key, past.revision)
            guard let row else {
                try HistoryCut.check(revision, of: environment.organization, database)
                throw Self.gap(past.revision)
            }
            guard try past.undo(row) else { return nil }
        }
        return try Self.flag(past, environment, key, in: database)
    }

    /// The segment as it was at `revision`; `nil` when there was none.
    ///
    /// Throws `outOfOrder` when the ledger is not there yet. May be called from any thread.
    package func segment(
        _ environment: EnvironmentID,
        _ key: String,
        asOf revision: Revision
    ) throws(LedgerError) -> Segment? {
        try self.contents(of: environment, asOf: revision).segments.first { $0.key == key }
    }

    /// When the last change up to `revision` was made; `nil` when nothing was changed by then.
    ///
    /// May be called from any thread.
    package func time(of revision: Revision) throws(LedgerError) -> Timestamp? {
        try self.read { database in
            let last = try HistoryCut.lastRow(where: "id < ?", Self.historyEnd(revision), database)
            guard try last?.revision == revision || HistoryCut.latest(database) <= revision else {
                throw LedgerError(.pruned, .revisionTimePruned(revision))
            }
            return last?.time
        }
    }

    /// The last revision that was made by `time`; zero when there was none.
    ///
    /// May be called from any thread.
    package func revision(at time: Timestamp) throws(LedgerError) -> Revision {
        try self.read { database in
            try HistoryCut.lastRow(where: "time_ms <= ?", time.milliseconds, database)?.revision
                ?? .zero
        }
    }

    /// The flags and segments of an environment as they were at `revision`.
    ///
    /// Undoes the organization's changes since, newest first. Throws `outOfOrder` when the ledger is
    /// not there yet, and `tooFarBack` when there are more than `historyUndoneMax` of them. May be
    /// called from any thread.
    package func contents(
        of environment: EnvironmentID,
        asOf revision: Revision
    ) throws(LedgerError) -> PastEnvironment {
        let (path, limits) = (self.path, self.limits)
        return try self.read { database in
            try Self.expect(revision, in: database, path: path)
            try HistoryCut.check(revision, of: environment.organization, database)
            var undoing = try EnvironmentUndoing(database, environment)
            let rows = try database.cursor(
                sql: """
                    SELECT * FROM release_history WHERE organization = ? AND id >= ?
                    ORDER BY id DESC
                    """,
                arguments: [environment.organization, Self.historyEnd(revision)]
            )
            var count = 0
            while let row = try rows.next() {
                count += 1
                guard count <= limits.historyUndoneMax else {
                    throw LedgerError(
                        .tooFarBack,
                        .tooFarBack(path, limits.historyUndoneMax, revision)
                    )
                }
                if try row.text("environment") == environment.environment { try undoing.undo(row) }
            }
            return PastEnvironment(
                revision: revision,
                flags: try undoing.flags(in: database),
                segments: undoing.segments.values.sorted { $0.key < $1.key }
            )
        }
    }

    /// Says when and by whom `past` was made what it is.
    fileprivate static func flag(
        _ past: PastFlag,
        _ environment: EnvironmentID,
        _ key: FlagKey,
        in database: Database
    ) throws -> Flag {
        let row = try Self.historyRow(database, environment, key, past.revision)
        return try past.flag(row ?? Self.prunedRow(database, environment, key, past.revision))
    }

    static func gap(_ revision: Revision) -> DatabaseError {
        DatabaseError.corrupt(
            "the history has no row of revision \(revision)"
        )
    }

    private static func expect(
        _ revision: Revision,
        in database: Database,
        path: String
    ) throws {
        let applied = try Self.applied(database)
        guard revision <= applied else { throw Self.notThereYet(revision, applied, path: path) }
        guard try LedgerSchema.has(FormatLevel.epochs, database) else { return }
        let sql = """
            SELECT json_extract(value, '$.kept') AS kept
            FROM cluster_state, json_each(document, '$.recoveries')
            WHERE kept < ?1 AND ?1 < json_extract(value, '$.resumed')
            """
        guard let kept = try database.value(Int64.self, sql: sql, arguments: [revision.stored])
        else {
            return
        }
        throw LedgerError(.lost, .revisionLost(revision, kept))
    }
}

/// An environment that is being taken back, row by row.
private struct EnvironmentUndoing {
    private let environment: EnvironmentID
    private var current: [String: Flag] = [:]
    /// The flags that changed meanwhile.
    private var past: [String: PastFlag] = [:]
    private(set) var segments: [String: Segment] = [:]

    init(_ database: Database, _ environment: EnvironmentID) throws {
        self.environment = environment
        for flag in try Ledger.flags(database, in: environment) {
            self.current[flag.key.rawValue] = flag
        }
        for placed in try database.objects(FlagStoreContents.EnvironmentSegment.self)
        where placed.environment == environment {
            self.segments[placed.segment.key] = placed.segment
        }
    }

    /// Undoes the change that `row` tells of, the last one that has not been.
    mutating func undo(_ row: Row) throws {
        let subject = try row.text("subject")
        let isRemoval = try row.text("action") == HistoryAction.remove.rawValue
        switch try row.text("kind") {
        case HistoryHeads.flagKind where isRemoval:
            self.past[subject] = try PastFlag(deletedBy: row)
        case ObjectHistoryRow.Kind.environment.rawValue where isRemoval:
            throw LedgerError(
                .tooFarBack,
                .environmentRemovedAt(self.environment, try row.revision("revision"))
            )
        case HistoryHeads.flagKind:
            var flag = self.past.removeValue(forKey: subject)
            if flag == nil { flag = self.current.removeValue(forKey: subject).map(PastFlag.init) }
            guard var flag, flag.revision == (try row.revision("revision")) else {
                throw Ledger.gap(try row.revision("revision"))
            }
            if try flag.undo(row) { self.past[subject] = flag }
        case ObjectHistoryRow.Kind.segment.rawValue:
            let old = try SegmentRow(row).whole(given: self.segments[subject]?.document ?? .null)
                .before
            self.segments[subject] = old == .null ? nil : try Segment(document: old)
        default:
            break
        }
    }

    /// All flags, sorted by key.
    func flags(in database: Database) throws -> [Flag] {
        var flags = Array(self.current.values)
        for (key, past) in self.past {
            flags.append(try Ledger.flag(past, self.environment, FlagKey(key), in: database))
        }
        return flags.sorted { $0.key.rawValue < $1.key.rawValue }
    }
}

extension SegmentRow {
    fileprivate init(_ row: Row) throws {
        let read = { (text: String) in text.isEmpty ? Value.null : try JSONReader.value(text) }
        self.init(before: try read(row.oldValue), after: try read(row.text("new_value")))
    }
}
