package import Flags

extension UnitActivity {
    /// Events of one unit in one report.
    package static let eventsMax = ListMax.unitEvent
}

extension UnitEvent {
    /// Creates events with a total.
    package init(_ name: String, _ total: EventTotal, flag: String = "", variant: String = "") {
        self.init(
            name: name,
            flag: flag,
            variant: variant,
            count: total.count,
            thousandths: total.sum
        )
    }

    /// Creates one evaluation of a flag.
    package init(exposureTo flag: String, variant: String = "") {
        self.init(
            BuiltInEvent.evaluation.rawValue,
            EventTotal(count: 1),
            flag: flag,
            variant: variant
        )
    }

    /// The count and the sum.
    package var total: EventTotal { EventTotal(count: self.count, sum: self.thousandths) }

    /// Whether the events are evaluations of the flag.
    package var isExposure: Bool { self.name == BuiltInEvent.evaluation.rawValue }

    /// Whether events with this name count for all flags: an application has chosen it.
    package static func isMetric(_ name: String) -> Bool { BuiltInEvent(rawValue: name) == nil }
}
