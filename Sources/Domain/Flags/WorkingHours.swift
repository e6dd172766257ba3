/// The days and times at which the steps of a release begin, such as `Mon-Fri 09:00-17:00 Europe/Madrid`.
///
/// The plan has the offsets of the zone, so every node gets the same times, whatever its time zone files say.
package struct WorkingHours: Hashable, Sendable {
    /// In English and in Spanish.
    private static let dayNames = [
        ["mon", "lun"], ["tue", "mar"], ["wed", "mié", "mie"], ["thu", "jue"], ["fri", "vie"],
        ["sat", "sáb", "sab"], ["sun", "dom"],
    ]
    private static let dayMilliseconds: Int64 = 86_400_000

    /// The name of the time zone; empty if the text has none.
    package let zone: String
    /// At least one; Monday is 0.
    private let days: Set<Int>
    /// Milliseconds since the midnight at which such a day begins; a night ends on the next day.
    private let times: Range<Int64>
    private let offsets: [UtcOffset]

    /// Reads days, a span of time, and optionally a time zone.
    package init(text: String, offsets: [UtcOffset] = []) throws(FlagsError) {
        let words = text.utf8.count <= FlagsLimits.hoursBytesMax ? text.split(separator: " ") : []
        guard 2...3 ~= words.count, let days = Self.days(words[0]),
            let times = Self.times(words[1]),
            words.count == 2 || Organization.isTimeZone(String(words[2]))
        else { throw FlagsError(.invalidPlan, .invalidHours(TextRules.abridged(text))) }
        self.zone = words.count == 3 ? String(words[2]) : ""
        (self.days, self.times, self.offsets) = (days, times, offsets)
    }

    /// The first moment within the hours that is not before `time`.
    package func opening(from time: Timestamp) -> Timestamp {
        let offset = self.offsets.last { $0.since <= time }?.minutes ?? 0
        let opening = time.advanced(by: self.wait(atClock: time.advanced(by: offset * 60_000)))
        // The clocks can change before that.
        let change = self.offsets.first { $0.since > time && $0.since <= opening }
        return change.map { self.opening(from: $0.since) } ?? opening
    }

    /// The milliseconds until a clock that shows `clock` is within the hours.
    private func wait(atClock clock: Timestamp) -> Int64 {
        let (today, time) = Timestamp.floorDivision(clock.milliseconds, Self.dayMilliseconds)
        var ahead =
            Timestamp.floorDivision(time - self.times.upperBound, Self.dayMilliseconds).0 + 1
        // 1970 began on a Thursday.
        while !self.days.contains(Int(Timestamp.floorDivision(today + ahead + 3, 7).1)) {
            ahead += 1
        }
        return max(0, ahead * Self.dayMilliseconds + self.times.lowerBound - time)
    }

    /// Reads `Mon-Fri`, `Sun-Thu` or `Tue,Thu`.
    private static func days(_ text: Substring) -> Set<Int>? {
        var days: Set<Int> = []
        for part in text.lowercased().split(separator: ",", omittingEmptySubsequences: false) {
            let ends = part.split(separator: "-", omittingEmptySubsequences: false).map { name in
                Self.dayNames.firstIndex { $0.contains(String(name)) }
            }
            guard ends.count <= 2, let first = ends[0], let last = ends[ends.count - 1] else {
                return nil
            }
            for day in first...(last < first ? last + 7 : last) { days.insert(day % 7) }
        }
        return days
    }

    /// Reads `09:00-17:00`, `9-17` or `22:00-06:00`.
    private static func times(_ text: Substring) -> Range<Int64>? {
        let ends = text.split(separator: "-", omittingEmptySubsequences: false).map(Self.time)
        guard ends.count == 2, let start = ends[0], let end = ends[1], start != end,
            start < Self.dayMilliseconds, end <= Self.dayMilliseconds
        else { return nil }
        return start..<(start < end ? end : end + Self.dayMilliseconds)
    }

    private static func time(_ text: Substring) -> Int64? {
        let parts =
            text.contains(":")
            ? text.split(separator: ":", omittingEmptySubsequences: false) : [text, "00"]
        guard parts.count == 2, parts[1].count == 2, let hour = UInt8(parts[0]),
            let minute = UInt8(parts[1]), minute < 60
        else { return nil }
        return (Int64(hour) * 60 + Int64(minute)) * 60_000
    }
}

extension ReleasePlan {
    /// The hours in which the step after `step` can begin; `nil` for any time, and after the last step.
    package func hours(after step: Int) -> WorkingHours? {
        guard !self.hours.isEmpty, step + 1 < self.steps.count else { return nil }
        return try? WorkingHours(text: self.hours, offsets: self.utcOffsets)
    }
}
