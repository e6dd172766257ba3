internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import PeerProtocol
internal import Raft

/// How a leader brings writes into the log; see `Announcement`.
extension Replica {
    /// Appends writes, or holds them while a heavy one is prepared; returns why it does neither.
    mutating func offer(_ writes: [Forward], now: Tick) -> ProposalResult? {
        guard self.isAppending, !self.held.isEmpty || writes.contains(where: \.isHeavy) else {
            return self.append(writes, now: now)
        }
        for write in writes { self.held.hold(self.labelled(write)) }
        return nil
    }

    /// A write with its organization and urgency.
    ///
    /// Decoding a large request would delay rollbacks, so it counts for the organization of its caller, and is not urgent.
    func labelled(_ write: Forward) -> HeldWrites.Write {
        let logged = try? LogCommand.decode(write.payload, using: self.arena)
        var command: Command?
        if let request = logged?.request, request.count <= ReplicaLimits.inspectedBytesMax {
            command = try? WriteRequest.decode(request, using: self.arena).command
        }
        return HeldWrites.Write(
            forward: write,
            organization: command?.organization ?? logged?.organization ?? "",
            isUrgent: command?.isUrgent == true
        )
    }

    /// Gives held writes back to their nodes, if this one will not append them.
    mutating func returnHeld(_ now: Tick) {
        guard !self.held.isEmpty, !self.isAppending else { return }
        let leader = self.raft.transferTarget ?? self.raft.leader
        self.refuse(self.held.removeAll(), leader: leader, overloaded: false, now: now)
    }

    /// Appends the held writes whose turn has come, and announces the next heavy one.
    mutating func releaseHeld(_ now: Tick) {
        guard !self.held.isEmpty, self.isAppending else { return }
        self.refuse(self.held.removeExcess(), leader: nil, overloaded: true, now: now)
        self.held.interrupt(logEndingAt: self.raft.last.index)
        if let write = self.held.announced?.write.forward {
            guard self.isPrepared(now), self.append([write], now: now) == nil else { return }
            self.held.endTurn()
        }
        var held = HeldWrites()
        swap(&held, &self.held)
        defer { swap(&held, &self.held) }
        // While the other thread is busy, an announcement would only hold up the light writes.
        guard held.releaseLight(to: { self.append([$0], now: now) == nil }), !self.jobs.isBusy,
            let write = held.nextHeavy
        else { return }
        guard let announcement = Announcement(of: write) else {
            if self.append([write], now: now) == nil { held.endTurn() }
            return
        }
        if case .appended(let index, _) = self.raft.propose([announcement.payload], now: now) {
            held.announce(at: index, now: now)
        }
    }

    private var isAppending: Bool { self.raft.role == .leader && self.raft.transferTarget == nil }

    /// Whether the nodes can adopt the announced write at once, or have had their time.
    private mutating func isPrepared(_ now: Tick) -> Bool {
        guard let index = self.held.announced?.index, self.raft.applied >= index else {
            return false
        }
        guard let speculation = self.jobs.speculation else { return true }
        guard speculation.job.result != nil else { return false }
        self.held.noteOwnPreparation(now)
        guard let announced = self.held.announced, let deadline = announced.deadline else {
            return false
        }
        return now >= deadline
            || self.links.links.allSatisfy {
                announced.prepared.contains($0.member.id) || !self.isHealthy($0.member.id, now: now)
            }
    }

    /// Returns why the log does not take the writes; `nil` if it does.
    private mutating func append(_ writes: [Forward], now: Tick) -> ProposalResult? {
        var payloads: [[UInt8]] = []
        for write in writes { payloads.append(write.payload, reserving: write.reserved) }
        let result = self.raft.propose(payloads, now: now)
        guard case .appended(_, let term) = result else { return result }
        if writes.last?.proposal.number == Duties.proposal {
            self.duties.proposed = (term, self.raft.last.index)
        }
        return nil
    }
}
