internal import BanderaUsage
internal import Flags
internal import Markup
internal import Views

/// The evaluations of the last 24 hours, for each flag on one page of a list.
struct FlagSparklines: PanelView {
    let context: PanelContext
    private let starts: [Timestamp]
    private let evaluations: [FlagKey: [Timestamp: UInt64]]?

    /// The list stays usable when the usage cannot be read: its cells are dashes then.
    init(_ context: PanelContext, keys: [FlagKey]) async {
        let window = UsageSpan.day.window(at: context.now)
        let used = keys.filter { context.store.totals(context.environment, $0) != nil }
        self.context = context
        self.starts = window.starts
        self.evaluations =
            used.isEmpty
            ? [:] : try? await UsageReader(context: context).evaluations(of: used, in: window)
    }

    /// The sparkline and the sum of one flag.
    func cell(_ key: FlagKey) -> HTML {
        guard let evaluations else { return "–" }
        let counts =
            evaluations[key].map { hours in self.starts.map { Double(hours[$0] ?? 0) } } ?? []
        let sum = self.text(counts.reduce(0, +), as: .evaluations)
        return "\(Sparkline(counts: counts).small)<span class=\"num\">\(sum)</span>"
    }
}
