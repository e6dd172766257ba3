package import BanderaClientProtocol
package import Experiments
internal import FlagStore
package import Flags

/// A database that holds the raw events of all nodes.
///
/// All methods block their thread, and can be repeated after a failure.
package protocol EventEngine: Sendable {
    var dialect: SQLDialect { get }
    /// The events in a `FROM` clause, each once.
    var table: String { get }

    /// Creates and migrates the tables.
    func prepare() throws(EventError)
    /// Looks for problems that statements do not show.
    func inspect() throws(EventError) -> EngineState
    /// Inserts tab-separated rows, except those that it has.
    func insert(_ rows: [UInt8]) throws(EventError)
    /// Deletes events of a stream, or without a condition all that it has, and tells whether they are gone already.
    func delete(from stream: UInt64, where condition: String?) throws(EventError) -> Bool
    /// Visits the rows of a query; it fails unless it has read every event that was inserted before.
    func select(_ sql: String, _ visit: ([String]) throws(EventError) -> Void) throws(EventError)
    /// Reads a few events quickly; it can miss some, or repeat them.
    func glance(at columns: String, where condition: String) throws(EventError) -> [[String]]
    /// A query for the ID, the organization and the latest time of the streams that meet a condition.
    func streams(where condition: String) -> String
}

/// The result of inspecting an engine.
package struct EngineState: Sendable {
    /// Changes when the table of events is created anew or a server restarts, as at any restore.
    package var identity = ""
    /// With the details for the log.
    package var warnings: [EngineWarning: String] = [:]

    package init() {}
}

/// Events in an engine that no environment reads.
package struct UnknownStream: Sendable {
    package let id: UInt64
    package let organization: String
    package let newest: Timestamp

    /// The deletion of all its rows.
    package var deletion: Deletion { Deletion(stream: self.id, kind: .ended) }
}

extension EventEngine {
    /// Starts or continues a deletion, and tells whether the rows are gone.
    package func perform(_ deletion: Deletion) throws(EventError) -> Bool {
        let condition: String? =
            switch deletion.kind {
            case .erased(let events, _, _): events.condition(in: self.dialect)
            case .expired(let time): "time_ms < \(time)"
            case .ended: nil
            }
        return try self.delete(from: deletion.stream, where: condition)
    }

    /// The streams that it has beside these.
    package func streams(besides known: [UInt64]) throws(EventError) -> [UnknownStream] {
        var found: [UnknownStream] = []
        let list = ([0] + known).map(String.init).joined(separator: ",")
        try self.select(self.streams(where: "stream NOT IN (\(list))")) { row in
            guard row.count == 3, let id = UInt64(row[0]), let time = Int64(row[2]) else { return }
            found.append(
                UnknownStream(id: id, organization: row[1], newest: Timestamp(milliseconds: time))
            )
        }
        return found
    }

    /// A page of events, as a node would read it from its file.
    package func read(
        _ request: LocalEventsRequest,
        without erased: ErasedEvents
    ) throws(EventError) -> LocalEventsResponse {
        let (position, isNewestFirst) = (EventPosition(request.after), request.reading == .newest)
        let selection = request.selection.narrowed(to: position, isNewestFirst: isNewestFirst)
        let sql =
            "SELECT \(RawEvent.columns) FROM \(self.table) WHERE \(self.dialect.condition(selection)) AND NOT \(erased.condition(in: self.dialect))"
            + self.dialect.page(
                after: position,
                isNewestFirst: isNewestFirst,
                limit: Int(request.limit) + 1
            )
        var page = LocalEventsResponse()
        try self.select(sql) { columns throws(EventError) in
            page.events.append(try RawEvent(columns: columns))
        }
        if page.events.count > request.limit {
            page.events.removeLast()
            page.next = page.events.last?.position.description ?? ""
        }
        return page
    }

    /// The values of a metric in a cohort.
    package func values(
        of query: CohortQuery,
        without erased: ErasedEvents
    ) throws(EventError) -> CohortValues {
        var groups = CohortValues()
        try self.select(
            CohortSQL(query: query, dialect: self.dialect, table: self.table, erased: erased).text
        ) { columns throws(EventError) in
            let numbers = columns.dropFirst(2).compactMap { Int128($0) }
            guard numbers.count == (query.metric.needsUnitValues ? 3 : 8) else {
                throw EventError("the engine returned an unexpected row")
            }
            let group = UnitGroup(segment: columns[0], variation: columns[1])
            if let sums = MetricSums(numbers) {
                groups[group, default: GroupValues()].add(GroupValues(sums))
            } else {
                let value = (Int64(clamping: numbers[0]), Int64(clamping: numbers[1]))
                groups[group, default: GroupValues()].add(
                    value,
                    units: Int(clamping: numbers[2]),
                    keepsValue: true
                )
            }
        }
        return groups
    }
}
