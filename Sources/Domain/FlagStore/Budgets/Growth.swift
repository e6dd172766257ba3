/// What a write or a change set adds to the memory of an organization.
package struct Growth: Sendable {
    package let organization: String
    /// The bytes of new objects and longer lists; negative if it frees some.
    package internal(set) var bytes = 0
    /// The bytes of earlier revisions, and of turning a flag off for some users, which may use the reserve.
    package internal(set) var spareBytes = 0
    /// Whether it can add a large row to the history, or a long text to memory, although it is no growth.
    var isEdit = false
    /// Whether it is proposed or scheduled, and so takes memory until it runs.
    package var waits = false

    /// No growth.
    package init(of organization: String) { self.organization = organization }

    /// Whether it is possible only while the reserve beyond a budget has room.
    package var needsReserve: Bool { self.spareBytes > 0 || self.isEdit }

    /// Whether a limit can reject it.
    package var isLimited: Bool { self.bytes > 0 || self.needsReserve || self.waits }

    /// Adds the growth by another change.
    package mutating func add(_ other: Growth) {
        self.bytes += other.bytes
        self.spareBytes += other.spareBytes
        self.isEdit = self.isEdit || other.isEdit
    }

    /// Lets all of it use the reserve.
    package mutating func spare() {
        (self.bytes, self.spareBytes) = (0, self.spareBytes + self.bytes)
    }
}
