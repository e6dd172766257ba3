package import BanderaClientProtocol
internal import Flags

extension RawEvent {
    /// The columns that `init(columns:)` reads.
    static let columns = """
        origin, seq, time_ms, name, flag, variation, revision, phase, user_id, company, plan, role, \
        region, occurrences, thousandths, metadata
        """

    init(columns: [String]) throws(EventError) {
        guard columns.count == 16, let time = Int64(columns[2]), let revision = UInt64(columns[6]),
            let phase = UInt64(columns[7]), let count = UInt64(columns[13]),
            let sum = Int64(columns[14])
        else { throw EventError("a row of feature_usage has other columns than Bandera wrote") }
        self.init(
            id: "\(columns[0])-\(columns[1])",
            time: Timestamp(milliseconds: time),
            name: columns[3],
            flag: columns[4],
            variation: columns[5],
            revision: Revision(revision),
            phase: Revision(phase),
            user: columns[8],
            company: columns[9],
            plan: columns[10],
            role: columns[11],
            region: columns[12],
            count: 0,
            value: 0
        )
        self.total = EventTotal(count: count, sum: sum)
        let metadata = columns[15] == "{}" ? nil : try? JSONReader.context(Array(columns[15].utf8))
        self.metadata = metadata ?? .object([])
    }

    /// Its place in the order of all events.
    package var position: EventPosition {
        EventPosition("\(self.time.milliseconds)-\(self.id)")
            ?? EventPosition(time: 0, origin: 0, sequence: 0)
    }
}
