internal import BanderaValues
internal import Markup

extension DrillWords {
    /// A number with separators: `1,000`, in Spanish as in Mexico.
    package func number(_ number: some BinaryInteger) -> String {
        (number < 0 ? "\u{2212}" : "") + NumberText.grouped(UInt64(clamping: number.magnitude))
    }

    /// A duration as people say it: `18 ms`, `0.41 s`, `2 min 5 s`.
    package func duration(milliseconds: Double) -> String {
        let sign = milliseconds < 0 ? "\u{2212}" : ""
        let length = abs(milliseconds)
        if length < 99.5 {
            return "\(sign)\(NumberText.text(length, decimals: length < 9.95 ? 1 : 0)) ms"
        }
        if length < 59_950 {
            // Whole seconds are limits as a rule; what is measured keeps both decimals.
            let decimals = length < 9_995 ? 2 : 1
            let text = NumberText.text(length / 1_000, decimals: decimals)
            let isShort = decimals == 2 && text.count == 3
            return "\(sign)\(text)\(isShort ? "0" : "") s"
        }
        let seconds = NumberText.whole(length / 1_000)
        if seconds < 3_600 { return sign + Self.pair(seconds, "min", "s") }
        return sign + Self.pair(NumberText.whole(length / 60_000), "h", "min")
    }

    /// A number of small units as two units, of which the lesser is left out when it is zero.
    private static func pair(_ count: Int64, _ unit: String, _ lesser: String) -> String {
        let (whole, rest) = count.quotientAndRemainder(dividingBy: 60)
        let text = "\(NumberText.grouped(whole.magnitude)) \(unit)"
        return rest == 0 ? text : "\(text) \(rest) \(lesser)"
    }

    /// What was measured, or a limit, with its unit.
    package func value(_ value: Double?, of measure: DrillMeasure) -> String {
        guard let value else {
            return measure.isDuration && measure != .rollbackDelay
                ? self.either("never", "nunca") : self.either("not measured", "sin medir")
        }
        return measure.isDuration
            ? self.duration(milliseconds: value) : NumberText.text(value)
    }
}

// MARK: - Moments

extension DrillWords {
    /// The moment of an event: `+0.41 s`, and the time of day in UTC for the first fault and for
    /// what happened more than a minute away from it.
    package func moment(_ at: Double, in report: DrillReport) -> String {
        if at != 0, abs(at) < 59_950 {
            return (at > 0 ? "+" : "") + self.duration(milliseconds: at)
        }
        return Self.clock(Self.timestamp(at, in: report), hasMilliseconds: at == 0)
    }

    /// When a drill ran: `Monday 14 December 2026, 03:00:00 to 03:08:12 UTC`.
    package func period(of report: DrillReport) -> String {
        let start = report.startedAt
        let from = Self.clock(start)
        let to = Self.clock(report.endedAt)
        return self.either(
            "\(self.date(start)), \(from) to \(to) UTC",
            "\(self.date(start)), de \(from) a \(to) UTC"
        )
    }

    /// The moment so many milliseconds after the first fault.
    static func timestamp(_ at: Double, in report: DrillReport) -> Timestamp {
        report.injectedAt.advanced(by: NumberText.whole(at))
    }

    /// The time of day in UTC.
    private static func clock(_ moment: Timestamp, hasMilliseconds: Bool = false) -> String {
        let (_, time) = Timestamp.floorDivision(moment.milliseconds, 86_400_000)
        func digits(_ number: Int64, _ count: Int) -> String {
            let text = String(number)
            return String(repeating: "0", count: max(0, count - text.count)) + text
        }
        let parts = [time / 3_600_000, time / 60_000 % 60, time / 1_000 % 60]
        let clock = parts.map { digits($0, 2) }.joined(separator: ":")
        return hasMilliseconds ? "\(clock).\(digits(time % 1_000, 3))" : clock
    }

    private func date(_ moment: Timestamp) -> String {
        let (days, _) = Timestamp.floorDivision(moment.milliseconds, 86_400_000)
        let (year, month, day) = Timestamp.civil(days: days)
        // The first of January 1970 was a Thursday.
        let (_, weekday) = Timestamp.floorDivision(days + 4, 7)
        let weekdays = self.either(
            "Sunday Monday Tuesday Wednesday Thursday Friday Saturday",
            "domingo lunes martes miércoles jueves viernes sábado"
        ).split(separator: " ")
        let names = (weekdays[Int(weekday)], self.language.monthName(Int(month)))
        return self.either(
            "\(names.0) \(day) \(names.1) \(year)",
            "\(names.0) \(day) de \(names.1) de \(year)"
        )
    }
}
