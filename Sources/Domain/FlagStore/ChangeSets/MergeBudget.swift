internal import Flags
internal import Merging

/// Bounds the merges of one log entry, in about the time that one ID of a segment takes; the changes beyond it conflict by field.
struct MergeBudget: Sendable {
    private static let unitsMax = 60_000
    /// The cost of any merge.
    private static let fixedUnits = 100

    private var units = Self.unitsMax
    /// The merges that it had no room for.
    private(set) var refusals = 0

    var isSpent: Bool { self.units < Self.fixedUnits }

    /// - Parameter steps: the earlier schedules that are applied to the flag first.
    mutating func spend(on flag: Flag, steps: [ChangeSet] = []) -> Bool {
        let targeting = flag.targeting
        let rows = targeting.rules.count + targeting.targets.count
        let values =
            targeting.overrides.count + targeting.targets.reduce(0) { $0 + $1.values.count }
            + targeting.rules.flatMap(\.clauses).reduce(0) { $0 + $1.values.count }
        let replanned = steps.compactMap(\.intent).reduce(0) { $0 + values + rows + $1.count }
        // Each ID of a flag is also ranked.
        return self.spend(
            5 * values + rows * rows / 8 + replanned + steps.count
                * (1 + (targeting.overrides.count + rows) / 4)
        )
    }

    mutating func spend(on segment: SegmentDefinition) -> Bool {
        self.spend(
            segment.included.count + segment.excluded.count
                + segment.rules.joined().reduce(0) { $0 + $1.values.count }
        )
    }

    /// For a patch, whose IDs are only looked up.
    mutating func spend(on patch: SegmentPatch) -> Bool {
        self.spend((patch.count + patch.awaited.count) / 16, fixed: 1)
    }

    /// For a patch that is applied to a list with some IDs.
    mutating func spend(searching count: Int) -> Bool { self.spend(count / 8, fixed: 1) }

    /// For a set whose IDs are only looked up, before they are read.
    mutating func spend(reading set: ChangeSet) -> Bool {
        self.spend(Int(set.bytes / 640), fixed: 1)
    }

    /// For a set whose parts are all stored again.
    mutating func spend(on set: ChangeSet) -> Bool { self.spend(set.count + Int(set.bytes / 256)) }

    private mutating func spend(_ units: Int, fixed: Int = Self.fixedUnits) -> Bool {
        guard units + fixed <= self.units else {
            self.refusals += 1
            return false
        }
        self.units -= units + fixed
        return true
    }
}
