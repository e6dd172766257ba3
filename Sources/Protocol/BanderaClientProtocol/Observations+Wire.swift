internal import BanderaWire
internal import CBanderaMessages
internal import Flags

extension Observations: WireStruct {
    static func initialize(_ message: UnsafeMutablePointer<Bandera__Flags__V1__Observations>?) {
        bandera__flags__v1__observations__init(message)
    }

    func fill(_ message: inout Bandera__Flags__V1__Observations, in arena: Arena) {
        var numbers: [UInt64] = []
        for row in self.rows { row.record.write(to: &numbers) }
        message.flag = arena.flagID(self.environment, self.flag)
        message.phase = self.phase.rawValue
        message.n_units = self.rows.count
        message.units = arena.numbers(self.rows.map(\.unit))
        message.n_rows = numbers.count
        message.rows = arena.numbers(numbers)
        message.dropped = self.dropped
    }

    init(_ message: UnsafePointer<Bandera__Flags__V1__Observations>) throws(WireError) {
        let raw = message.pointee
        self.init(
            environment: try readPlace(of: raw.flag),
            flag: try readKey(of: raw.flag),
            phase: Revision(raw.phase),
            dropped: raw.dropped
        )
        var numbers = UnsafeBufferPointer(start: raw.rows, count: raw.n_rows).makeIterator()
        for unit in UnsafeBufferPointer(start: raw.units, count: raw.n_units) {
            guard let record = UnitRecord(reading: &numbers) else {
                throw WireError(code: .malformed, message: "an observed unit has no valid row")
            }
            self.rows.append(Row(unit: unit, record: record))
        }
        guard numbers.next() == nil else {
            throw WireError(code: .malformed, message: "observations have more rows than units")
        }
    }
}

extension UnitRecord {
    fileprivate func write(to numbers: inout [UInt64]) {
        numbers.append(UInt64(self.arms))
        let mask = numbers.count
        numbers.append(0)
        for (event, total) in self.totals.enumerated() where total.count > 0 {
            numbers[mask] |= 1 << event
            numbers.append(total.count)
            numbers.append(UInt64(bitPattern: (total.sum << 1) ^ (total.sum >> 63)))
        }
    }

    fileprivate init?(reading numbers: inout UnsafeBufferPointer<UInt64>.Iterator) {
        guard let arms = numbers.next(), arms >> ExperimentLimits.armsMax == 0,
            var events = numbers.next(), events >> ExperimentLimits.eventsMax == 0
        else { return nil }
        self.init(arms: UInt16(arms))
        while events != 0 {
            guard let count = numbers.next(), let zigzag = numbers.next() else { return nil }
            let sum = Int64(zigzag >> 1) ^ -Int64(zigzag & 1)
            self.add(EventTotal(count: count, sum: sum), to: events.trailingZeroBitCount)
            events &= events - 1
        }
    }
}

/// Reads the observations of a report or a batch.
func readObservations(
    _ count: Int,
    _ array: UnsafeMutablePointer<UnsafeMutablePointer<Bandera__Flags__V1__Observations>?>?
) throws(WireError) -> [Observations] {
    try readMessages(count, array, max: ListMax.observations, "observations")
}
