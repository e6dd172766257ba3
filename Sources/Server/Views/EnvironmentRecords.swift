package import BanderaWire
internal import FlagStore
package import Flags
package import Ledger
internal import Service

/// The usage and the history of one environment, for a caller who may read both.
package struct EnvironmentRecords {
    /// Identifies a read, so that a slow one can be reused.
    private struct Key<Question: Equatable & Sendable>: Equatable, Sendable {
        /// Has its revision, so a new environment with an old name is different.
        let environment: Environment?
        let question: Question
    }

    let ledger: Ledger
    private let store: FlagStore
    private let environment: EnvironmentID

    package init(
        _ ledger: Ledger,
        of environment: EnvironmentID,
        for view: CallerView
    ) throws(Status) {
        guard view.caller.authority.permits(.readHistory, in: environment),
            let store = view.store(.readUsage, in: environment)
        else { throw Status(code: .permissionDenied) }
        self.ledger = ledger
        self.store = store
        self.environment = environment
    }

    /// Returns the recent result of the same slow read in this environment, or calls `read`.
    package func reusing<Found: Sendable>(
        _ question: some Equatable & Sendable,
        _ read: () throws(LedgerError) -> Found
    ) throws(Status) -> Found {
        let key = Key(environment: self.store.environment(self.environment), question: question)
        return try Status.reading { () throws(LedgerError) in
            try self.ledger.slowReads.result(for: key, read)
        }
    }

    /// Calls `take` with each row of usage, and returns whether rows are missing.
    package func visitUsage(
        _ selection: UsageSelection,
        rowsMax: Int,
        _ take: (UsageRow) -> Void
    ) throws(LedgerError) -> Bool {
        try self.ledger.visitUsage(self.limited(selection), rowsMax: rowsMax, take)
    }

    /// The evaluations of some flags in each period.
    package func evaluations(
        of flags: [FlagKey],
        _ selection: UsageSelection
    ) throws(LedgerError) -> [FlagKey: [Timestamp: UInt64]] {
        try self.ledger.evaluations(of: flags, self.limited(selection))
    }

    /// When flags went live, went off or were rolled back, up to the revision of the view.
    package func activations(since: Timestamp, rowsMax: Int) throws(LedgerError) -> Activations {
        try self.ledger.activations(
            in: self.environment,
            since: since,
            upTo: self.store,
            rowsMax: rowsMax
        )
    }

    private func limited(_ selection: UsageSelection) -> UsageSelection {
        var selection = selection
        selection.environment = self.environment
        return selection
    }
}
