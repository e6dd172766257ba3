internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Raft

/// What a leader does on its own: record that a flag's date has come, and let releases advance.
///
/// Each is a command of its own in the log, which the state machine judges like any other: it
/// refuses what is recorded already, so that a step that two leaders propose happens once.
struct Duties: Sendable {
    /// No call has this number, so nobody is answered.
    static let proposal: UInt64 = 0

    /// The cluster's time when it was last time to look; `nil` once it was looked.
    var dueAt: Timestamp?
    /// The last entry of what was proposed last, and the term in which it was.
    var proposed: (term: Term, through: LogIndex)?
}

extension Replica {

    /// Proposes what is due, if this node leads and its last proposals have been judged.
    ///
    /// A new leader first applies everything of its predecessors, so that it does not repeat what
    /// they have seen to.
    mutating func performDuties(_ now: Tick) {
        let dueAt = self.duties.dueAt
        self.duties.dueAt = nil
        guard self.raft.role == .leader, let present = self.clock.time(at: now) else { return }
        // The level does not wait for the next look: until it is raised, nodes refuse newer commands.
        let raise = self.formatCommand(at: max(present, self.store.time))
        let applied = self.raft.applied
        guard let clusterTime = raise == nil ? dueAt : present,
            !self.isLedgerBehind, self.raft.term(at: applied) == self.raft.term
        else { return }
        if let proposed = self.duties.proposed, proposed.term == self.raft.term,
            proposed.through > applied
        {
            return
        }
        guard !self.held.hasDuty else { return }
        // The replicated time never goes back, whatever the clocks do.
        let time = max(clusterTime, self.store.time)
        let commands =
            raise.map { [$0] } ?? self.store.due(now: time, limit: ReplicaLimits.dutiesMax)
        guard !commands.isEmpty else { return }
        let writes = commands.map { command in
            Forward(
                proposal: self.proposalID(CallID(Duties.proposal)),
                payload: self.dutyPayload(command, time: time),
                reserved: self.store.revisionsToReserve(for: command),
                isHeavy: self.configuration.isHeavy(self.store.work(applying: command))
            )
        }
        _ = self.offer(writes, now: now)
    }

    private func dutyPayload(_ command: Command, time: Timestamp) -> [UInt8] {
        LogCommand(
            origin: self.configuration.local.id,
            incarnation: self.configuration.incarnation,
            proposal: Duties.proposal,
            time: time.milliseconds,
            actor: ActorID.system.name,
            authority: .platform,
            request: WriteRequest(command: command).encode(using: self.arena)
        ).encode(using: self.arena)
    }
}
