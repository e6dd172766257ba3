public import BanderaValues

/// What clocks show in a place: how far they are ahead of UTC, and when that changes.
public struct TimeZoneRules: Equatable, Sendable {
    /// The name in the IANA database, such as `America/Mexico_City`.
    public let name: String
    /// Seconds since 1970 at which the clocks change, and how far ahead they are from then on; in
    /// order.
    let changes: [Change]
    /// Seconds ahead of UTC before the first change.
    let first: Int64
    /// What holds after the last change.
    let rule: YearlyRule?

    /// A change of the clocks.
    struct Change: Equatable, Sendable {
        let time: Int64
        let offset: Int64
    }

    /// Where the operating system keeps a file for each zone.
    package static let systemFolder = "/usr/share/zoneinfo"

    /// Clocks that show UTC.
    public static let utc = TimeZoneRules(name: "UTC", changes: [], first: 0, rule: nil)

    /// How many seconds the clocks are ahead of UTC at a moment.
    public func offsetSeconds(at moment: Timestamp) -> Int64 {
        self.offset(at: Timestamp.floorDivision(moment.milliseconds, 1_000).0)
    }

    func offset(at time: Int64) -> Int64 {
        if let last = self.changes.last, let rule, time >= last.time {
            return rule.offset(at: time)
        }
        if self.changes.isEmpty, let rule { return rule.offset(at: time) }
        var (low, high) = (0, self.changes.count)
        while low < high {
            let middle = (low + high) / 2
            if self.changes[middle].time <= time { low = middle + 1 } else { high = middle }
        }
        return low == 0 ? self.first : self.changes[low - 1].offset
    }

    /// The moment at which the clocks show what a clock in UTC shows at `clock`.
    ///
    /// The earlier one where they show it twice; `nil` where they skip it.
    public func moment(showing clock: Timestamp) -> Timestamp? {
        let (shown, rest) = Timestamp.floorDivision(clock.milliseconds, 1_000)
        // No place is more than a day away from UTC, nor changes its clocks twice within two days.
        let day: Int64 = 86_400
        let offsets = [self.offset(at: shown - day), self.offset(at: shown + day)]
        let found = offsets.map { shown - $0 }.filter { self.offset(at: $0) == shown - $0 }.min()
        return found.map { Timestamp(milliseconds: $0 * 1_000 + rest) }
    }

    /// The moment at which the clocks skip what a clock in UTC shows at `midnight`: some places set
    /// them forward at that time, and the day begins an hour later.
    func firstMoment(from midnight: Timestamp) -> Timestamp {
        let (shown, _) = Timestamp.floorDivision(midnight.milliseconds, 1_000)
        return midnight.advanced(by: -self.offset(at: shown - 86_400) * 1_000)
    }

    /// A moment as the clocks show it, in RFC 3339 with their offset: `2026-12-24T00:00:00-06:00`.
    public func rfc3339(_ moment: Timestamp) -> String {
        // RFC 3339 has no seconds in offsets, which clocks had until about 1930.
        let minutes = self.offsetSeconds(at: moment) / 60
        guard minutes != 0 else { return moment.rfc3339 }
        let shown = moment.advanced(by: minutes * 60_000).rfc3339.dropLast()
        let (hours, rest) = (abs(minutes) / 60, abs(minutes) % 60)
        return "\(shown)\(minutes < 0 ? "-" : "+")\(Self.digits(hours)):\(Self.digits(rest))"
    }

    private static func digits(_ number: Int64) -> String {
        number < 10 ? "0\(number)" : "\(number)"
    }
}
