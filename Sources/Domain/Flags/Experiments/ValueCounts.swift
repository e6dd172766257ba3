/// A whole number, rounded away from zero to two significant digits.
///
/// Limits that people write, such as 500 or 1,200, thus lie exactly between two levels.
package struct ValueLevel: Hashable, Comparable, Sendable {
    private static let exactMax: UInt64 = 100
    private static let perDecade: UInt64 = 90

    /// Counts the levels from zero, with the sign of the number.
    package let rawValue: Int16

    package init(rawValue: Int16) { self.rawValue = rawValue }

    package init(_ number: Int64) {
        var (digits, below) = (number.magnitude, 0 as UInt64)
        while digits > Self.exactMax {
            (digits, below) = ((digits + 9) / 10, below + Self.perDecade)
        }
        self.rawValue = Int16(digits + below) * Int16(number.signum())
    }

    /// The rounded number.
    package var number: Double {
        var (digits, scale) = (UInt64(self.rawValue.magnitude), Double(self.rawValue.signum()))
        while digits > Self.exactMax { (digits, scale) = (digits - Self.perDecade, scale * 10) }
        return Double(digits) * scale
    }

    /// The level that is `steps` higher.
    package func advanced(by steps: Int16) -> Self { Self(rawValue: self.rawValue &+ steps) }

    package static func < (lhs: Self, rhs: Self) -> Bool { lhs.rawValue < rhs.rawValue }
}

/// How many events had each value, for percentiles.
///
/// Counts wrap, because saturation would depend on the order of reports.
package struct ValueCounts: Hashable, Sendable {
    private static let countBits: UInt64 = 40
    private static let countMax: UInt64 = 1 << Self.countBits - 1

    /// Ascending, and in the form of `Observations.details` in `flags.proto`; no count is 0.
    package private(set) var entries: [UInt64] = []

    package init() {}

    /// `nil` unless the numbers are valid `entries`.
    package init?(entries: [UInt64]) {
        let keys = entries.map { $0 >> Self.countBits }
        let levelMax = Int(ValueLevel(.max).rawValue)
        guard zip(keys, keys.dropFirst()).allSatisfy(<),
            keys.allSatisfy({ abs(Int($0 & 0xFFFF) - 32_768) <= levelMax }),
            entries.allSatisfy({ $0 & Self.countMax != 0 && $0 >> 56 < ExperimentLimits.eventsMax })
        else { return nil }
        self.entries = entries
    }

    /// Whether it has counted nothing.
    package var isEmpty: Bool { self.entries.isEmpty }

    /// Counts events whose value, in thousandths, has this level.
    package mutating func add(_ count: UInt64, at level: ValueLevel, of event: Int) {
        let key = UInt64(event) << 16 | UInt64(Int(level.rawValue) + 32_768)
        self.add(entry: key << Self.countBits | count & Self.countMax, sign: 1)
    }

    /// Counts events of which only the total is known, as if each had their mean.
    package mutating func add(_ total: EventTotal, of event: Int) {
        guard total.count > 0 else { return }
        self.add(total.count, at: ValueLevel(total.sum / Int64(clamping: total.count)), of: event)
    }

    /// Adds other counts `sign` times; -1 removes them.
    package mutating func add(_ other: ValueCounts, sign: Int = 1) {
        for entry in other.entries { self.add(entry: entry, sign: sign) }
    }

    /// The counts of one event, in ascending order of their levels.
    package func counts(of event: Int) -> [(level: ValueLevel, count: UInt64)] {
        self.entries.compactMap { entry in
            guard entry >> 56 == event else { return nil }
            let level = Int(entry >> Self.countBits & 0xFFFF) - 32_768
            return (ValueLevel(rawValue: Int16(level)), entry & Self.countMax)
        }
    }

    /// The value in thousandths that a share of the events do not exceed; `nil` without events.
    ///
    /// The events of a level are taken to be spread evenly over it.
    package func quantile(_ share: Double, of event: Int) -> Double? {
        let counts = self.counts(of: event)
        var rest = share * counts.reduce(0) { $0 + Double($1.count) }
        for (level, count) in counts {
            guard rest > Double(count) else {
                let lower = level.rawValue > 0 ? level.advanced(by: -1).number : level.number
                return lower + (level.number - lower) * rest / Double(count)
            }
            rest -= Double(count)
        }
        return counts.last?.level.number
    }

    private mutating func add(entry: UInt64, sign: Int) {
        let key = entry & ~Self.countMax
        let index = self.entries.partitioningIndex { $0 >= key }
        let isKnown = index < self.entries.count && self.entries[index] & ~Self.countMax == key
        let count =
            ((isKnown ? self.entries[index] : 0) &+ entry &* UInt64(truncatingIfNeeded: sign))
            & Self.countMax
        switch (isKnown, count) {
        case (true, 0): self.entries.remove(at: index)
        case (true, _): self.entries[index] = key | count
        case (false, 0): break
        case (false, _): self.entries.insert(key | count, at: index)
        }
    }
}
