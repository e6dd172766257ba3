/// The times of one unit's first exposure and of its outcomes.
///
/// Reports arrive in any order, so an outcome keeps its time and is judged again when an earlier exposure
/// arrives.
package struct UnitTimeline: Hashable, Sendable {
    /// Events of one kind at one time.
    package struct Entry: Hashable, Sendable {
        /// The kind above the time, so that entries sort by both.
        fileprivate let key: UInt64
        package fileprivate(set) var total: EventTotal

        /// The position of an event in the phase's events, or a result of `UnitTimeline.bypass(serving:)`.
        package var kind: Int { Int(self.key >> UnitTimeline.timeBits) }
        package var time: Timestamp {
            Timestamp(milliseconds: Int64(self.key & UnitTimeline.timeMax))
        }
        /// Whether it is an evaluation that bypassed the randomization.
        package var isBypass: Bool { self.kind >= ExperimentLimits.eventsMax }
    }

    /// The place of an entry relative to the conversion window.
    package enum Position: Sendable {
        case before, inside, after
    }

    private static let timeBits: UInt64 = 48
    private static let timeMax: UInt64 = 1 << Self.timeBits - 1
    /// Compaction keeps an entry for each kind and position.
    private static let entriesMax = 3 * (Self.bypass(serving: nil) + 1)

    /// Sorted by kind and time.
    package private(set) var entries: [Entry] = []
    /// The time of the first exposure, if there is one.
    package private(set) var exposedAt = Timestamp(milliseconds: 0)
    /// The cohort of the first exposure, which only the state machine sets.
    package var cohort: UInt32 = 0
    /// The arms of the first exposure, as in `UnitRecord.arms`.
    package private(set) var firstArms: UInt16 = 0

    package init() {}

    /// The kind of an evaluation that bypassed the randomization, and served the variation of an arm or of none.
    package static func bypass(serving arm: Int?) -> Int {
        ExperimentLimits.eventsMax + (arm ?? ExperimentLimits.armsMax)
    }

    /// Whether it has no times.
    package var isEmpty: Bool { self.firstArms == 0 && self.entries.isEmpty }

    /// Notes an exposure, and keeps the earliest one.
    package mutating func expose(to arms: UInt16, at time: Timestamp, cohort: UInt32 = 0) {
        let time = Timestamp(milliseconds: Int64(Self.bits(of: time)))
        guard arms != 0 else { return }
        if self.firstArms == 0 || time < self.exposedAt {
            (self.firstArms, self.exposedAt, self.cohort) = (arms, time, cohort)
        } else if time == self.exposedAt {
            self.firstArms |= arms
        }
    }

    /// Adds events of one kind.
    package mutating func add(_ total: EventTotal, kind: Int, at time: Timestamp) {
        let key = UInt64(kind) << Self.timeBits | Self.bits(of: time)
        let last = self.entries.lastIndex { $0.key <= key }
        if let last, self.entries[last].key == key {
            self.entries[last].total.add(total)
        } else {
            self.entries.insert(Entry(key: key, total: total), at: last.map { $0 + 1 } ?? 0)
        }
    }

    /// Adds another timeline of the same unit.
    package mutating func merge(_ other: UnitTimeline) {
        self.expose(to: other.firstArms, at: other.exposedAt, cohort: other.cohort)
        for entry in other.entries { self.add(entry.total, kind: entry.kind, at: entry.time) }
    }

    /// The place of an entry, for a window of so many milliseconds.
    package func position(of entry: Entry, window: Int64) -> Position {
        guard self.firstArms != 0, entry.time >= self.exposedAt else { return .before }
        return entry.time.milliseconds(since: self.exposedAt) <= window ? .inside : .after
    }

    /// Merges the entries that are closest in time until `count` are left.
    ///
    /// It never merges entries of different kinds or positions, so more can be left.
    package mutating func compact(to count: Int, window: Int64 = .max) {
        while self.entries.count > count {
            var closest: (index: Int, gap: UInt64)?
            for index in self.entries.indices.dropLast() {
                let (earlier, later) = (self.entries[index], self.entries[index + 1])
                guard earlier.kind == later.kind, later.key - earlier.key < closest?.gap ?? .max,
                    self.position(of: earlier, window: window)
                        == self.position(of: later, window: window)
                else { continue }
                closest = (index, later.key - earlier.key)
            }
            guard let index = closest?.index else { break }
            let earlier = self.entries.remove(at: index)
            self.entries[index].total.add(earlier.total)
        }
        // Releases the memory of a long report.
        if self.entries.capacity > 3 * max(count, self.entries.count) {
            self.entries = self.entries.map(\.self)
        }
    }

    private static func bits(of time: Timestamp) -> UInt64 {
        min(UInt64(clamping: time.milliseconds), Self.timeMax)
    }
}

/// The form of `Observations.timelines` in `flags.proto`, which the record store also uses.
extension UnitTimeline {
    /// Appends everything except the cohort.
    package func write(to numbers: inout [UInt64]) {
        numbers.append(UInt64(self.firstArms))
        if self.firstArms != 0 { numbers.append(Self.bits(of: self.exposedAt)) }
        numbers.append(UInt64(self.entries.count))
        for entry in self.entries {
            numbers.append(entry.key)
            entry.total.write(to: &numbers)
        }
    }

    /// Reads the next timeline; `nil` if the numbers are not one.
    package init?(reading numbers: inout some IteratorProtocol<UInt64>) {
        guard let arms = numbers.next(), arms >> ExperimentLimits.armsMax == 0,
            let time = arms == 0 ? 0 : numbers.next(), time <= Self.timeMax,
            let count = numbers.next(), count <= Self.entriesMax
        else { return nil }
        self.init()
        self.expose(to: UInt16(arms), at: Timestamp(milliseconds: Int64(time)))
        for _ in 0..<count {
            guard let key = numbers.next(), let total = EventTotal(reading: &numbers),
                key >> Self.timeBits <= Self.bypass(serving: nil),
                self.entries.last.map({ $0.key < key }) ?? true
            else { return nil }
            self.entries.append(Entry(key: key, total: total))
        }
    }
}
