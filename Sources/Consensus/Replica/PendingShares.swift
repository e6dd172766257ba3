/// How much each organization has waiting on this node: one that floods it must not fill the queue
/// for the others.
///
/// An organization may use the whole queue while nobody else wants it. When it is full, those with
/// few writes waiting still find room, in a reserve that is theirs alone.
struct PendingShares: Sendable {
    private struct Share: Sendable {
        var count = 0
        var bytes = 0
    }

    private var shares: [String: Share] = [:]
    private(set) var count = 0
    private(set) var bytes = 0

    /// Whether a write finds room.
    func hasRoom(for bytes: Int, of organization: String, isUrgent: Bool) -> Bool {
        if isUrgent {
            let reserves = ReplicaLimits.pendingReserveMax + ReplicaLimits.pendingUrgentMax
            return self.count < ReplicaLimits.pendingProposalsMax + reserves
        }
        if self.count < ReplicaLimits.pendingProposalsMax,
            self.bytes + bytes <= ReplicaLimits.pendingBytesMax
        {
            return true
        }
        let own = self.shares[organization] ?? Share()
        return own.count < ReplicaLimits.pendingShareMax
            && own.bytes + bytes <= ReplicaLimits.pendingShareBytesMax
            && self.count < ReplicaLimits.pendingProposalsMax + ReplicaLimits.pendingReserveMax
            && self.bytes + bytes
                <= ReplicaLimits.pendingBytesMax + ReplicaLimits.pendingReserveBytesMax
    }

    mutating func add(_ bytes: Int, of organization: String) {
        self.count += 1
        self.bytes += bytes
        self.shares[organization, default: Share()].count += 1
        self.shares[organization, default: Share()].bytes += bytes
    }

    mutating func remove(_ bytes: Int, of organization: String) {
        guard var share = self.shares[organization] else {
            preconditionFailure("nothing of '\(organization)' waits")
        }
        self.count -= 1
        self.bytes -= bytes
        share.count -= 1
        share.bytes -= bytes
        self.shares[organization] = share.count > 0 ? share : nil
    }
}
