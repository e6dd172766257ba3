internal import Flags
internal import SQLite

/// A version of the schema of a ledger file, and the step to it from the version before.
///
/// The schema follows the format level of the cluster, which a log entry raises when every member's
/// program supports it. So nodes of different releases can exchange copies of their ledgers, and all
/// ledgers at one revision have the same schema.
struct LedgerVersion: Sendable {
    /// What `ledger_state.schema_version` says.
    let number: Int
    /// The format level of the cluster from which on ledgers have this version; 0 before there were
    /// levels.
    let format: UInt32
    /// The statements that make the tables.
    ///
    /// Files are compared with them word for word: another spelling is another version.
    let tables: String
    /// Changes a file of the version before, within the caller's transaction.
    let migrate: @Sendable (Database) throws -> Void

    /// Every version, oldest first.
    ///
    /// To change the schema, add a version with a new format level. Released versions never change.
    /// A digest reads new tables and columns only in files that have them (`Ledger.digest`).
    static let all = [
        LedgerVersion(number: 1, format: 0, tables: LedgerVersion1.tables, migrate: { _ in }),
        LedgerVersion(
            number: 2,
            format: FormatLevel.first,
            tables: LedgerTables.version2,
            migrate: LedgerVersion1.migrate
        ),
        LedgerVersion(
            number: 3,
            format: FormatLevel.epochs,
            tables: LedgerTables.version3,
            migrate: LedgerVersion2.migrate
        ),
        LedgerVersion(
            number: 4,
            format: FormatLevel.events,
            tables: LedgerTables.version3 + LedgerVersion4.addedTables,
            migrate: { try $0.execute(sql: LedgerVersion4.addedTables) }
        ),
        // The same tables. Earlier releases would take the new members of documents for damage.
        LedgerVersion(
            number: 5,
            format: FormatLevel.fourth,
            tables: LedgerTables.version3 + LedgerVersion4.addedTables,
            migrate: { _ in }
        ),
    ]

    /// The version of ledgers in a cluster of the format level.
    static func at(format: UInt32) -> LedgerVersion {
        Self.all.last { $0.format <= format } ?? Self.all[0]
    }
}
