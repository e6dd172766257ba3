package import Flags

extension UsageResolution {
    /// When the period that `time` falls into began; periods begin at whole minutes, hours and days
    /// of UTC.
    package func start(of time: Timestamp) -> Timestamp {
        let length = self.milliseconds
        let rest = time.milliseconds % length
        let (start, isOver) = time.milliseconds.subtractingReportingOverflow(
            rest < 0 ? rest + length : rest
        )
        return isOver ? time : Timestamp(milliseconds: start)
    }

    /// The start of the period that is `count` periods before that of `time`.
    package func start(_ count: UInt32, before time: Timestamp) -> Timestamp {
        let (earlier, isOver) = time.milliseconds.subtractingReportingOverflow(
            Int64(count) * self.milliseconds
        )
        return self.start(of: isOver ? time : Timestamp(milliseconds: earlier))
    }

    /// The number of past periods whose totals are kept: two days of minutes, 90 days of hours, and
    /// five years of days.
    package var periodsKept: UInt32 {
        switch self {
        case .minute: 2 * 1_440
        case .hour: 90 * 24
        case .day: 1_827
        }
    }

    /// The first period whose totals are still kept at `now`.
    package func oldestKept(at now: Timestamp) -> Timestamp {
        self.start(self.periodsKept, before: now)
    }
}
