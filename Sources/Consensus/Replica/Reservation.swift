internal import Raft

// Each part of a change set needs a revision, and a revision is an index of the log. So the leader appends the entry
// that applies a set together with one reservation for each part but the last. The state does not advance over
// reservations until the entry after them is committed: no reader is ever between two parts. If that entry was lost
// with its leader, the next leader's first entry follows instead, and the revisions stay unused.

extension Entry {
    /// The payload of a reservation, which is no valid command.
    static let reservation: [UInt8] = [0]

    var isReservation: Bool { self.kind == .command && self.payload == Self.reservation }
}

extension [[UInt8]] {
    /// Appends the payload of a command, after `count` reservations.
    mutating func append(_ payload: [UInt8], reserving count: Int) {
        if count > 0 { self.append(contentsOf: repeatElement(Entry.reservation, count: count)) }
        self.append(payload)
    }
}
