internal import BanderaWire
internal import Flags
internal import PeerProtocol
internal import Raft

/// The times in commands, which the replicated time follows and never goes back from.
extension Replica {
    /// The payload of a write of this node, as it is to be proposed.
    ///
    /// It may have been stamped before this node heard of any other clock than its own.
    func stamped(_ proposal: PendingProposal, _ now: Tick) -> [UInt8] {
        guard let time = proposal.time, self.isAhead(time, now) else { return proposal.payload }
        return self.stamped(proposal.payload, now)
    }

    /// A write that another node forwarded, as this node, the leader, proposes it.
    ///
    /// A node of an earlier version stamps writes by its own clock.
    func stamped(_ forward: Forward, _ now: Tick) -> Forward {
        var stamped = forward
        stamped.payload = self.stamped(forward.payload, now)
        return stamped
    }

    /// A packed command, with the cluster's time in place of one that is ahead of it.
    private func stamped(_ payload: [UInt8], _ now: Tick) -> [UInt8] {
        guard var command = try? LogCommand.decode(payload, using: self.arena),
            self.isAhead(Timestamp(milliseconds: command.time), now),
            let time = self.clock.time(at: now)
        else { return payload }
        command.time = time.milliseconds
        return command.encode(using: self.arena)
    }

    private func isAhead(_ time: Timestamp, _ now: Tick) -> Bool {
        guard let limit = self.clock.time(at: now) else { return false }
        return time.milliseconds(since: limit)
            > Int64(ReplicaLimits.clockDifferenceMillisecondsMax)
    }
}
