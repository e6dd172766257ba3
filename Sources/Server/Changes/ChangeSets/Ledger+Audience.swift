internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

extension Ledger {
    /// The last change of a flag's plans, roles, companies or regions; `nil` if its recent history has none.
    func lastAudienceChange(of flag: Flag, in place: EnvironmentID) throws(Status) -> ObjectRow? {
        let names = [Flag.Field.plans, .roles, .companies, .regions].map(\.rawValue)
        var found: ObjectRow?
        try Status.reading { () throws(LedgerError) in
            try self.visitRows(
                of: [
                    (ChangedObject(.flag, flag.key.rawValue, in: place.environment), flag.revision)
                ],
                in: place.organization,
                limit: ChangeLimits.objectHistoryRowsMax
            ) { _, row in
                if names.contains(where: { row.before[$0] != row.after[$0] }) { found = row }
                return found == nil
            }
        }
        return found
    }
}

extension ObjectRow {
    /// Whether it is the start, a step or the end of a release.
    var isByRelease: Bool {
        let release = Flag.Field.release.rawValue
        return self.before[release] != self.after[release] || self.action == .rolloutUpdate
    }
}
