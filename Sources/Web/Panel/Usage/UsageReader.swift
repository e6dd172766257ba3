internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

/// Reads the usage and the history of a request's environment from the record store.
struct UsageReader: PanelView {
    /// Identifies a read, so that a slow one can be reused.
    private struct Key<Question: Equatable & Sendable>: Equatable, Sendable {
        /// Has its revision, so a new environment with an old name is different.
        let environment: Environment?
        let question: Question
    }

    /// The parameters of a summary.
    struct Question: Equatable, Sendable {
        var window: UsageWindow
        var flag: FlagKey?
        var variation: String?
        var grouping = UsageGrouping.flag
        var groupsMax = PanelLimits.usageGroupsMax
    }

    let context: PanelContext

    func summary(_ question: Question) async throws(Status) -> UsageSummary {
        let (store, environment) = (self.store, self.environment)
        return try await self.read(.readUsage, question) { ledger throws(LedgerError) in
            var selection = question.window.selection(in: environment, flag: question.flag)
            selection.dimension = question.grouping.dimension
            let view = store.view(of: environment)
            var summary = UsageSummary(question.window)
            let isCut = try ledger.visitUsage(selection, rowsMax: PanelLimits.usageRowsMax) { row in
                guard question.variation == nil || question.variation == row.variation else {
                    return
                }
                let figures = UsageFigures(
                    row,
                    offVariation: view?.compiledFlag(row.flag)?.flag.offVariation
                )
                summary.add(figures, at: row.start, to: question.grouping.name(in: row))
            }
            summary.isCut = isCut
            summary.rank(keeping: question.groupsMax)
            return summary
        }
    }

    /// The summary of `span`, or of a shorter one if all of its usage is recent.
    func summary(
        of span: UsageSpan,
        or shorter: [UsageSpan],
        flag: FlagKey? = nil,
        by grouping: UsageGrouping = .flag
    ) async throws(Status) -> (span: UsageSpan, usage: UsageSummary) {
        let usage = try await self.summary(
            Question(window: span.window(at: self.context.now), flag: flag, grouping: grouping)
        )
        guard usage.isRecent, let next = shorter.first else { return (span, usage) }
        let closer = try await self.summary(
            of: next,
            or: Array(shorter.dropFirst()),
            flag: flag,
            by: grouping
        )
        return closer.usage.isEmpty ? (span, usage) : closer
    }

    /// The evaluations of some flags in each period of a window.
    func evaluations(
        of keys: [FlagKey],
        in window: UsageWindow
    ) async throws(Status) -> [FlagKey: [Timestamp: UInt64]] {
        let selection = window.selection(in: self.environment)
        return try await self.read(.readUsage, [window: keys]) { ledger throws(LedgerError) in
            try ledger.evaluations(of: keys, selection)
        }
    }

    func activations(since: Timestamp) async throws(Status) -> Activations {
        let (store, environment) = (self.store, self.environment)
        return try await self.read(.readHistory, since) { ledger throws(LedgerError) in
            try ledger.activations(
                in: environment,
                since: since,
                upTo: store,
                rowsMax: PanelLimits.historyRowsMax
            )
        }
    }

    private func read<Found: Sendable>(
        _ right: AccessAction,
        _ question: some Equatable & Sendable,
        _ read: @escaping @Sendable (Ledger) throws(LedgerError) -> Found
    ) async throws(Status) -> Found {
        guard self.context.may(right) else { throw Status(code: .permissionDenied) }
        let key = Key(environment: self.store.environment(self.environment), question: question)
        return try await self.context.backend.records(of: self.environment.organization) {
            ledger throws(LedgerError) in
            try ledger.slowReads.result(for: key) { () throws(LedgerError) in try read(ledger) }
        }
    }
}
