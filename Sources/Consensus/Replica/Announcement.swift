internal import PeerProtocol
internal import Raft

// Entries are applied in order, so an emergency rollback would wait behind a heavy write, such as a large change set.
// The leader therefore announces a heavy write in the log, and holds other writes back. Every node applies it to a copy
// of its state, on another thread. Then the leader appends the write, and the nodes adopt their copies at once. If a
// rollback comes first, the leader appends that instead: the nodes drop their copies, and the write is announced again.
//
// An announcement changes nothing. A node that passes over it, as earlier releases do, reaches the same state.

/// An entry that says which write the leader means to append next.
struct Announcement: Sendable {
    /// No command begins with it.
    private static let mark: UInt8 = 0
    private static let headerBytes = 5

    /// The number of revisions that will be reserved between this entry and the write.
    let reserved: Int
    /// A packed `LogCommand`.
    let write: [UInt8]

    /// `nil` if the announcement would be too large for an entry.
    init?(of write: Forward) {
        guard Self.headerBytes + write.payload.count <= PeerProtocolLimits.payloadBytesMax else {
            return nil
        }
        (self.reserved, self.write) = (write.reserved, write.payload)
    }

    /// `nil` for any other entry.
    init?(_ entry: Entry) {
        let bytes = entry.payload
        guard entry.kind == .command, bytes.count > Self.headerBytes, bytes[0] == Self.mark else {
            return nil
        }
        self.reserved = bytes[1..<Self.headerBytes].reduce(0) { $0 << 8 | Int($1) }
        self.write = Array(bytes[Self.headerBytes...])
    }

    var payload: [UInt8] {
        [Self.mark] + [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: self.reserved >> $0) }
            + self.write
    }
}

extension Entry {
    /// The packed command that it has or announces: a node can stop on either.
    var namedWrite: [UInt8] { Announcement(self)?.write ?? self.payload }
}
