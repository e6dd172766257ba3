internal import PeerProtocol
internal import Raft

/// The writes that a leader has taken and not appended, because a heavy one is being prepared; see `Announcement`.
struct HeldWrites: Sendable {
    struct Write: Sendable {
        let forward: Forward
        let organization: String
        let isUrgent: Bool
        /// How often the rollbacks of each organization have gone before it.
        var interruptions: [String: Int] = [:]
    }

    /// The heavy write that the nodes prepare.
    struct Announced: Sendable {
        var write: Write
        let index: LogIndex
        let since: Tick
        /// The other nodes that are ready.
        var prepared: Set<NodeID> = []
        /// When the leader stops waiting for the others; `nil` until it is ready itself.
        var deadline: Tick?
    }

    private(set) var announced: Announced?
    /// Rollbacks that are not heavy themselves.
    private var urgent: [Write] = []
    /// All others, in the order of their turns.
    private var queue: [Write] = []
    private var bytes = 0

    var isEmpty: Bool { self.announced == nil && self.urgent.isEmpty && self.queue.isEmpty }

    /// Whether the leader's own proposals are among them.
    var hasDuty: Bool {
        let isDuty = { (write: Write) in write.forward.proposal.number == Duties.proposal }
        return self.announced.map { isDuty($0.write) } == true || self.queue.contains(where: isDuty)
    }

    /// The heavy write to announce next; organizations take turns.
    var nextHeavy: Forward? { self.placeOfNextHeavy.map { self.queue[$0].forward } }

    /// A restore goes first only within the turn of its organization.
    private var placeOfNextHeavy: Int? {
        guard let first = self.queue.firstIndex(where: \.forward.isHeavy) else { return nil }
        let organization = self.queue[first].organization
        return self.queue.firstIndex {
            $0.forward.isHeavy && $0.isUrgent && $0.organization == organization
        } ?? first
    }

    mutating func hold(_ write: Write) {
        guard !write.isUrgent || write.forward.isHeavy else { return self.urgent.append(write) }
        self.queue.append(write)
        self.bytes += write.forward.payload.count
    }

    /// Notes that `nextHeavy` was announced.
    mutating func announce(at index: LogIndex, now: Tick) {
        guard let write = self.removeNextHeavy() else { return }
        self.announced = Announced(write: write, index: index, since: now)
    }

    mutating func notePrepared(_ index: LogIndex, on peer: NodeID) {
        if self.announced?.index == index { self.announced?.prepared.insert(peer) }
    }

    /// The leader is ready, and waits for the others as long again.
    mutating func noteOwnPreparation(_ now: Tick) {
        guard let announced, announced.deadline == nil else { return }
        self.announced?.deadline = now + (now.rawValue - announced.since.rawValue)
    }

    /// Notes that the announced write was appended, or `nextHeavy` without an announcement.
    ///
    /// The other writes of its organization go to the end.
    mutating func endTurn() {
        guard let write = self.announced.take()?.write ?? self.removeNextHeavy() else { return }
        self.queue =
            self.queue.filter { $0.organization != write.organization }
            + self.queue.filter { $0.organization == write.organization }
    }

    /// Puts the announced write back, if the log has gone on without it or a rollback may go first.
    mutating func interrupt(logEndingAt last: LogIndex) {
        guard var write = self.announced?.write else { return }
        let first = self.urgent.first {
            write.interruptions[$0.organization, default: 0] < ReplicaLimits.interruptionsMax
        }
        guard first != nil || self.announced?.index != last else { return }
        if let first { write.interruptions[first.organization, default: 0] += 1 }
        self.announced = nil
        self.queue.insert(write, at: 0)
        self.bytes += write.forward.payload.count
    }

    /// Offers rollbacks, and then the light writes behind no heavy one of their organization, until one is not taken.
    ///
    /// - Returns: whether all were taken.
    mutating func releaseLight(to take: (Forward) -> Bool) -> Bool {
        var isTaking = true
        self.urgent.removeAll {
            isTaking = isTaking && take($0.forward)
            return isTaking
        }
        var blocked: Set<String> = []
        var bytes = self.bytes
        self.queue.removeAll { write in
            if write.forward.isHeavy { blocked.insert(write.organization) }
            guard !blocked.contains(write.organization) else { return false }
            isTaking = isTaking && take(write.forward)
            if isTaking { bytes -= write.forward.payload.count }
            return isTaking
        }
        self.bytes = bytes
        return isTaking
    }

    /// Removes the last writes that exceed the limits.
    mutating func removeExcess() -> [Forward] {
        var excess: [Forward] = []
        while self.queue.count > ReplicaLimits.pendingProposalsMax
            || self.bytes > ReplicaLimits.pendingBytesMax
        {
            excess.append(self.remove(at: self.queue.count - 1).forward)
        }
        return excess
    }

    mutating func removeAll() -> [Forward] {
        defer { self = HeldWrites() }
        return (self.urgent + (self.announced.map { [$0.write] } ?? []) + self.queue).map(\.forward)
    }

    private mutating func removeNextHeavy() -> Write? {
        self.placeOfNextHeavy.map { self.remove(at: $0) }
    }

    private mutating func remove(at place: Int) -> Write {
        self.bytes -= self.queue[place].forward.payload.count
        return self.queue.remove(at: place)
    }
}
