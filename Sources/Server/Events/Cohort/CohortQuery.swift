package import BanderaClientProtocol
internal import Experiments
package import Flags

/// Asks for the totals of a metric's events in each unit of a cohort.
///
/// A unit's first member event gives it its segment, and begins its window.
package struct CohortQuery: Sendable {
    /// The events that make a unit a member.
    package var members: EventSelection
    /// The events that can count, whatever their names.
    package var candidates: EventSelection
    package var metric = FlagMetric.errorRate
    package var isByCompany = false
    package var dimension = UsageDimension.total
    /// How long after the first member event outcomes count; `nil` counts all, also earlier ones.
    package var window: Int64?
    /// Only units whose first member event is earlier.
    package var joinedBefore = Timestamp(milliseconds: 1 << 60)

    /// Selects all units with one of these events.
    package init(_ selection: EventSelection) {
        (self.members, self.candidates) = (selection, selection)
    }

    /// The events of the metric.
    package var outcomes: EventSelection {
        var outcomes = self.candidates
        outcomes.names = [self.metric.event, self.metric.secondEvent].filter { !$0.isEmpty }
        return outcomes
    }

    /// The window of an event; `nil` if it always counts.
    func window(of name: String) -> Int64? {
        self.metric.timedEvents.contains(name) ? self.window : nil
    }

    /// The four totals of a unit, each with its event and column; `nil` for those that the metric ignores.
    ///
    /// Without them, far more units fall into one group.
    var totals: [(name: String, column: String)?] {
        let (metric, second) = (self.metric, self.metric.secondEvent)
        return [
            metric.aggregation == .sum ? nil : (metric.event, "occurrences"),
            metric.usesValues ? (metric.event, "thousandths") : nil,
            second.isEmpty ? nil : (second, "occurrences"),
            metric.covariate.isEmpty ? nil : (second, "thousandths"),
        ]
    }

    /// The column that is empty for events without a unit, and the one that identifies a unit.
    static func unitColumns(isByCompany: Bool) -> (text: String, key: String) {
        isByCompany ? ("company", "company") : ("user_id", "user_hash")
    }

    /// The outer query of an engine, given one that has `segment`, `arm` and `t0` to `t3` for each unit.
    func grouping(_ units: String) -> String {
        let first = self.metric.aggregation == .share ? "least(t0, 1)" : "t0"
        return """
            SELECT segment, arm, \(first) AS g0, t1, t2, t3, count(*) FROM (\(units)) AS units
            GROUP BY segment, arm, g0, t1, t2, t3
            """
    }
}
