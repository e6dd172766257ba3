package import BanderaWire
package import CBanderaMessages
package import Flags

extension Observations: WireStruct {
    package static func initialize(
        _ message: UnsafeMutablePointer<Bandera__Flags__V1__Observations>?
    ) {
        bandera__flags__v1__observations__init(message)
    }

    package func fill(_ message: inout Bandera__Flags__V1__Observations, in arena: Arena) {
        var numbers: [UInt64] = []
        for row in self.rows { row.record.write(to: &numbers) }
        message.flag = arena.flagID(self.environment, self.flag)
        message.phase = self.phase.rawValue
        message.n_units = self.rows.count
        message.units = arena.numbers(self.rows.map(\.unit))
        message.n_rows = numbers.count
        message.rows = arena.numbers(numbers)
        message.dropped = self.dropped
        self.fillDetails(&message, in: arena)
        guard self.rows.contains(where: { !$0.record.timeline.isEmpty }) else { return }
        var timelines: [UInt64] = []
        for row in self.rows { row.record.timeline.write(to: &timelines) }
        message.n_timelines = timelines.count
        message.timelines = arena.numbers(timelines)
    }

    private func fillDetails(_ message: inout Bandera__Flags__V1__Observations, in arena: Arena) {
        guard self.rows.contains(where: { !$0.record.labels.isEmpty || !$0.record.values.isEmpty })
        else { return }
        var (labels, details) = ([String](), [UInt64]())
        var positions: [[UInt8]: UInt64] = [[]: 0]
        for record in self.rows.lazy.map(\.record) {
            for label in record.labels.all {
                let bytes = Array(label.utf8)
                if positions[bytes] == nil {
                    labels.append(label)
                    positions[bytes] = UInt64(labels.count)
                }
                details.append(positions[bytes] ?? 0)
            }
            details.append(UInt64(record.values.entries.count))
            details += record.values.entries
        }
        (message.n_labels, message.labels) = (labels.count, arena.strings(labels))
        (message.n_details, message.details) = (details.count, arena.numbers(details))
    }

    package init(_ message: UnsafePointer<Bandera__Flags__V1__Observations>) throws(WireError) {
        let raw = message.pointee
        self.init(
            environment: try readPlace(of: raw.flag),
            flag: try readKey(of: raw.flag),
            phase: Revision(raw.phase),
            dropped: raw.dropped
        )
        var numbers = UnsafeBufferPointer(start: raw.rows, count: raw.n_rows).makeIterator()
        var times = UnsafeBufferPointer(start: raw.timelines, count: raw.n_timelines).makeIterator()
        var details = UnsafeBufferPointer(start: raw.details, count: raw.n_details).makeIterator()
        let labels =
            [""]
            + (try readStrings(
                raw.n_labels,
                raw.labels,
                max: UnitLabels.kinds.count * max(1, raw.n_units),
                byteCountMax: ExperimentLimits.labelBytesMax,
                "labels"
            ))
        for unit in UnsafeBufferPointer(start: raw.units, count: raw.n_units) {
            guard var record = UnitRecord(reading: &numbers),
                let timeline = raw.n_timelines == 0
                    ? UnitTimeline() : UnitTimeline(reading: &times),
                raw.n_details == 0 || record.readDetails(from: &details, labels: labels)
            else {
                throw WireError(code: .malformed, message: "an observed unit has no valid row")
            }
            record.timeline = timeline
            self.rows.append(Row(unit: unit, record: record))
        }
        guard numbers.next() == nil, times.next() == nil, details.next() == nil else {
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
            total.write(to: &numbers)
        }
    }

    /// Returns whether the next numbers are valid details.
    fileprivate mutating func readDetails(
        from numbers: inout UnsafeBufferPointer<UInt64>.Iterator,
        labels: [String]
    ) -> Bool {
        var (texts, entries) = ([String](), [UInt64]())
        for _ in UnitLabels.kinds {
            guard let position = numbers.next(), position < labels.count else { return false }
            texts.append(labels[Int(position)])
        }
        guard let count = numbers.next() else { return false }
        while entries.count < count, let entry = numbers.next() { entries.append(entry) }
        guard entries.count == count, let values = ValueCounts(entries: entries) else {
            return false
        }
        (self.labels, self.values) = (UnitLabels(texts: texts), values)
        return true
    }

    fileprivate init?(reading numbers: inout UnsafeBufferPointer<UInt64>.Iterator) {
        guard let arms = numbers.next(), arms >> ExperimentLimits.armsMax == 0,
            var events = numbers.next(), events >> ExperimentLimits.eventsMax == 0
        else { return nil }
        self.init(arms: UInt16(arms))
        while events != 0 {
            guard let total = EventTotal(reading: &numbers) else { return nil }
            self.add(total, to: events.trailingZeroBitCount)
            events &= events - 1
        }
    }
}

/// Reads the observations of a report or a batch.
package func readObservations(
    _ count: Int,
    _ array: UnsafeMutablePointer<UnsafeMutablePointer<Bandera__Flags__V1__Observations>?>?
) throws(WireError) -> [Observations] {
    try readMessages(count, array, max: ListMax.observations, "observations")
}
