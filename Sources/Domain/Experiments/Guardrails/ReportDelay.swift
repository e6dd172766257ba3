internal import FlagStore

/// Tells which discrepancies in the data of a phase can be due to late reports.
///
/// Reports take up to `FlagStore.transitMilliseconds`, and half of that on average. Their effect therefore
/// fades as a phase ages, whereas that of hangs or wrong keys stays.
struct ReportDelay {
    /// The largest share of the phase's events that is under way, or that began in the previous phase.
    let share: Double

    init(ageMilliseconds: Int64) {
        let mean = Double(FlagStore.transitMilliseconds) / 2
        self.share = mean / max(mean, Double(ageMilliseconds))
    }

    /// Whether late reports can be the reason that only `found` of `expected` events are counted.
    ///
    /// - Parameter baseline: the delay of the phase in which `expected` was counted; `nil` if it lacks nothing.
    func explains(_ found: Double, of expected: Double, baseline: ReportDelay? = nil) -> Bool {
        found * (1 - (baseline?.share ?? 0)) >= expected * (1 - self.share)
    }
}
