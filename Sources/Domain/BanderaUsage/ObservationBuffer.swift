package import Flags

/// Observations that wait to be sent, merged by unit.
///
/// A full buffer rejects new units of all arms alike, and counts their events as dropped. Units leave in
/// the order of their arrival, and phases take turns. Bypasses get only half of the room, so that they
/// displace no exposures.
package struct ObservationBuffer: Sendable {
    private struct Key: Hashable {
        let environment: EnvironmentID
        let flag: FlagKey
        let phase: Revision

        func hash(into hasher: inout Hasher) {
            hasher.combine(self.phase)
            hasher.combine(self.flag)
        }
    }

    private struct Units {
        var records: [UInt64: UnitRecord] = [:]
        var order: ArraySlice<UInt64> = []
        var dropped: UInt64 = 0

        /// Whether the unit is known, or was added because there is room.
        mutating func admit(_ unit: UInt64, room: inout Int, leaving reserve: Int) -> Bool {
            if self.records.index(forKey: unit) != nil { return true }
            guard room > reserve else { return false }
            room -= 1
            self.order.append(unit)
            return true
        }
    }

    /// The number of units that it holds at most.
    package var capacity: Int
    /// The number of units, over all phases.
    package private(set) var count = 0
    private var phases: [Key: Units] = [:]
    private var turns: [Key] = []

    /// Creates an empty buffer.
    package init(capacity: Int) { self.capacity = capacity }

    /// Whether there is nothing to send.
    package var isEmpty: Bool { self.turns.isEmpty }

    /// Adds the events of one unit.
    package mutating func add(_ new: Observation, in environment: EnvironmentID) {
        let key = Key(environment: environment, flag: new.phase.flag, phase: new.phase.id)
        let reserve = new.isBypass ? self.capacity / 2 : 0
        self.change(key) { units, room in
            guard units.admit(new.unit, room: &room, leaving: reserve) else {
                units.dropped &+= new.total.count
                return
            }
            new.add(to: &units.records[new.unit, default: UnitRecord()])
        }
    }

    /// Adds a report, and returns the number of its events that there was no room for.
    @discardableResult
    package mutating func add(_ report: Observations) -> UInt64 {
        guard !report.rows.isEmpty || report.dropped > 0 else { return 0 }
        let key = Key(environment: report.environment, flag: report.flag, phase: report.phase)
        var lost = report.eventCount
        let half = self.capacity / 2
        self.change(key) { units, room in
            for row in report.rows
            where units.admit(row.unit, room: &room, leaving: row.record.isBypass ? half : 0) {
                units.records[row.unit, default: UnitRecord()].mergePending(row.record)
                lost &-= row.record.eventCount
            }
            units.dropped &+= report.dropped &+ lost
        }
        return lost
    }

    /// Counts events of a phase as dropped.
    package mutating func drop(_ count: UInt64, of phase: CompiledPhase, in place: EnvironmentID) {
        self.add(
            Observations(environment: place, flag: phase.flag, phase: phase.id, dropped: count)
        )
    }

    private mutating func change(_ key: Key, _ body: (inout Units, _ room: inout Int) -> Void) {
        guard self.turns.count < UsageLimits.phasesPendingMax || self.phases[key] != nil else {
            return
        }
        var room = self.capacity - self.count
        body(&self.phases[key, default: Units()], &room)
        self.count = self.capacity - room
        if self.phases.count > self.turns.count { self.turns.append(key) }
    }

    /// Removes units until they take `bytes` on the wire, or one unit more.
    package mutating func drain(bytes: Int = .max) -> [Observations] {
        var bytes = bytes
        return self.drain(spending: &bytes)
    }

    mutating func drain(spending bytes: inout Int) -> [Observations] {
        var reports: [Observations] = []
        while bytes > 0, !self.turns.isEmpty {
            let key = self.turns.removeFirst()
            guard var units = self.phases.removeValue(forKey: key) else { continue }
            var report = Observations(
                environment: key.environment,
                flag: key.flag,
                phase: key.phase
            )
            swap(&report.dropped, &units.dropped)
            // Upper bounds: a number takes at most 10 bytes.
            bytes -= 64 + key.environment.description.utf8.count + key.flag.rawValue.utf8.count
            while bytes > 0 || report.rows.isEmpty, let unit = units.order.popFirst(),
                let record = units.records.removeValue(forKey: unit)
            {
                report.rows.append(Observations.Row(unit: unit, record: record))
                bytes -= 18 + 20 * record.totals.count
                bytes -= 16 + 10 * record.values.entries.count
                if !record.labels.isEmpty {
                    bytes -= record.labels.all.reduce(0) { $0 + $1.utf8.count + 4 }
                }
                if !record.timeline.isEmpty { bytes -= 8 + 28 * record.timeline.entries.count }
            }
            self.count -= report.rows.count
            reports.append(report)
            guard !units.order.isEmpty else { continue }
            self.phases[key] = units
            self.turns.append(key)
        }
        return reports
    }
}

extension UnitRecord {
    fileprivate mutating func mergePending(_ other: UnitRecord) {
        self.merge(other)
        self.timeline.compact(to: ExperimentLimits.pendingTimesPerUnitMax)
    }
}

extension Observations {
    /// What to report instead if these rows cannot be delivered.
    package var asDropped: Observations {
        var report = self
        (report.rows, report.dropped) = ([], self.eventCount)
        return report
    }
}
