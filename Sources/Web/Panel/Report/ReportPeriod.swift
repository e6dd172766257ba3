internal import Flags
internal import Markup

/// A calendar month or quarter, in UTC like the days of usage.
struct ReportPeriod: Equatable {
    /// Months since January of the year 0.
    private let first: Int64
    private let months: Int64

    /// The last twelve months and the last four quarters, each newest first.
    static func recent(at now: Timestamp) -> [ReportPeriod] {
        let (year, month, _) = Timestamp.civil(
            days: max(0, now.milliseconds) / UsageResolution.day.milliseconds
        )
        let current = year * 12 + month - 1
        let months = sequence(first: Self(first: current, months: 1), next: \.previous)
        let quarters = sequence(first: Self(first: current / 3 * 3, months: 3), next: \.previous)
        return Array(months.prefix(12)) + quarters.prefix(4)
    }

    var previous: ReportPeriod { Self(first: self.first - self.months, months: self.months) }
    var range: Range<Timestamp> { Self.start(self.first)..<Self.start(self.first + self.months) }

    /// The name in addresses: `2026-12` or `2026-Q4`.
    var id: String {
        self.months == 1
            ? String(self.range.lowerBound.rfc3339.prefix(7))
            : "\(self.first / 12)-Q\(self.quarter)"
    }

    /// The whole period as one step.
    var window: UsageWindow {
        let days =
            self.range.upperBound.milliseconds(since: self.range.lowerBound)
            / UsageResolution.day.milliseconds
        return UsageWindow(1, stepsOf: days, .day, through: self.range.upperBound.advanced(by: -1))
    }

    /// The twelve weeks up to the last day of the period, or up to today.
    func weeks(at now: Timestamp) -> UsageWindow {
        UsageWindow(12, stepsOf: 7, .day, through: min(now, self.range.upperBound.advanced(by: -1)))
    }

    /// `December 2026` or `Q4 2026`.
    func name(in language: Language) -> String {
        let part =
            self.months == 1
            ? language.monthName(Int(self.first % 12) + 1)
            : language.either("Q", "T") + String(self.quarter)
        return part + language.either(" ", " de ") + String(self.first / 12)
    }

    private var quarter: Int64 { self.first % 12 / 3 + 1 }

    private static func start(_ month: Int64) -> Timestamp {
        let days = Timestamp.days(year: month / 12, month: month % 12 + 1, day: 1)
        return Timestamp(milliseconds: days * UsageResolution.day.milliseconds)
    }
}
