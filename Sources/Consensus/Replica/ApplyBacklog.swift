package import Raft

/// Committed entries that wait for an `ApplyJob` or for the next turn.
///
/// A node that applied all that it has missed in one turn would answer no heartbeats and no probes meanwhile.
package struct ApplyBacklog: Sendable {
    private var entries: ArraySlice<Entry> = []
    /// The size of their payloads.
    package private(set) var bytes = 0
    /// The bytes that this turn may still apply.
    private var allowance = 0
    private var turnStart = Tick.never

    package init() {}

    /// When to go on; the pause lets the shell read its sockets.
    package var nextDeadline: Tick {
        self.allowance > 0 || self.entries.isEmpty ? .never : self.turnStart + 1
    }

    package mutating func beginTurn(_ now: Tick, allowance: Int) {
        (self.turnStart, self.allowance) = (now, allowance)
    }

    /// - Parameter ledTerm: the term that this node leads. Its entries raise the allowance, or the leader could commit faster than it applies.
    package mutating func append(_ entries: [Entry], ledTerm: Term?) {
        for entry in entries {
            self.bytes += entry.payload.count
            if entry.term == ledTerm { self.allowance += entry.payload.count }
        }
        if self.entries.isEmpty { self.entries = entries[...] } else { self.entries += entries }
    }

    /// Takes the next entry, unless the turn has had its share.
    package mutating func next() -> Entry? {
        guard self.allowance > 0, let entry = self.entries.popFirst() else { return nil }
        self.bytes -= entry.payload.count
        self.allowance -= entry.payload.count
        // An empty slice would keep its array.
        if self.entries.isEmpty { self.entries = [] }
        return entry
    }
}
