internal import BanderaUsage
internal import FlagStore
internal import Flags
internal import SQLite

/// Checks the tables that hold most of the state, one row at a time.
///
/// A node checks each backup and snapshot while it serves. Loading them would nearly double its memory.
struct LargeTableCheck {
    private let applied: Revision
    /// The key of the previous row of each table.
    private var lastKeys: [String: [String]] = [:]
    private var fault: FlagStoreContents.Fault?

    /// The first fault of the rows that `outline` omits; throws if a row cannot be loaded.
    static func fault(
        in database: Database,
        of outline: FlagStoreContents
    ) throws -> FlagStoreContents.Fault? {
        let organizations = Set(outline.organizations.map(\.id))
        let environments = Set(outline.environments.map(\.id))
        var check = Self(applied: outline.applied)
        try database.forEach(Company.self) {
            check.row(
                of: Company.table,
                key: [$0.organization, $0.id],
                hasOwner: organizations.contains($0.organization),
                revision: $0.revision
            )
        }
        try Ledger.forEachFlag(database) {
            check.row(
                of: FlagStoreContents.EnvironmentFlag.table,
                key: FlagStoreContents.path($0.environment, $0.flag.key.rawValue),
                hasOwner: environments.contains($0.environment),
                revision: max($0.flag.revision, $0.flag.release ?? .zero)
            )
        }
        try database.forEach(FlagStoreContents.EnvironmentSegment.self) {
            check.row(
                of: FlagStoreContents.EnvironmentSegment.table,
                key: FlagStoreContents.path($0.environment, $0.segment.key),
                hasOwner: environments.contains($0.environment),
                revision: $0.segment.revision
            )
        }
        try database.forEach(UsageTotals.self) {
            check.row(
                of: UsageTotals.table,
                key: FlagStoreContents.path($0.environment, $0.flag.rawValue),
                hasOwner: environments.contains($0.environment),
                revision: .zero
            )
        }
        return check.fault
    }

    private init(applied: Revision) { self.applied = applied }

    private mutating func row(of table: String, key: [String], hasOwner: Bool, revision: Revision) {
        guard self.fault == nil else { return }
        let last = self.lastKeys.updateValue(key, forKey: table)
        if let last, !FlagStoreContents.precedes(last, key) {
            self.fault = .duplicate
        } else if !hasOwner {
            self.fault = .stranger
        } else if revision > self.applied {
            self.fault = .newer
        }
    }
}
