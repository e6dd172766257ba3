package import BanderaClientProtocol
package import Experiments
internal import Flags

/// A database that holds the raw events of all nodes.
///
/// All methods block their thread, and can be repeated after a failure.
package protocol EventEngine: Sendable {
    var dialect: SQLDialect { get }
    /// The events in a `FROM` clause, each once.
    var table: String { get }

    /// Creates and migrates the tables.
    func prepare() throws(EventError)
    /// Inserts tab-separated rows, except those that it has.
    func insert(_ rows: [UInt8]) throws(EventError)
    /// Deletes events.
    func delete(where condition: String) throws(EventError)
    /// Deletes everything of a stream.
    func remove(stream: UInt64) throws(EventError)
    /// Visits the rows of a query.
    func select(_ sql: String, _ visit: ([String]) throws(EventError) -> Void) throws(EventError)
    /// A query with `segment`, `arm` and `t0` to `t3` for each unit, given the conditions of both selections.
    func units(of query: CohortQuery, members: String, outcomes: String) -> String
}

extension EventEngine {
    /// Does a duty.
    package func perform(_ duty: EngineDuty) throws(EventError) {
        switch duty {
        case .insert(let rows, _, _): if !rows.isEmpty { try self.insert(rows) }
        case .erase(let condition, _, _): try self.delete(where: condition)
        case .expire(let stream, let time):
            try self.delete(where: "stream = \(stream) AND time_ms < \(time)")
        case .remove(let stream): try self.remove(stream: stream)
        }
    }

    /// A page of events, as a node would read it from its file.
    package func read(
        _ request: LocalEventsRequest,
        without erasures: [Erasure]
    ) throws(EventError) -> LocalEventsResponse {
        let (position, isNewestFirst) = (EventPosition(request.after), request.reading == .newest)
        let selection = request.selection.narrowed(to: position, isNewestFirst: isNewestFirst)
        let sql =
            "SELECT \(RawEvent.columns) FROM \(self.table) WHERE \(self.dialect.condition(selection, without: erasures))"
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

    /// The number of units in each group.
    package func groups(
        of query: CohortQuery,
        without erasures: [Erasure]
    ) throws(EventError) -> [UnitGroup: Int] {
        let hasUnit = " AND \(CohortQuery.unitColumns(isByCompany: query.isByCompany).text) <> ''"
        let units = self.units(
            of: query,
            members: self.dialect.condition(query.members, without: erasures) + hasUnit,
            outcomes: self.dialect.condition(query.outcomes, without: erasures) + hasUnit
        )
        var groups: [UnitGroup: Int] = [:]
        try self.select(query.grouping(units)) { columns throws(EventError) in
            let numbers = columns.dropFirst(2).compactMap { Int128($0).map(Int64.init(clamping:)) }
            guard numbers.count == 5 else {
                throw EventError("the engine returned an unexpected row")
            }
            groups[UnitGroup(columns[0], columns[1], SIMD4(numbers[..<4])), default: 0] += Int(
                numbers[4]
            )
        }
        return groups
    }
}
