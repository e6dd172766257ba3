package import Flags

/// A number with its unit: `12.5`, `300ms`, `2%` or `0.5pp`.
package struct MetricAmount: Hashable, Sendable {
    /// What follows the number.
    package enum Unit: String, CaseIterable, Sendable {
        case percent = "%"
        case points = "pp"
        case milliseconds = "ms"
        case plain = ""

        fileprivate var exponent: Int { self == .percent || self == .points ? 2 : 0 }
    }

    /// A unit that is converted to milliseconds when it is read.
    static let seconds = "s"

    /// 0.02 for `2%` and for `2pp`.
    package let number: Double
    package let unit: Unit

    package init(_ number: Double, _ unit: Unit = .plain) {
        self.number = number
        self.unit = unit
    }

    /// Reads a finite decimal number and its unit.
    package init(text: String) throws(FlagsError) {
        let unit = Unit.allCases.first { text.hasSuffix($0.rawValue) } ?? .plain
        let isSeconds = unit == .plain && text.hasSuffix(Self.seconds)
        let digits = text.dropLast((isSeconds ? Self.seconds : unit.rawValue).count).trimmed
        let places = isSeconds ? 3 : -unit.exponent
        guard digits.allSatisfy("0123456789.+-e".contains), let number = Double(digits),
            number.isFinite, Self.shifted(number, by: places).isFinite
        else {
            throw FlagsError(
                .invalidPlan,
                "\"\(text)\" is not a number such as 12.5, 300ms, 2% or 0.5pp"
            )
        }
        self.init(Self.shifted(number, by: places), isSeconds ? .milliseconds : unit)
    }

    /// What `init(text:)` reads.
    package var text: String {
        let number = Self.shifted(self.number, by: self.unit.exponent)
        return (Int64(exactly: number)?.description ?? number.description) + self.unit.rawValue
    }

    /// The amount as a value of `metric`.
    ///
    /// Proportions need the percent sign, because people mean different things by `0.5`.
    package func value(of metric: FlagMetric) throws(FlagsError) -> Double {
        guard
            self.unit == metric.unit || self.unit == .plain && !metric.isProportion
                || metric.savedName != nil
        else {
            throw FlagsError(
                .invalidPlan,
                .notAMetricValue(self.text, metric.subject, "2" + metric.unit.rawValue)
            )
        }
        return self.number
    }

    /// The amount as a change of `metric`.
    ///
    /// Percent is relative to the control group; other units are absolute.
    package func change(
        of metric: FlagMetric
    ) throws(FlagsError) -> (size: Double, isRelative: Bool) {
        guard
            [.percent, metric.differenceUnit].contains(self.unit)
                || self.unit == .plain && !metric.isProportion || metric.savedName != nil
        else {
            throw FlagsError(
                .invalidPlan,
                .notAMetricChange(self.text, metric.subject, "2" + metric.differenceUnit.rawValue)
            )
        }
        return (self.number, self.unit == .percent)
    }

    /// Moves the decimal point.
    ///
    /// A multiplication would turn 0.07 into 7.000000000000001.
    private static func shifted(_ number: Double, by places: Int) -> Double {
        let parts = number.description.split(separator: "e")
        let exponent = parts.dropFirst().first.flatMap { Int($0) } ?? 0
        return Double("\(parts[0])e\(exponent + places)") ?? number
    }
}

extension FlagMetric {
    /// The unit in which its values are shown.
    package var unit: MetricAmount.Unit {
        if self.savedName != nil { return .plain }
        if self.aggregation == .share || self.aggregation == .rate { return .percent }
        return self.event == BuiltInEvent.latency.rawValue && self.aggregation != .count
            ? .milliseconds : .plain
    }

    var differenceUnit: MetricAmount.Unit { self.unit == .percent ? .points : self.unit }
}
