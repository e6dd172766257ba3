internal import BanderaUsage
internal import Flags
internal import Ledger

/// The length of time that a chart covers.
///
/// The raw value is its name in addresses.
enum UsageSpan: String, CaseIterable, Sendable {
    case hour = "1h"
    case day = "24h"
    case week = "7d"
    case fortnight = "14d"
    case month = "30d"
    case year = "1y"

    /// The window that ends with the period of `now`.
    func window(at now: Timestamp) -> UsageWindow {
        switch self {
        case .hour: UsageWindow(30, stepsOf: 2, .minute, through: now)
        case .day: UsageWindow(24, stepsOf: 1, .hour, through: now)
        case .week: UsageWindow(28, stepsOf: 6, .hour, through: now)
        case .fortnight: UsageWindow(14, stepsOf: 1, .day, through: now)
        case .month: UsageWindow(30, stepsOf: 1, .day, through: now)
        case .year: UsageWindow(52, stepsOf: 7, .day, through: now)
        }
    }
}

/// Consecutive steps of equal length.
///
/// Each is one point of a chart.
struct UsageWindow: Hashable, Sendable {
    let count: Int
    let resolution: UsageResolution
    let stepMilliseconds: Int64
    private let first: Int64

    /// Creates `count` steps of `periods` periods each; the last period contains `moment`.
    init(
        _ count: Int,
        stepsOf periods: Int64,
        _ resolution: UsageResolution,
        through moment: Timestamp
    ) {
        self.count = count
        self.resolution = resolution
        self.stepMilliseconds = periods * resolution.milliseconds
        let end = resolution.start(of: moment).milliseconds + resolution.milliseconds
        self.first = end - Int64(count) * self.stepMilliseconds
    }

    /// Creates 5 to 24 steps that cover a period and end with it, in the finest resolution that is still kept.
    init(from start: Timestamp, through end: Timestamp, now: Timestamp) {
        let resolution =
            [UsageResolution.minute, .hour].first {
                $0.oldestKept(at: now) <= start
                    && end.milliseconds(since: start) < PanelLimits.usagePeriodsMax
                        * $0.milliseconds
            } ?? .day
        let length = resolution.start(of: end).milliseconds(since: resolution.start(of: start))
        let periods = max(5, length / resolution.milliseconds + 1)
        let size = (periods + 23) / 24
        self.init(Int((periods + size - 1) / size), stepsOf: size, resolution, through: end)
    }

    /// The beginning of each step.
    var starts: [Timestamp] { (0..<self.count).map(self.start) }

    func start(_ step: Int) -> Timestamp {
        Timestamp(milliseconds: self.first + Int64(step) * self.stepMilliseconds)
    }

    /// The step that contains a moment; `nil` outside the window.
    func step(of moment: Timestamp) -> Int? {
        guard moment >= self.start(0), moment < self.start(self.count) else { return nil }
        return Int((moment.milliseconds - self.first) / self.stepMilliseconds)
    }

    /// The place of a step on the time axis, in percent.
    func share(_ step: Int) -> Double { Double(step) * 100 / Double(max(1, self.count - 1)) }

    /// Selects the window's usage of one flag, or of all.
    func selection(in environment: EnvironmentID, flag: FlagKey? = nil) -> UsageSelection {
        UsageSelection(
            environment: environment,
            flag: flag?.rawValue ?? "",
            from: self.start(0),
            to: self.start(self.count),
            resolution: self.resolution
        )
    }
}
