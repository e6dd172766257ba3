public import BanderaValues

/// A date as people write it: `2026-12-24`, `2026-12-24 18:00`, or RFC 3339 with its offset.
public struct WrittenTime: Equatable, Sendable {
    /// What a clock shows, as if it showed UTC.
    private let clock: Timestamp
    /// Minutes ahead of UTC; `nil` when the text does not say them.
    private let offsetMinutes: Int64?
    private let isWholeDay: Bool

    /// Whether it depends on the place which moment it is.
    public var needsZone: Bool { self.offsetMinutes == nil }

    /// Reads a text; the error says what is missing.
    public init(parsing text: String) throws(FlagsError) {
        var reader = TimeReader(text)
        let day = try reader.date()
        self.isWholeDay = reader.isAtEnd
        guard !reader.isAtEnd else {
            self.clock = Timestamp(milliseconds: day)
            self.offsetMinutes = nil
            return
        }
        self.clock = Timestamp(milliseconds: day + (try reader.time()))
        self.offsetMinutes = try reader.offset()
        guard self.clock >= FlagsLimits.timestampMin, self.clock <= FlagsLimits.timestampMax else {
            throw reader.failure(.isOutOfRange)
        }
    }

    /// The moment, by the clocks of `zone` where the text has no offset.
    public func moment(in zone: TimeZoneRules) throws(FlagsError) -> Timestamp {
        if let offsetMinutes { return self.clock.advanced(by: -offsetMinutes * 60_000) }
        let first = self.isWholeDay ? zone.firstMoment(from: self.clock) : nil
        guard let moment = zone.moment(showing: self.clock) ?? first else {
            throw FlagsError(.invalidText, .skippedTime(self.clock.rfc3339.dropLast(), zone.name))
        }
        return moment
    }

    /// The same, but refuses a time that the clocks show twice.
    package func onlyMoment(in zone: TimeZoneRules) throws(FlagsError) -> Timestamp {
        let moment = try self.moment(in: zone)
        let next = zone.offsetSeconds(at: moment.advanced(by: 86_400_000))
        let second = self.clock.advanced(by: -next * 1_000)
        guard self.needsZone, !self.isWholeDay, second > moment,
            zone.offsetSeconds(at: second) == next
        else { return moment }
        throw FlagsError(
            .invalidText,
            .repeatedTime(zone.name, zone.rfc3339(moment), zone.rfc3339(second))
        )
    }
}

extension TimeZoneRules {
    /// A moment for messages, such as `2026-12-24T18:00:00.000-06:00 (America/Mexico_City)`.
    package func text(_ moment: Timestamp) -> String { "\(self.rfc3339(moment)) (\(self.name))" }
}

private struct TimeReader {
    private let text: String
    private var rest: DigitReader

    init(_ text: String) {
        self.text = text
        var trimmed = text.drop { $0 == " " }
        while trimmed.last == " " { trimmed.removeLast() }
        self.rest = DigitReader(String(trimmed))
    }

    var isAtEnd: Bool { self.rest.isAtEnd }

    func failure(_ what: Phrase) -> FlagsError {
        FlagsError(.invalidText, .writtenTime(self.text, what))
    }

    /// Milliseconds from 1970 to the midnight of a date.
    mutating func date() throws(FlagsError) -> Int64 {
        let example: Phrase = .dateExample
        guard let year = self.rest.number(digits: 4...4) else {
            throw self.failure(.isNotADate(example))
        }
        guard self.rest.skip("-") else { throw self.failure(.isNotADate(example)) }
        guard let month = self.rest.number(digits: 1...2), 1...12 ~= month else {
            throw self.failure(.hasNoMonth(example))
        }
        guard self.rest.skip("-"), let day = self.rest.number(digits: 1...2) else {
            throw self.failure(.hasNoDay(example))
        }
        let days = Timestamp.days(inMonth: month, of: year)
        guard 1...days ~= day else {
            throw self.failure(.hasImpossibleDay(days))
        }
        return Timestamp.days(year: year, month: month, day: day) * 86_400_000
    }

    /// Milliseconds from midnight to a time of day.
    mutating func time() throws(FlagsError) -> Int64 {
        guard self.rest.skip("T") || self.rest.skip("t") || self.rest.skip(" ") else {
            throw self.failure(.hasMoreThanDate)
        }
        _ = self.rest.skip { $0 == 0x20 }
        guard let hour = self.rest.number(digits: 1...2), hour <= 23 else {
            throw self.failure(.hasNoHour)
        }
        guard self.rest.skip(":"), let minute = self.rest.number(digits: 2...2), minute <= 59 else {
            throw self.failure(.hasNoMinutes)
        }
        var milliseconds = (hour * 60 + minute) * 60_000
        guard self.rest.skip(":") else { return milliseconds }
        // A leap second is the second after it.
        guard let second = self.rest.number(digits: 2...2), second <= 60 else {
            throw self.failure(.hasNoSeconds)
        }
        milliseconds += second * 1_000
        guard let fraction = self.rest.fraction() else { throw self.failure(.hasNoDecimals) }
        return milliseconds + fraction
    }

    /// Minutes ahead of UTC, from `Z` or `+hh:mm`; `nil` at the end.
    mutating func offset() throws(FlagsError) -> Int64? {
        _ = self.rest.skip { $0 == 0x20 }
        guard !self.isAtEnd else { return nil }
        var minutes: Int64 = 0
        if !self.rest.skip("Z"), !self.rest.skip("z") {
            let isAhead = self.rest.skip("+")
            guard isAhead || self.rest.skip("-"), let hours = self.rest.number(digits: 2...2),
                hours <= 23
            else {
                throw self.failure(.hasTextAfterTime)
            }
            _ = self.rest.skip(":")
            guard let rest = self.rest.number(digits: 2...2), rest <= 59 else {
                throw self.failure(.hasIncompleteOffset)
            }
            minutes = (hours * 60 + rest) * (isAhead ? 1 : -1)
        }
        guard self.isAtEnd else { throw self.failure(.hasTextAfterOffset) }
        return minutes
    }
}
