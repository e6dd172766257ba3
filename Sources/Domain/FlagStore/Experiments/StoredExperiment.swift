package import Flags

/// An experiment with the observations of its current phase.
package struct StoredExperiment: Hashable, Sendable {
    @Indirect package var experiment: Experiment
    /// Without units once the experiment has its final result.
    @Indirect package var data: PhaseData

    /// Creates an experiment without observations.
    package init(_ experiment: Experiment) {
        self.experiment = experiment
        self.data = PhaseData(experiment.plan)
    }

    /// Removes the units, and keeps the counts of late and dropped events.
    mutating func removeUnits() {
        var data = PhaseData(self.experiment.plan)
        (data.lateEvents, data.droppedEvents) = (self.data.lateEvents, self.data.droppedEvents)
        self.data = data
    }
}

/// A change of a `StoredExperiment`, for the record store.
package enum ExperimentEffect: Hashable, Sendable {
    indirect case changed(Experiment)
    /// The new records of some units, and the new totals of late and dropped events.
    case observed(Revision, [Observations.Row], late: UInt64, dropped: UInt64)
    case unitsRemoved(Revision)
    /// The experiment is no longer among the last ones that the store keeps.
    case forgotten(Revision)
}

extension StateDigest {
    mutating func feed(_ stored: StoredExperiment) {
        self.feed(stored.experiment.document)
        self.feed(stored.data.lateEvents)
        self.feed(stored.data.droppedEvents)
        // A sum, because the units have no order.
        var sum: UInt64 = 0
        stored.data.forEachUnit { unit, record in
            var digest = StateDigest()
            digest.feed(unit)
            digest.feed(UInt64(record.arms))
            for total in record.totals {
                digest.feed(total.count)
                digest.feed(UInt64(bitPattern: total.sum))
            }
            for number in record.timeline.storedNumbers { digest.feed(number) }
            for number in record.storedDetails { digest.feed(number) }
            for slice in record.labels.slices { digest.feed(slice.document) }
            sum &+= digest.value
        }
        self.feed(sum)
    }
}

extension UnitTimeline {
    /// The cohort and the form on the wire; nothing if the timeline is empty.
    package var storedNumbers: [UInt64] {
        guard !self.isEmpty else { return [] }
        var numbers = [UInt64(self.cohort)]
        self.write(to: &numbers)
        return numbers
    }

    /// Reads `storedNumbers` of a timeline that is not empty.
    package init?(storedNumbers: [UInt64]) {
        var numbers = storedNumbers.makeIterator()
        guard let cohort = numbers.next().flatMap(UInt32.init(exactly:)) else { return nil }
        self.init(reading: &numbers)
        guard numbers.next() == nil else { return nil }
        self.cohort = cohort
    }
}

extension UnitRecord {
    /// The clock and the values, each list after its length; nothing without a clock.
    package var storedDetails: [UInt64] {
        guard let clock = self.clock else { return [] }
        var totals: [UInt64] = []
        for total in clock.earlierTotals { total.write(to: &totals) }
        return [UInt64(clock.first), UInt64(clock.minute)]
            + [totals, clock.earlierValues.entries, self.values.entries].flatMap {
                [UInt64($0.count)] + $0
            }
    }

    /// Reads `storedDetails` of a record that has a clock, and returns whether they are valid.
    package mutating func restore(details: [UInt64]) -> Bool {
        var rest = details.dropFirst(2)
        func list() -> [UInt64]? {
            guard let count = rest.popFirst(), count <= rest.count else { return nil }
            defer { rest = rest.dropFirst(Int(count)) }
            return Array(rest.prefix(Int(count)))
        }
        guard let totals = list(), totals.count.isMultiple(of: 2),
            let earlier = list().flatMap(ValueCounts.init(entries:)),
            let values = list().flatMap(ValueCounts.init(entries:)), rest.isEmpty,
            let first = UInt32(exactly: details[0]), let minute = UInt32(exactly: details[1])
        else { return false }
        var (clock, numbers) = (UnitClock(milliseconds: 0), totals.makeIterator())
        (clock.first, clock.minute, clock.earlierValues) = (first, minute, earlier)
        while let total = EventTotal(reading: &numbers) { clock.earlierTotals.append(total) }
        (self.clock, self.values) = (clock, values)
        return true
    }
}
