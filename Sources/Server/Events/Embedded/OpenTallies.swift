internal import BanderaClientProtocol
internal import Flags
internal import SQLite
internal import Synchronization

/// The tallies of a node's file between the requests that first make them, and then fetch them.
package final class OpenTallies: Sendable {
    private struct Work {
        var tally = UnitTally()
        /// The time from which the rows are not added yet; `nil` once all are.
        var next: Timestamp?
        var usedAt = ContinuousClock.now
    }

    private let open = Mutex([String: Work]())
    private let rowsMax: Int

    /// - Parameter rowsMax: the rows that one request adds up.
    package init(rowsMax: Int? = nil) { self.rowsMax = rowsMax ?? EventLimits.talliedRowsMax }

    /// Frees the tallies that nobody fetches.
    package func expire() {
        self.open.withLock {
            $0 = $0.filter { .now - $1.usedAt < .seconds(EventLimits.statementSeconds / 4) }
        }
    }

    /// Does the next part of a tally.
    ///
    /// - Parameter visible: the rows that are not hidden, in SQL.
    func advance(
        _ request: LocalEventsRequest,
        in database: Database,
        visible: String,
        _ page: inout LocalEventsResponse
    ) throws {
        var work = try self.open.withLock { open in
            if let work = open.removeValue(forKey: request.after) { return work }
            guard request.after.isEmpty, open.count < EventLimits.openTalliesMax else {
                throw EventError("it adds up too many events at once")
            }
            return Work(next: request.selection.from)
        }
        if let start = work.next {
            work.next = try self.scan(
                request,
                from: start,
                in: database,
                visible: visible,
                &work.tally
            )
        }
        // Beyond the limit, the asking node refuses the query.
        if work.tally.cells.count > EventLimits.joinedUnitsMax { work.next = nil }
        if work.next == nil { work.tally.fill(&page) }
        page.isTallied = true
        guard work.next != nil || !work.tally.cells.isEmpty else { return }
        let id = "\(UInt64.random(in: 0 ... .max))"
        (page.next, work.usedAt) = (id, .now)
        self.open.withLock { [work] in $0[id] = work }
    }

    /// Adds rows in the order of their times, and returns the time of the next one.
    private func scan(
        _ request: LocalEventsRequest,
        from start: Timestamp,
        in database: Database,
        visible: String,
        _ tally: inout UnitTally
    ) throws -> Timestamp? {
        let sql = SQLDialect.sqlite
        var candidates = request.outcomes ?? request.selection
        let names = (exchange(&candidates.names, with: []) + ["", ""]).map { UnitTally.hash($0) }
        let earliest = exchange(&candidates.from, with: start).milliseconds
        let (isByCompany, members) = (request.isByCompany, sql.filters(request.selection))
        let units = UnitColumn(isByCompany: isByCompany, in: candidates.stream)
        // The last column first, so that SQLite reads the header of a row once.
        let columns = """
            thousandths, occurrences, time_ms, name, \(members), \(units.name),
            \(request.dimension.column), \(request.selection.needsVariation ? "variation" : "''")
            """
        var (room, time) = (self.rowsMax, Int64.min)
        var cells: [UnitTally.Cell] = []
        let (hasSegments, hasVariations, none) = (
            request.dimension != .total, request.selection.needsVariation, UnitTally.none
        )
        defer { tally.add(cells) }
        let isDone = try database.scan(
            columns,
            from:
                "feature_usage INDEXED BY by_time WHERE \(sql.condition(candidates)) AND \(visible)"
        ) { row in
            func hash(_ column: Int) -> Int64 { UnitTally.hash(row.bytes(column).span) }
            let previous = exchange(&time, with: row.integer(2))
            guard room > 0 || time == previous else { return false }
            room -= 1
            let (name, isMember, unit) = (
                hash(3), row.integer(4) != 0, isByCompany ? hash(5) : row.integer(5)
            )
            guard unit != units.nobody, isMember || name == names[0] || name == names[1] else {
                return true
            }
            var cell = UnitTally.Cell(
                unit: unit,
                segment: hasSegments ? tally.label(row.bytes(6)) : none,
                variation: hasVariations ? tally.label(row.bytes(7)) : none
            )
            if isMember { cell.joined = time }
            if name == names[0], time >= earliest {
                cell.totals.lowHalf = SIMD2(row.integer(1), row.integer(0))
            }
            if name == names[1], time >= earliest {
                cell.totals.highHalf = SIMD2(row.integer(1), row.integer(0))
            }
            cells.append(cell)
            if cells.count == HashIndex.batchSize {
                tally.add(cells)
                cells.removeAll(keepingCapacity: true)
            }
            return true
        }
        return isDone ? nil : Timestamp(milliseconds: time)
    }
}
