internal import BanderaValues

/// When clocks change in every year, as POSIX writes it: `CST6CDT,M3.2.0,M11.1.0`.
struct YearlyRule: Equatable, Sendable {
    /// Seconds ahead of UTC.
    let standard: Int64
    let summer: Summer?

    /// The part of the year in which clocks are ahead of standard time.
    struct Summer: Equatable, Sendable {
        let offset: Int64
        let start: Day
        let end: Day
    }

    /// A day of each year, and the time of the change on it.
    struct Day: Equatable, Sendable {
        enum Kind: Equatable, Sendable {
            /// 1 through 365; February 29 is never counted.
            case julian(Int64)
            /// 0 through 365.
            case ofYear(Int64)
            /// The nth weekday of a month; 5 is the last, and weekday 0 is Sunday.
            case weekday(month: Int64, week: Int64, weekday: Int64)
        }

        let kind: Kind
        /// Seconds after midnight, by the clocks before the change.
        let time: Int64

        /// Seconds since 1970 of the change in `year`, as if the clocks showed UTC.
        func clock(in year: Int64) -> Int64 {
            let newYear = Timestamp.days(year: year, month: 1, day: 1)
            let day: Int64
            switch self.kind {
            case .ofYear(let number): day = newYear + number
            case .julian(let number):
                let isLeap = Timestamp.days(inMonth: 2, of: year) == 29
                day = newYear + number - 1 + (isLeap && number >= 60 ? 1 : 0)
            case .weekday(let month, let week, let weekday):
                let first = Timestamp.days(year: year, month: month, day: 1)
                // 1970-01-01 was a Thursday.
                let firstWeekday = Timestamp.floorDivision(first + 4, 7).1
                let later = Timestamp.floorDivision(weekday - firstWeekday, 7).1 + (week - 1) * 7
                day = first + (later < Timestamp.days(inMonth: month, of: year) ? later : later - 7)
            }
            return day * 86_400 + self.time
        }
    }

    /// Seconds ahead of UTC at `time`.
    func offset(at time: Int64) -> Int64 {
        guard let summer else { return self.standard }
        let day = Timestamp.floorDivision(time + self.standard, 86_400).0
        let year = Timestamp.civil(days: day).year
        let start = summer.start.clock(in: year) - self.standard
        let end = summer.end.clock(in: year) - summer.offset
        // South of the equator, summer goes on over the new year.
        let isSummer = start < end ? start <= time && time < end : start <= time || time < end
        return isSummer ? summer.offset : self.standard
    }
}

extension YearlyRule {
    /// Reads the text; `nil` when it is none.
    init?(parsing text: some Collection<UInt8>) {
        var reader = RuleReader(text)
        guard reader.skipName(), let west = reader.time() else { return nil }
        self.standard = -west
        guard !reader.isAtEnd else {
            self.summer = nil
            return
        }
        guard reader.skipName() else { return nil }
        var offset = 3_600 - west
        if !reader.skip(",") {
            guard let west = reader.time(), reader.skip(",") else { return nil }
            offset = -west
        }
        guard let start = reader.day(), reader.skip(","), let end = reader.day(), reader.isAtEnd
        else { return nil }
        self.summer = Summer(offset: offset, start: start, end: end)
    }
}

private struct RuleReader {
    private var rest: DigitReader

    init(_ text: some Collection<UInt8>) {
        self.rest = DigitReader(String(decoding: text, as: UTF8.self))
    }

    var isAtEnd: Bool { self.rest.isAtEnd }

    mutating func skip(_ character: Unicode.Scalar) -> Bool { self.rest.skip(character) }

    /// An abbreviation such as `CST` or `<-03>`.
    mutating func skipName() -> Bool {
        if self.skip("<") {
            _ = self.rest.skip { $0 != UInt8(ascii: ">") }
            return self.skip(">")
        }
        return self.rest.skip { 0x61...0x7A ~= $0 | 0x20 } >= 3
    }

    mutating func number(max: Int64) -> Int64? {
        self.rest.number(digits: 1...3).flatMap { $0 <= max ? $0 : nil }
    }

    /// Seconds from `[+-]hh[:mm[:ss]]`.
    mutating func time() -> Int64? {
        let isNegative = self.skip("-")
        if !isNegative { _ = self.skip("+") }
        guard var seconds = self.number(max: 167).map({ $0 * 3_600 }) else { return nil }
        for unit in [Int64(60), 1] where self.skip(":") {
            guard let part = self.number(max: 59) else { return nil }
            seconds += part * unit
        }
        return isNegative ? -seconds : seconds
    }

    /// `M3.2.0/2`, `J60` or `59`.
    mutating func day() -> YearlyRule.Day? {
        let kind: YearlyRule.Day.Kind
        if self.skip("M") {
            guard let month = self.number(max: 12), month > 0, self.skip("."),
                let week = self.number(max: 5), week > 0, self.skip("."),
                let weekday = self.number(max: 6)
            else { return nil }
            kind = .weekday(month: month, week: week, weekday: weekday)
        } else if self.skip("J") {
            guard let day = self.number(max: 365), day > 0 else { return nil }
            kind = .julian(day)
        } else {
            guard let day = self.number(max: 365) else { return nil }
            kind = .ofYear(day)
        }
        guard self.skip("/") else { return YearlyRule.Day(kind: kind, time: 7_200) }
        return self.time().map { YearlyRule.Day(kind: kind, time: $0) }
    }
}
