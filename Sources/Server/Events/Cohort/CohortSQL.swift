internal import BanderaClientProtocol
internal import Experiments
internal import FlagStore
internal import Flags

/// A `CohortQuery` for an engine, which answers with sums; only a percentile needs the values of units.
///
/// No alias repeats the name of a column below it, because in ClickHouse it would replace that column everywhere.
struct CohortSQL {
    let query: CohortQuery
    let dialect: SQLDialect
    let table: String
    let erased: ErasedEvents

    /// The segment and the variation, and then the `MetricSums`, or a value with its number of units.
    var text: String {
        let units = self.query.splitsUnits ? self.splitUnits : self.wholeUnits
        let values =
            "(SELECT segment, arm, \(self.value.x) AS x, \(self.value.y) AS y FROM (\(units)) AS units) AS measured"
        guard !self.query.metric.needsUnitValues else {
            return "SELECT segment, arm, x, y, count(*) FROM \(values) GROUP BY segment, arm, x, y"
        }
        let (x, y) = self.isClickHouse ? ("toDecimal128(x, 0)", "toDecimal128(y, 0)") : ("x", "y")
        return """
            SELECT segment, arm, count(*), \(self.aggregate("count", "x", if: "x <> 0")), \(self.aggregate("count", "y", if: "y <> 0")),
                sum(\(x)), sum(\(y)), sum(\(x) * x), sum(\(y) * y), sum(\(x) * y)
            FROM \(values) GROUP BY segment, arm
            """
    }

    /// `MetricReader.value` of the totals `t0` to `t3`.
    private var value: (x: String, y: String) {
        let (metric, limit, scale) = (self.query.metric, MetricReader.limit, EventTotal.scale)
        let cap = MetricReader(metric, events: []).cap
        func least(_ value: String, _ bound: Int64) -> String {
            "least(\(value), \(self.number(bound)))"
        }
        func limited(_ value: String) -> String {
            least("greatest(\(value), \(self.number(-limit)))", limit)
        }
        func scaled(_ count: String) -> String { "\(least(count, limit / scale)) * \(scale)" }
        func ratio(_ x: String, per events: String) -> (String, String) {
            let most =
                "\(self.number(cap)) * \(least("greatest(\(events), 1)", limit / max(1, abs(cap)) + 1))"
            return (metric.cap == nil ? x : "least(\(x), \(most))", scaled(events))
        }
        let covariate =
            metric.covariate.isEmpty
            ? self.number(0)
            : limited("\(self.isClickHouse ? "intDiv" : "div")(t3, greatest(t2, 1))")
        return switch metric.aggregation {
        case .share: (scaled(least("t0", 1)), covariate)
        case .count: (least(scaled("t0"), cap), covariate)
        case .sum: (least(limited("t1"), cap), covariate)
        case .mean: ratio(limited("t1"), per: "t0")
        case .rate: ratio(scaled("t0"), per: "t2")
        }
    }

    // MARK: Units

    /// The member events and the outcomes.
    ///
    /// It is no subquery, because ClickHouse would then send the rows of all shards to one server, instead of their sums.
    private var events: String {
        """
        \(self.table) WHERE \(self.query.members.period) AND \(self.unit.isPresent)
            AND (\(self.isMember) OR \(self.dialect.filters(self.query.outcomes))) AND NOT \(self.erased.condition(in: self.dialect))
        """
    }

    private var unit: UnitColumn {
        UnitColumn(isByCompany: self.query.isByCompany, in: self.query.members.stream)
    }
    private var isMember: String { self.dialect.filters(self.query.members) }
    /// The time of a member event.
    private var entry: String { "CASE WHEN \(self.isMember) THEN time_ms ELSE \(self.never) END" }
    private var label: String { self.bytewise(self.query.dimension.column) }
    /// The variation of the member events.
    private var served: String {
        self.arm(of: self.bytewise("variation"), if: "\(self.entry) < \(self.never)")
    }

    /// Each unit once, in the segment of its first member event.
    private var wholeUnits: String {
        let hasWindow = self.query.events.contains { self.query.window(of: $0) != nil }
        let source =
            self.isClickHouse || !hasWindow
            ? self.events
            : "(SELECT *, min(\(self.entry)) OVER (PARTITION BY \(self.unit.name)) AS start FROM \(self.events)) AS timed"
        let segment =
            self.query.dimension == .total ? self.blank : self.first(self.label, by: self.entry)
        return """
            SELECT \(segment) AS segment, \(self.served) AS arm, \(self.totals { "\($1) AS t\($0)" })
            FROM \(source) GROUP BY \(self.unit.name) HAVING min(\(self.entry)) < \(self.query.joinedBefore.milliseconds)
            """
    }

    /// Each unit in each of its segments; its first one, `home`, also gets the events without a segment.
    private var splitUnits: String {
        let cells = """
            (SELECT \(self.unit.name) AS unit, \(self.label) AS label, min(\(self.entry)) AS entered, \(self.served) AS seen,
                \(self.totals { "\($1) AS c\($0)" })
            FROM \(self.events) GROUP BY \(self.unit.name), \(self.label)) AS cells
            """
        let rank = "if(label = '', \(self.number(2 * CohortQuery.never)), entered)"
        let over = self.isClickHouse ? "" : " OVER own"
        let ofUnit = """
            min(entered)\(over) AS joined, \(self.arm(of: "seen", if: "entered < \(self.never)", over)) AS arm,
            \(self.totals { index, _ in "\(self.sum("c\(index)", if: "label = ''", over)) AS loose\(index)" })
            """
        let source =
            self.isClickHouse
            ? """
            (SELECT \(ofUnit), \(self.first("label", by: rank)) AS home, groupArray(label) AS labels,
                \(self.totals { index, _ in "groupArray(c\(index)) AS list\(index)" })
            FROM \(cells) GROUP BY unit) ARRAY JOIN labels AS segment, \(self.totals { index, _ in "list\(index) AS own\(index)" })
            """
            : """
            (SELECT \(ofUnit), first_value(label) OVER own AS home, label AS segment, \(self.totals { index, _ in "c\(index) AS own\(index)" })
            FROM \(cells) WINDOW own AS (PARTITION BY unit ORDER BY label = '', entered, label
                ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING)) AS spread
            """
        let totals = self.totals { index, _ in
            "own\(index) + CASE WHEN segment = home AND home <> '' THEN loose\(index) ELSE 0 END AS t\(index)"
        }
        return
            "SELECT segment, arm, \(totals) FROM \(source) WHERE joined < \(self.query.joinedBefore.milliseconds) AND (segment <> '' OR home = '')"
    }

    /// A column for each total that the metric reads, given its position and its sum over events.
    private func totals(_ column: (Int, String) -> String) -> String {
        self.query.totals.enumerated().compactMap { index, total in
            total.map { column(index, self.sum(of: $0.column, in: $0.name)) }
        }.joined(separator: ", ")
    }

    private func sum(of column: String, in event: String) -> String {
        let counts =
            "name = \(self.dialect.literal(event))"
            + (self.query.candidates.from > self.query.members.from
                ? " AND time_ms >= \(self.query.candidates.from.milliseconds)" : "")
        guard let window = self.query.window(of: event) else { return self.sum(column, if: counts) }
        guard self.isClickHouse else {
            return self.sum(
                column,
                if: "\(counts) AND time_ms >= start AND time_ms - start < \(window)"
            )
        }
        // Without a join: a unit collects its outcomes, and then drops those outside its window.
        return """
            arraySum(arrayMap((v, t, f) -> if(t >= f AND t - f < \(window), v, 0), groupArrayIf(\(column), \(counts)), \
            groupArrayIf(time_ms, \(counts)), arrayResize([min(\(self.entry))], length(groupArrayIf(time_ms, \(counts))), min(\(self.entry)))))
            """
    }

    /// The one variation of some rows, or that they are mixed.
    private func arm(of column: String, if condition: String, _ over: String = "") -> String {
        guard self.query.members.needsVariation else { return self.blank }
        let (lowest, highest) = (
            self.aggregate("min", column, if: condition) + over,
            self.aggregate("max", column, if: condition) + over
        )
        return "CASE WHEN \(lowest) = \(highest) THEN \(lowest) ELSE '\(UnitGroup.mixed)' END"
    }

    // MARK: Dialects

    private var isClickHouse: Bool { self.dialect == .clickHouse }
    private var never: String { self.number(CohortQuery.never) }
    private var blank: String { self.isClickHouse ? "materialize('')" : "''::text" }

    private func bytewise(_ text: String) -> String {
        self.isClickHouse ? text : #"\#(text) COLLATE "C""#
    }

    /// The text with the lowest rank, and among those the lowest one; an offset gives all ranks 19 digits.
    private func first(_ text: String, by rank: String) -> String {
        let digits = "\(rank) + \(self.number(CohortQuery.never))"
        return self.isClickHouse
            ? "substring(min(concat(toString(\(digits)), \(text))), 20)"
            : "substr(min((\(digits))::text || \(text)), 20)"
    }

    private func number(_ value: Int64) -> String {
        self.isClickHouse ? "toInt64(\(value))" : "\(value)"
    }

    private func aggregate(_ function: String, _ column: String, if condition: String) -> String {
        self.isClickHouse
            ? "\(function)If(\(column), \(condition))"
            : "\(function)(\(column)) FILTER (WHERE \(condition))"
    }

    private func sum(_ column: String, if condition: String, _ over: String = "") -> String {
        let sum = self.aggregate("sum", column, if: condition) + over
        return self.isClickHouse ? sum : "coalesce(\(sum), 0)"
    }
}
