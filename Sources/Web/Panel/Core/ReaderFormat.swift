internal import Flags
internal import Markup
internal import TimeZones

/// Numbers and times in the reader's language, country and time zone.
struct ReaderFormat: Sendable {
    let language: Language
    /// A country in lower case; may be empty.
    let region: String
    let zone: TimeZoneRules
    let now: Timestamp

    /// Spanish-speaking countries that write `1.234,5`.
    private static let commaRegions: Set = [
        "ar", "bo", "cl", "co", "cr", "ec", "es", "py", "uy", "ve",
    ]
    private var hasDecimalComma: Bool { Self.commaRegions.contains(self.region) }

    // MARK: Numbers

    /// `1,234`.
    func whole(_ number: some BinaryInteger) -> String {
        let digits = String(number.magnitude)
        var text = number < 0 ? "−" : ""
        for (index, digit) in digits.enumerated() {
            if index > 0, (digits.utf8.count - index).isMultiple(of: 3) {
                text += self.hasDecimalComma ? "." : ","
            }
            text.append(digit)
        }
        return text
    }

    /// `1,234.5`, with at most so many decimals.
    func decimal(_ number: Double, digits: Int = 1) -> String {
        let scale = (0..<digits).reduce(UInt64(1)) { scale, _ in scale * 10 }
        guard let scaled = UInt64(exactly: (number.magnitude * Double(scale)).rounded()) else {
            return "–"
        }
        var fraction = String(scale + scaled % scale).dropFirst()
        while fraction.last == "0" { fraction.removeLast() }
        let mark = fraction.isEmpty ? "" : self.hasDecimalComma ? "," : "."
        return
            "\(number < 0 && scaled > 0 ? "−" : "")\(self.whole(scaled / scale))\(mark)\(fraction)"
    }

    /// `12.5 %` for 0.125.
    func percent(_ share: Double, digits: Int = 1) -> String {
        self.decimal(share * 100, digits: digits) + "\u{A0}%"
    }

    /// `912 k`, `3.8 M`.
    func compact(_ number: some BinaryInteger) -> String {
        switch Double(number) {
        case ..<10_000: self.whole(number)
        case ..<999_500: self.decimal(Double(number) / 1e3, digits: 0) + "\u{A0}k"
        default: self.decimal(Double(number) / 1e6) + "\u{A0}M"
        }
    }

    /// `#48213`, with the digits that commands take.
    func revision(_ revision: Revision) -> String { "#\(revision)" }

    // MARK: Times

    /// `22 h 59 min`: the greatest units of a duration.
    func duration(milliseconds: Int64, units count: Int = 2) -> String {
        let units: [(size: Int64, name: String)] = [
            (86_400_000, "d"), (3_600_000, "h"), (60_000, "min"), (1_000, "s"),
        ]
        var rest = max(0, milliseconds)
        var parts: [String] = []
        for unit in units.drop(while: { $0.size > milliseconds }).prefix(count)
        where rest >= unit.size {
            parts.append("\(self.whole(rest / unit.size))\u{A0}\(unit.name)")
            rest %= unit.size
        }
        return parts.isEmpty ? "\(rest)\u{A0}ms" : parts.joined(separator: " ")
    }

    /// `4 min`: the time since a moment.
    func age(_ moment: Timestamp) -> String {
        let age = self.now.milliseconds(since: moment)
        return age < 60_000
            ? self.language.either("now", "ahora") : self.duration(milliseconds: age, units: 1)
    }

    /// The reader's day of a moment, counted from 1970.
    func dayNumber(_ moment: Timestamp) -> Int64 {
        let shown = moment.advanced(by: self.zone.offsetSeconds(at: moment) * 1_000)
        return Timestamp.floorDivision(shown.milliseconds, 86_400_000).0
    }

    /// `2026-12-18T14:32`, the value of a `datetime-local` input.
    func input(_ moment: Timestamp?) -> String {
        moment.map { String(self.zone.rfc3339($0).prefix(16)) } ?? ""
    }

    /// `2026-12-18`, the value of a `date` input.
    func date(_ moment: Timestamp) -> String { String(self.input(moment).prefix(10)) }

    /// `14:32`.
    func clock(_ moment: Timestamp) -> String { String(self.input(moment).suffix(5)) }

    /// `Dec 18`, with the year unless it is this one.
    func day(_ moment: Timestamp) -> String {
        let (year, month, day) = Timestamp.civil(days: self.dayNumber(moment))
        let name = self.language.either(
            "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec",
            "ene feb mar abr may jun jul ago sep oct nov dic"
        ).split(separator: " ")[Int(month) - 1]
        return year == Timestamp.civil(days: self.dayNumber(self.now)).year
            ? self.language.either("\(name) \(day)", "\(day) \(name)")
            : self.language.either("\(name) \(day), \(year)", "\(day) \(name) \(year)")
    }

    /// `Dec 18, 14:32`.
    func moment(_ moment: Timestamp) -> String { "\(self.day(moment)), \(self.clock(moment))" }

    /// A `time` element: the time of day, and the date unless it is today.
    func time(_ moment: Timestamp) -> HTML {
        let isToday = self.dayNumber(moment) == self.dayNumber(self.now)
        return """
            <time datetime="\(moment.rfc3339)" title="\(self.moment(moment)), \(self.zone.name)">\
            \(isToday ? self.clock(moment) : self.moment(moment))</time>
            """
    }
}
