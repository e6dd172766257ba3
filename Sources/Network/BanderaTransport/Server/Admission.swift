internal import Synchronization

/// Counts the open connections of one listener, over all of its loops, and numbers them.
package final class Admission: Sendable {
    private let connectionsMax: Int
    private let roomyMax: Int
    private let open = Atomic<Int>(0)
    private let filesMax: Int
    /// The connections of all listeners.
    private static let total = Atomic<Int>(0)
    /// Ids are unique in the process, so that two listeners can share a table or a log.
    private static let lastID = Atomic<Int>(0)

    /// - Parameters:
    ///   - filesMax: how many files the process may open, for this listener and all else.
    ///   - standbyEighths: the share of them up to which this listener keeps standbys.
    package init(connectionsMax: Int, filesMax: Int = .max, standbyEighths: Int = 4) {
        (self.connectionsMax, self.filesMax) = (connectionsMax, filesMax)
        self.roomyMax = min(connectionsMax * 3 / 4, filesMax / 8 * standbyEighths)
    }

    /// Whether there are so many connections that standbys must make room.
    package var isCrowded: Bool { self.open.load(ordering: .relaxed) > self.roomyMax }

    /// Whether the next connections would find no room, so that even those in occasional use must go.
    package var isNearlyFull: Bool {
        self.open.load(ordering: .relaxed) > self.connectionsMax * 15 / 16
            || Self.total.load(ordering: .relaxed) > self.filesMax / 16 * 15
    }

    /// Admits one more connection and returns its id, or nil when there are too many.
    package func enter() -> Int? {
        Self.total.add(1, ordering: .relaxed)
        let (_, count) = self.open.add(1, ordering: .relaxed)
        guard count <= self.connectionsMax else {
            self.leave()
            return nil
        }
        return Self.lastID.add(1, ordering: .relaxed).newValue
    }

    /// Says that an admitted connection is gone.
    package func leave() {
        self.open.subtract(1, ordering: .relaxed)
        Self.total.subtract(1, ordering: .relaxed)
    }
}
