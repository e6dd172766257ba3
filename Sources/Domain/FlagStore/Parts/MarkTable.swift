internal import BanderaUsage
package import Flags
internal import HashTreeCollections

/// The marks of one usage batch in one table, with the time of the batch.
package struct StoredMarks: Hashable, Sendable {
    package let marks: EventMarks
    package let time: Timestamp

    package init(_ marks: EventMarks, time: Timestamp) {
        self.marks = marks
        self.time = time
    }
}

/// The recent marks of one table of an organization, bounded in time and number.
///
/// Marks expire batch by batch, so that the record store needs one row per batch, not one per mark.
package struct MarkTable: Sendable {
    private struct Entry {
        let value: UInt64
        let revision: Revision
        let time: Timestamp
    }

    private var entries: TreeDictionary<UInt64, Entry> = [:]
    /// A queue that is cheap to copy: its positions begin at `first`.
    private var batches: TreeDictionary<Int, StoredMarks> = [:]
    private var first = 0
    private(set) var count = 0

    /// Creates an empty table.
    package init() {}

    /// The oldest first.
    var all: [StoredMarks] { (0..<self.batches.count).compactMap { self.batches[self.first + $0] } }

    /// The value of a mark that has not expired.
    package func value(of key: UInt64, now: Timestamp) -> UInt64? {
        guard let entry = self.entries[key],
            now.milliseconds &- entry.time.milliseconds < UsageLimits.markMilliseconds
        else { return nil }
        return entry.value
    }

    /// Whether one of the keys was written after the marks' revision.
    func conflicts(with marks: EventMarks) -> Bool {
        marks.marks.contains { self.entries[$0.key]?.revision ?? .zero > marks.revision }
    }

    /// Adds the marks of a later revision.
    package mutating func add(_ stored: StoredMarks) {
        for mark in stored.marks.marks {
            self.entries[mark.key] = Entry(
                value: mark.value,
                revision: stored.marks.revision,
                time: stored.time
            )
        }
        self.batches[self.first + self.batches.count] = stored
        self.count += stored.marks.marks.count
    }

    /// Removes the batches that are too old or too many, and returns their marks.
    @discardableResult
    package mutating func expire(at now: Timestamp) -> [EventMarks] {
        var expired: [EventMarks] = []
        while let oldest = self.batches[self.first] {
            // A negative age means that the time was corrected.
            let age = now.milliseconds &- oldest.time.milliseconds
            guard
                self.count > UsageLimits.marksMax
                    || !(0..<UsageLimits.markMilliseconds).contains(age)
            else { break }
            for mark in oldest.marks.marks
            where self.entries[mark.key]?.revision == oldest.marks.revision {
                self.entries[mark.key] = nil
            }
            self.batches[self.first] = nil
            self.first += 1
            self.count -= oldest.marks.marks.count
            expired.append(oldest.marks)
        }
        return expired
    }
}

extension StateDigest {
    mutating func feed(_ stored: StoredMarks) {
        self.feed(stored.marks.organization)
        self.feed(UInt64(stored.marks.table.rawValue))
        self.feed(stored.marks.revision)
        self.feed(stored.time)
        for mark in stored.marks.marks {
            self.feed(mark.key)
            self.feed(mark.value)
        }
    }
}
