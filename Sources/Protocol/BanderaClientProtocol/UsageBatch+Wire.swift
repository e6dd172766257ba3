internal import BanderaWire
internal import CServiceMessages
internal import Flags

extension UsageBatch: WireStruct {
    static func initialize(_ message: UnsafeMutablePointer<Bandera__Flags__V1__UsageBatch>?) {
        bandera__flags__v1__usage_batch__init(message)
    }

    func fill(_ message: inout Bandera__Flags__V1__UsageBatch, in arena: Arena) {
        message.node = self.node
        message.table = arena.usage(self.rows, sketches: self.sketches)
        message.n_denied = self.denied.count
        message.denied = arena.messages(self.denied)
        message.n_reads = self.reads.count
        message.reads = arena.messages(self.reads)
        message.n_deliveries = self.deliveries.count
        message.deliveries = arena.messages(self.deliveries)
        message.dropped = self.dropped
        message.n_observations = self.observations.count
        message.observations = arena.messages(self.observations)
        message.is_public = self.isPublic ? 1 : 0
        message.n_marks = self.marks.count
        message.marks = arena.messages(self.marks)
        message.n_uncounted = self.uncounted.count
        message.uncounted = arena.messages(self.uncounted)
    }

    init(_ message: UnsafePointer<Bandera__Flags__V1__UsageBatch>) throws(WireError) {
        let raw = message.pointee
        let (rows, sketches) = try readUsage(raw.table)
        self.init(
            node: raw.node,
            rows: rows,
            sketches: sketches,
            denied: try readMessages(
                raw.n_denied,
                raw.denied,
                max: ListMax.callCount,
                "denied"
            ),
            reads: try readMessages(raw.n_reads, raw.reads, max: ListMax.callCount, "reads"),
            deliveries: try readMessages(
                raw.n_deliveries,
                raw.deliveries,
                max: ListMax.deliveryReport,
                "deliveries"
            ),
            dropped: raw.dropped
        )
        self.observations = try readObservations(raw.n_observations, raw.observations)
        self.isPublic = raw.is_public != 0
        self.marks = try readMessages(raw.n_marks, raw.marks, max: ListMax.eventMarks, "marks")
        self.uncounted = try readMessages(
            raw.n_uncounted,
            raw.uncounted,
            max: ListMax.uncountedEvents,
            "uncounted"
        )
    }
}

extension EventMarks: WireStruct {
    static func initialize(_ message: UnsafeMutablePointer<Bandera__Flags__V1__EventMarks>?) {
        bandera__flags__v1__event_marks__init(message)
    }

    func fill(_ message: inout Bandera__Flags__V1__EventMarks, in arena: Arena) {
        message.organization = arena.bytes(self.organization)
        message.table = self.table.rawValue
        message.based_on = self.revision.rawValue
        message.n_marks = 2 * self.marks.count
        message.marks = arena.numbers(self.marks.flatMap { [$0.key, $0.value] })
    }

    init(_ message: UnsafePointer<Bandera__Flags__V1__EventMarks>) throws(WireError) {
        let raw = message.pointee
        guard let table = Table(rawValue: raw.table), raw.n_marks.isMultiple(of: 2) else {
            throw WireError(code: .malformed, message: "marks need a known table, and pairs")
        }
        let numbers = UnsafeBufferPointer(start: raw.marks, count: raw.n_marks)
        self.init(
            organization: try raw.organization.identifier("organization"),
            table: table,
            revision: Revision(raw.based_on),
            marks: stride(from: 0, to: numbers.count, by: 2).map {
                Mark(key: numbers[$0], value: numbers[$0 + 1])
            }
        )
    }
}

/// Reads rows and sketches; absent means none.
func readUsage(
    _ message: UnsafeMutablePointer<RawUsageTable>?
) throws(WireError) -> (rows: [UsageRow], sketches: [UsageSketch]) {
    guard message != nil else { return ([], []) }
    let table = try UsageTableReader(message, cellWidth: 1)
    var rows: [UsageRow] = []
    try table.forEachRow { (head, cell, counts) throws(WireError) in
        rows.append(
            UsageRow(
                environment: EnvironmentID(
                    organization: try table.name(head.organization),
                    environment: try table.name(head.environment)
                ),
                flag: FlagKey(try table.name(head.flag)),
                variation: try table.name(head.variation),
                dimension: try UsageDimension(.init(rawValue: cell[0] & 7)),
                value: try table.name(cell[0] >> 3),
                start: Timestamp(milliseconds: head.start),
                counts: counts
            )
        )
    }
    let sketches = try table.sketches { (sketch) throws(WireError) in
        EnvironmentID(
            organization: try table.name(sketch.organization),
            environment: try table.name(sketch.environment)
        )
    }
    return (rows, sketches)
}

extension Arena {
    /// Builds rows and sketches; `nil` when there are none.
    func usage(
        _ rows: [UsageRow],
        sketches: [UsageSketch] = []
    ) -> UnsafeMutablePointer<RawUsageTable>? {
        guard !rows.isEmpty || !sketches.isEmpty else { return nil }
        var table = UsageTable()
        for row in rows {
            let head = UsageTable.Head(
                organization: table.number(of: row.environment.organization),
                environment: table.number(of: row.environment.environment),
                flag: table.number(of: row.flag.rawValue),
                variation: table.number(of: row.variation),
                start: row.start.milliseconds
            )
            let cell = table.number(of: row.value) << 3 | row.dimension.raw.rawValue
            table.add(head, UsageTable.Cell(cell, 0, 0, 0), row.counts)
        }
        return table.build(cellWidth: 1, sketches: sketches, ofOneEnvironment: false, in: self)
    }
}
