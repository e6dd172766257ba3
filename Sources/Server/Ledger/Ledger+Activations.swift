package import FlagStore
package import Flags
internal import SQLite

/// When the flags of an environment went live, went off or were rolled back.
package struct Activations: Sendable {
    /// One row of the history.
    package struct Event: Hashable, Sendable {
        package let revision: Revision
        package let flag: FlagKey
        package let time: Timestamp
        /// The change in the number of flags that are active and enabled: 1, 0 or -1.
        package let change: Int
        /// The reason of a rollback; `nil` for other changes.
        package let rollbackReason: String?
    }

    /// The number of live flags after all events.
    package let liveCount: Int
    /// Newest first.
    package var events: [Event] = []
    /// Whether the oldest events are missing, because of the limit of rows or of pruning.
    package var isCut = false
}

extension Ledger {
    /// Finds the activations since a moment by undoing the history, from the state of `store` back.
    ///
    /// Reads at most `rowsMax` rows of the organization's history.
    package func activations(
        in environment: EnvironmentID,
        since: Timestamp,
        upTo store: FlagStore,
        rowsMax: Int
    ) throws(LedgerError) -> Activations {
        try self.read { database in
            let sql = """
                SELECT time_ms, kind = 'flag' AND environment = ? AS wanted, revision, subject,
                    action, reason, old_value, new_value
                FROM release_history WHERE organization = ? AND id <= (? << 3 | 7) ORDER BY id DESC
                """
            let rows = try database.cachedStatement(sql: sql).cursor(
                arguments: [
                    environment.environment, environment.organization,
                    Int64(clamping: store.applied.rawValue),
                ]
            )
            var found = Activations(liveCount: store.view(of: environment)?.servingCount ?? 0)
            var states: [FlagKey: Switches] = [:]
            for _ in 0..<rowsMax {
                guard let row = try rows.next() else {
                    let cut = try HistoryCut(of: environment.organization, database)
                    found.isCut = cut.map { $0.time >= since } ?? false
                    return found
                }
                let time = try row.timestamp("time_ms")
                guard time >= since else { return found }
                guard try row.integer("wanted") == 1 else { continue }
                let key = FlagKey(try row.text("subject"))
                let after = states[key] ?? Switches(store.flag(environment, key)?.flag)
                let before = try after.undoing(try row.oldValue)
                states[key] = before
                let action = HistoryAction(rawValue: try row.text("action"))
                let isRollback = action == .rollback || action == .emergencyRollback
                guard isRollback || before.count != after.count else { continue }
                found.events.append(
                    Activations.Event(
                        revision: Revision(UInt64(clamping: try row.integer("revision"))),
                        flag: key,
                        time: time,
                        change: after.count - before.count,
                        rollbackReason: isRollback ? try row.text("reason") : nil
                    )
                )
            }
            found.isCut = true
            return found
        }
    }
}

/// The fields that decide whether a flag is live.
private struct Switches {
    private var isEnabled: Bool
    private var isActive: Bool
    private var isArchived: Bool

    init(_ flag: Flag?) {
        self.isEnabled = flag?.enabled == true
        self.isActive = flag?.status == .active
        self.isArchived = flag?.isArchived == true
    }

    var count: Int { self.isEnabled && self.isActive && !self.isArchived ? 1 : 0 }

    /// The state before a change with these old values.
    ///
    /// A new flag has none.
    func undoing(_ json: String) throws -> Switches {
        guard !json.isEmpty, case .object(let fields) = try JSONReader.value(json) else {
            return Switches(nil)
        }
        var before = self
        for field in fields {
            switch field.name {
            case "enabled": before.isEnabled = field.value == .bool(true)
            case "status": before.isActive = field.value == .string(FlagStatus.active.rawValue)
            case "archived": before.isArchived = field.value == .bool(true)
            default: break
            }
        }
        return before
    }
}
