/// What happened when, in as many intervals as can be shown.
extension DrillRecording {
    private static let intervalsMax = 120
    /// Lengths that people can read, in slots.
    private static let lengths = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000]

    /// The intervals, one of which begins with the first fault.
    package func series(until end: UInt64) -> [DrillReport.Interval] {
        // The last slot may not be over.
        let count = min(
            self.slots.count,
            Int((max(end, self.startedAt) - self.startedAt) / Self.slotNanoseconds)
        )
        let length = Self.lengths.first { count / $0 < Self.intervalsMax } ?? Self.lengths[0]
        let milliseconds = Double(Self.slotNanoseconds / 1_000_000)
        let origin = Int(
            ((self.injectedAt ?? self.startedAt) - self.startedAt + Self.slotNanoseconds / 2)
                / Self.slotNanoseconds
        )
        var intervals: [DrillReport.Interval] = []
        var first = origin % length
        while first + length <= count {
            intervals.append(
                Self.interval(
                    self.slots[first..<first + length],
                    at: Double(first - origin) * milliseconds,
                    length: Double(length) * milliseconds
                )
            )
            first += length
        }
        return intervals
    }

    private static func interval(
        _ slots: ArraySlice<Slot>,
        at moment: Double,
        length: Double
    ) -> DrillReport.Interval {
        var interval = DrillReport.Interval(at: moment, length: length)
        var latencies: [UInt32] = []
        for slot in slots {
            interval.acknowledged += slot.acknowledged
            interval.retried += slot.retried
            interval.failed += slot.failed
            interval.evaluated += slot.evaluated
            interval.evaluationsFailed += slot.evaluationsFailed
            interval.pushed += slot.pushed
            latencies += slot.latencies
        }
        latencies.sort()
        if let longest = latencies.last {
            interval.medianLatency = Double(latencies[latencies.count / 2] / 10) / 100
            interval.maxLatency = Double(longest / 10) / 100
        }
        return interval
    }
}
