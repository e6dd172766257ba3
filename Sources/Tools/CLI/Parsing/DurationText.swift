internal import Flags
internal import TimeZones

/// Durations as people write them: `500ms`, `5s`, `2m`; a bare number is seconds.
enum DurationText {
    /// `nil` when `text` is no duration, is zero, or is longer than a day.
    static func duration(_ text: String) -> Duration? {
        let digits = text.prefix { $0.isASCII && $0.isNumber }
        guard let number = Int64(digits), number > 0 else { return nil }
        let unit: Int64
        switch text.dropFirst(digits.count) {
        case "ms": unit = 1
        case "", "s": unit = 1_000
        case "m": unit = 60_000
        default: return nil
        }
        let (milliseconds, overflow) = number.multipliedReportingOverflow(by: unit)
        guard !overflow, milliseconds <= 86_400_000 else { return nil }
        return .milliseconds(milliseconds)
    }

    /// Reads the duration of an option.
    static func checked(_ text: String, from option: String) throws(CommandFailure) -> Duration {
        guard let duration = self.duration(text) else {
            throw .usage(Texts.invalidDuration(text, from: option))
        }
        return duration
    }
}

/// Times as people write them: a date, or a duration before or after now.
enum MomentText {
    /// Whether a duration is before or after now.
    enum Direction {
        case ago
        case ahead
    }

    /// Reads a date, in `zone` if it has no offset, or a time such as `90d` or `1h30m` before or
    /// after `now`.
    static func checked(
        _ text: String,
        _ direction: Direction,
        from option: String,
        now: Timestamp = SystemClock.now,
        in zone: TimeZoneRules = .utc
    ) throws(CommandFailure) -> Timestamp {
        do throws(FlagsError) {
            guard text.last?.isLetter == true, !text.contains(":") else {
                return try WrittenTime(parsing: text).moment(in: zone)
            }
            let distance = try HoldText.milliseconds(text)
            return now.advanced(by: direction == .ago ? -distance : distance)
        } catch {
            throw .usage("invalid time for \(option): \(error.message)")
        }
    }
}
