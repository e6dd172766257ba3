package import BanderaClientProtocol
internal import Experiments
package import Flags

/// Asks for the totals of a metric's events in each unit of a cohort.
///
/// With a window, the units are randomized: the first member event gives a unit its segment, and begins its window.
/// Otherwise each event counts in its own segment, and one without a segment in the first that its unit has.
package struct CohortQuery: Sendable {
    /// The time at which a unit without a member event joins.
    static let never: Int64 = 1 << 60

    /// The events that make a unit a member.
    package var members: EventSelection
    /// The events that can count, whatever their names; they include the members' flags, and can begin later.
    package var candidates: EventSelection
    package var metric = FlagMetric.errorRate
    package var isByCompany = false
    package var dimension = UsageDimension.total
    /// How long after the first member event outcomes count; `nil` counts all, also earlier ones.
    package var window: Int64?
    /// Only units whose first member event is earlier.
    package var joinedBefore = Timestamp(milliseconds: Self.never)

    /// Selects all units with one of these events.
    package init(_ selection: EventSelection) {
        (self.members, self.candidates) = (selection, selection)
    }

    /// The events of the metric.
    package var outcomes: EventSelection {
        var outcomes = self.candidates
        outcomes.names = self.events.filter { !$0.isEmpty }
        return outcomes
    }

    /// The window of an event; `nil` if it always counts.
    func window(of name: String) -> Int64? {
        self.metric.timedEvents.contains(name) ? self.window : nil
    }

    /// Whether a unit can be in several segments.
    var splitsUnits: Bool { self.window == nil && self.dimension != .total }

    /// The metric's event, and its denominator or covariate, which can be empty.
    package var events: [String] { [self.metric.event, self.metric.secondEvent] }

    /// The outcomes that a node can add up alone; an empty name stands in for one that has a window.
    package var tallied: EventSelection {
        var outcomes = self.candidates
        outcomes.names = self.events.map { self.window(of: $0) == nil ? $0 : "" }
        return outcomes
    }

    /// The four totals of a unit, each with its event and column; `nil` for those that the metric ignores.
    var totals: [(name: String, column: String)?] {
        let (metric, second) = (self.metric, self.metric.secondEvent)
        return [
            metric.aggregation == .sum ? nil : (metric.event, "occurrences"),
            metric.usesValues ? (metric.event, "thousandths") : nil,
            second.isEmpty ? nil : (second, "occurrences"),
            metric.covariate.isEmpty ? nil : (second, "thousandths"),
        ]
    }
}

/// The column that identifies a unit.
struct UnitColumn {
    let name: String
    /// The hash of the unit in events without one.
    let nobody: Int64
    /// The events with a unit, in SQL.
    let isPresent: String

    init(isByCompany: Bool, in stream: UInt64) {
        self.name = isByCompany ? "company" : "user_hash"
        self.nobody = isByCompany ? UnitTally.none : KeptStream.hash(ofStored: "", in: stream)
        self.isPresent = "\(self.name) <> \(isByCompany ? "''" : String(self.nobody))"
    }
}
