internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Views

/// Reads the usage and the history of a request's environment from the record store.
struct UsageReader: PanelView {
    /// The parameters of a summary.
    struct Question: Equatable, Sendable {
        var window: UsageWindow
        var flag: FlagKey?
        var variation: String?
        var grouping = UsageGrouping.flag
        var groupsMax = PanelLimits.usageGroupsMax
    }

    /// The usage of a flag with the feature and without it.
    struct Sides: Sendable {
        var feature: UsageSummary
        var control: UsageSummary
    }

    let context: PanelContext

    func summary(_ question: Question) async throws(Status) -> UsageSummary {
        let (store, environment) = (self.store, self.environment)
        return try await self.context.records(question) { records throws(LedgerError) in
            var selection = question.window.selection(in: environment, flag: question.flag)
            selection.dimension = question.grouping.dimension
            let view = store.view(of: environment)
            var summary = UsageSummary(question.window)
            let isCut = try records.visitUsage(selection, rowsMax: PanelLimits.usageRowsMax) {
                row in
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

    /// The usage in a window; `control` is the variation without the feature.
    func sides(
        of flag: FlagKey,
        control: String,
        in window: UsageWindow
    ) async throws(Status) -> Sides {
        let selection = window.selection(in: self.environment, flag: flag)
        // The key of the cached answer must differ from that of a summary.
        let question = [control: Question(window: window, flag: flag)]
        return try await self.context.records(question) { records throws(LedgerError) in
            var sides = Sides(feature: UsageSummary(window), control: UsageSummary(window))
            let isCut = try records.visitUsage(selection, rowsMax: PanelLimits.usageRowsMax) {
                row in
                let figures = UsageFigures(row, offVariation: control)
                if row.variation == control {
                    sides.control.add(figures, at: row.start, to: row.variation)
                } else if !row.variation.isEmpty, row.variation != UsageRow.others {
                    sides.feature.add(figures, at: row.start, to: row.variation)
                }
            }
            (sides.feature.isCut, sides.control.isCut) = (isCut, isCut)
            return sides
        }
    }

    /// The evaluations of some flags in each period of a window.
    func evaluations(
        of keys: [FlagKey],
        in window: UsageWindow
    ) async throws(Status) -> [FlagKey: [Timestamp: UInt64]] {
        let selection = window.selection(in: self.environment)
        return try await self.context.records([window: keys]) { records throws(LedgerError) in
            try records.evaluations(of: keys, selection)
        }
    }

    func activations(since: Timestamp) async throws(Status) -> Activations {
        try await self.context.records(since) { records throws(LedgerError) in
            try records.activations(since: since, rowsMax: PanelLimits.historyRowsMax)
        }
    }
}
