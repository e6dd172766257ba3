internal import FlagStore
package import Flags
internal import SQLite

extension Ledger {
    /// The last rollback of a flag after `revision`; `nil` if there was none.
    ///
    /// Reads only the flag's own rows. May be called from any thread.
    package func rollback(
        of flag: Flag,
        in environment: EnvironmentID,
        after revision: Revision
    ) throws(LedgerError) -> (revision: Revision, actor: String)? {
        guard flag.revision > revision else { return nil }
        return try self.read { database in
            var next = flag.revision
            while next > revision,
                let row = try Self.historyRow(database, environment, flag.key, next)
            {
                let action = HistoryAction(rawValue: try row.text("action"))
                if action == .create { break }
                // Leaving the archive is recorded as a rollback too.
                if try action == .emergencyRollback || action == .rollback && !row.changesArchived {
                    return (next, Principal(try row.text("actor")).actor)
                }
                next = try row.revision("previous_revision")
            }
            return nil
        }
    }
}

extension Row {
    fileprivate var changesArchived: Bool {
        get throws {
            guard case .object(let members) = try JSONReader.value(try self.text("new_value"))
            else { return false }
            return members.contains { $0.name == Flag.Field.archived.rawValue }
        }
    }
}
