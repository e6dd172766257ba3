/// A place in the order of all events: by time, and then by ID.
package struct EventPosition: Comparable, Sendable, LosslessStringConvertible {
    let time: Int64
    /// The random ID of the file that first held the event, and the event's number there.
    let origin: Int64
    package let sequence: Int64

    init(time: Int64, origin: Int64, sequence: Int64) {
        (self.time, self.origin, self.sequence) = (time, origin, sequence)
    }

    package init?(_ text: String) {
        let parts = text.utf8.split(separator: UInt8(ascii: "-"), maxSplits: 2).compactMap {
            Int64(Substring($0))
        }
        guard parts.count == 3 else { return nil }
        self.init(time: parts[0], origin: parts[1], sequence: parts[2])
    }

    package var description: String { "\(self.time)-\(self.origin)-\(self.sequence)" }

    package static func < (a: Self, b: Self) -> Bool {
        (a.time, a.origin, a.sequence) < (b.time, b.origin, b.sequence)
    }
}
