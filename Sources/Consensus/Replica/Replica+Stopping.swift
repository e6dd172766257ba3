package import Raft

/// A node that is about to stop.
struct Stopping: Sendable {
    let since: Tick
    /// Who was offered leadership already.
    var tried: [NodeID] = []
}

extension Replica {
    /// The process is about to end: hands leadership over if this node has it.
    ///
    /// Go on taking turns until `Turn.stop` answers, at most `stopMillisecondsMax` later.
    package mutating func prepareToStop(now: Tick) {
        guard self.stopping == nil else { return }
        self.stopping = Stopping(since: now)
    }

    /// Hands over to one voter after the other until one leads.
    mutating func driveStopping(_ now: Tick) {
        guard let stopping, self.stopOutcome == nil else { return }
        let isLate = stopping.since + ReplicaLimits.stopMillisecondsMax <= now
        guard self.raft.role == .leader else {
            // The next leader is waited for, so that what clients wait for can be handed to it.
            if self.raft.leader != nil || isLate || self.haltReason != nil {
                self.stopOutcome = .ready
            }
            return
        }
        guard !isLate else {
            self.stopOutcome = .impossible(
                "no voter took over within \(ReplicaLimits.stopMillisecondsMax) ms"
            )
            return
        }
        guard self.raft.transferTarget == nil else { return }
        let untried = self.successors(now: now).filter { !stopping.tried.contains($0) }
        guard let next = untried.first else {
            // One that lags may catch up, and one that did not answer may answer now.
            guard self.otherVoters.isEmpty else {
                self.stopping?.tried = []
                return
            }
            self.stopOutcome = .ready
            return
        }
        self.stopping?.tried.append(next)
        _ = self.raft.transferLeadership(to: next, now: now)
    }
}
