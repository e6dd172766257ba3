internal import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
package import Flags
internal import PeerProtocol
package import Raft

/// A write, as a client loop hands it over: already authenticated, authorised and validated.
package struct Submission: Sendable {
    package let call: CallID
    /// A packed `LogCommand`, stamped with this node's incarnation and the call.
    package let payload: [UInt8]
    /// Whether it belongs to a client session, so that a second copy does no harm.
    package let isRepeatable: Bool
    /// Whose share of the queue it takes; empty for what is nobody's.
    package let organization: String
    /// Whether it goes before all that waits: an emergency rollback.
    package let isUrgent: Bool
    /// The time in the payload; `nil` when no clock was asked.
    package let time: Timestamp?
    /// The number of revisions to reserve before it: see `FlagStore.revisionsToReserve`.
    package let reserved: Int
    /// See `FlagStore.work(applying:)`.
    package let work: Int

    package init(
        call: CallID,
        payload: [UInt8],
        isRepeatable: Bool,
        organization: String = "",
        isUrgent: Bool = false,
        time: Timestamp? = nil,
        reserved: Int = 0,
        work: Int = 0
    ) {
        self.work = work
        self.reserved = reserved
        self.call = call
        self.payload = payload
        self.isRepeatable = isRepeatable
        self.organization = organization
        self.isUrgent = isUrgent
        self.time = time
    }
}

extension Replica {
    /// Takes a write.
    ///
    /// It is answered by a `Reply` in this turn or a later one.
    package mutating func submit(_ submission: Submission, now: Tick) {
        if let haltReason {
            self.fail(submission.call, Status.halted(haltReason))
            return
        }
        let size = submission.payload.count
        // An entry that peers refuse would stop the log for ever.
        guard size <= PeerProtocolLimits.payloadBytesMax else {
            self.fail(submission.call, Status.tooLarge(size))
            return
        }
        guard !self.hasLostLeader else {
            self.fail(submission.call, Status.noLeader)
            return
        }
        let organization = submission.organization
        guard self.shares.hasRoom(for: size, of: organization, isUrgent: submission.isUrgent) else {
            self.fail(submission.call, Status.overloaded(.tooManyWrites))
            return
        }
        self.pending[submission.call] = PendingProposal(
            payload: submission.payload,
            isRepeatable: submission.isRepeatable,
            organization: organization,
            isUrgent: submission.isUrgent,
            time: submission.time,
            reserved: submission.reserved,
            isHeavy: self.configuration.isHeavy(submission.work),
            acceptedAt: now
        )
        self.shares.add(size, of: organization)
        self.wait(submission.call)
    }

    /// Queues a write: an urgent one behind the other urgent ones, all others at the end.
    private mutating func wait(_ call: CallID) {
        guard self.pending[call]?.isUrgent == true else {
            self.waiting.append(call)
            return
        }
        let place = self.waiting.firstIndex { self.pending[$0]?.isUrgent != true }
        self.waiting.insert(call, at: place ?? self.waiting.count)
    }

    /// Nobody waits for this call any more.
    ///
    /// The write may still commit.
    package mutating func abandon(_ call: CallID) {
        self.forget(call)
        self.routed[call] = nil
        self.reads.abandon(call)
        self.administrations[call] = nil
    }

    /// Gives waiting writes to whoever leads.
    mutating func handOverWaiting(_ now: Tick) {
        guard !self.waiting.isEmpty else { return }
        // Urgent ones are few, and what is applied and not recorded is bounded all the same.
        let isHeldBack = self.isLedgerBehind
        guard !isHeldBack || self.pending[self.waiting[0]]?.isUrgent == true else { return }
        if self.raft.role == .leader {
            self.proposeWaiting(now, onlyUrgent: isHeldBack)
        } else if let leader = self.leadership.leader, self.links.isUp(leader),
            now >= self.forwardNotBefore
        {
            var kept: [CallID] = []
            for call in self.waiting {
                guard let proposal = self.pending[call] else { continue }
                guard !isHeldBack || proposal.isUrgent else {
                    kept.append(call)
                    continue
                }
                self.outboxes.add(self.forward(proposal, of: call, now), to: leader)
                self.handedOver(call)
            }
            self.waiting = kept
        }
    }

    /// Proposes what waits, a bounded lot at a time; what the log does not take now goes on waiting.
    private mutating func proposeWaiting(_ now: Tick, onlyUrgent: Bool) {
        var calls = self.waiting.filter { self.pending[$0] != nil }
        var rest: [CallID] = []
        if onlyUrgent {
            let place = calls.firstIndex { self.pending[$0]?.isUrgent != true } ?? calls.count
            rest = Array(calls[place...])
            calls.removeLast(rest.count)
        }
        while !calls.isEmpty {
            let lot = self.nextLot(of: calls)
            let writes = lot.compactMap { call in
                self.pending[call].map { self.forward($0, of: call, now) }
            }
            guard self.offer(writes, now: now) == nil else { break }
            for call in lot { self.handedOver(call) }
            calls.removeFirst(lot.count)
        }
        self.waiting = calls + rest
    }

    private func forward(_ proposal: PendingProposal, of call: CallID, _ now: Tick) -> Forward {
        Forward(
            proposal: self.proposalID(call),
            payload: self.stamped(proposal, now),
            reserved: proposal.reserved,
            isHeavy: proposal.isHeavy,
            term: self.term(of: proposal)
        )
    }

    /// Binds a write without a session to the present term, so that the log shows whether it was made.
    ///
    /// Leaders before format level 5 ignore the term.
    private func term(of proposal: PendingProposal) -> Term? {
        proposal.isRepeatable || self.store.cluster.format < FormatLevel.fifth
            ? nil : self.leadership.term
    }

    private func nextLot(of calls: [CallID]) -> ArraySlice<CallID> {
        var bytes = 0
        var count = 0
        for call in calls.prefix(ReplicaLimits.proposalLotMax) {
            bytes +=
                self.pending[call].map {
                    $0.payload.count + $0.reserved * RaftLimits.entryOverheadBytes
                } ?? 0
            guard count == 0 || bytes <= ReplicaLimits.proposalLotBytesMax else { break }
            count += 1
        }
        return calls.prefix(count)
    }

    private mutating func handedOver(_ call: CallID) {
        guard var proposal = self.pending[call] else { return }
        proposal.isHandedOver = true
        proposal.copies += 1
        proposal.term = self.term(of: proposal)
        self.pending[call] = proposal
    }

    /// Another node gave this one its clients' writes, believing it to lead.
    mutating func proposeForwarded(_ forwards: [Forward], now: Tick) {
        var forwards = forwards
        let isStale = { [term = self.raft.term] (write: Forward) in (write.term ?? term) != term }
        if forwards.contains(where: isStale) {
            let leader = self.raft.leader
            self.refuse(forwards.filter(isStale), leader: leader, overloaded: false, now: now)
            forwards.removeAll(where: isStale)
        }
        guard !forwards.isEmpty else { return }
        if self.raft.role == .leader { forwards = forwards.map { self.stamped($0, now) } }
        guard self.isLedgerBehind else {
            self.propose(forwards, now: now)
            return
        }
        let writes = forwards.map { self.labelled($0) }
        let urgent = writes.filter(\.isUrgent).map(\.forward)
        if !urgent.isEmpty { self.propose(urgent, now: now) }
        let others = writes.filter { !$0.isUrgent }.map(\.forward)
        self.refuse(others, leader: nil, overloaded: true, now: now)
    }

    private mutating func propose(_ forwards: [Forward], now: Tick) {
        switch self.offer(forwards, now: now) {
        case nil, .appended:
            return
        case .notLeader(let leader):
            self.refuse(forwards, leader: leader, overloaded: false, now: now)
        case .transferring(to: let target):
            // Not overloaded: within a moment somebody takes them, and nobody's write fails.
            self.refuse(forwards, leader: target, overloaded: false, now: now)
        case .overloaded:
            self.refuse(forwards, leader: nil, overloaded: true, now: now)
        }
    }

    /// Tells the nodes of writes that they were not appended.
    mutating func refuse(_ writes: [Forward], leader: NodeID?, overloaded: Bool, now: Tick) {
        for write in writes {
            let proposal = write.proposal
            let refusal = ForwardRefusal(
                proposal: proposal,
                leader: leader,
                overloaded: overloaded,
                term: write.term
            )
            if proposal.origin == self.configuration.local.id {
                self.refused(refusal, by: proposal.origin, now: now)
            } else {
                self.outboxes.add(refusal, to: proposal.origin)
            }
        }
    }

    /// The node that was given a write did not append it, so it may be given to another.
    mutating func refused(_ refusal: ForwardRefusal, by peer: NodeID, now: Tick) {
        let call = CallID(refusal.proposal.number)
        // One that waits already was refused before: queued twice, it would be forwarded twice, and
        // copies would multiply for as long as nobody leads. A late refusal is of an earlier copy.
        guard refusal.proposal == self.proposalID(call), let proposal = self.pending[call],
            proposal.isHandedOver, proposal.term == refusal.term
        else { return }
        self.pending[call]?.copies -= 1
        if refusal.aheadMilliseconds > 0 {
            // A leader of an earlier version, which goes by its own clock.
            let local = self.configuration.local.id
            self.giveUp(call, Status.clockAhead(local, by: refusal.aheadMilliseconds, of: peer))
        } else if refusal.overloaded {
            self.giveUp(call, Status.overloaded(.leaderOverloaded(peer)))
        } else {
            self.pending[call]?.isHandedOver = false
            self.wait(call)
            self.forwardNotBefore = now + ReplicaLimits.forwardPauseMilliseconds
        }
    }

    /// Notices a new term or leader and hands over again what the old one was given.
    mutating func followLeadership() {
        // Writes travel with the vote, which saves them a round trip. A loser refuses them.
        let current = Leadership(term: self.raft.term, leader: self.raft.presumedLeader)
        guard current != self.leadership else { return }
        self.leadership = current
        self.forwardNotBefore = Tick(0)
        // A leader that was only silent for a while still has what it was given.
        guard current.leader != nil, current != self.recipient else { return }
        self.recipient = current
        // The first entry of this term decides those that are bound to an earlier one.
        self.takeBackHandedOver { ($0.term ?? current.term) == current.term }
    }

    /// Hands over again the writes of earlier terms: the log has ended those terms without them.
    mutating func beginApplying(_ term: Term) {
        self.appliedTerm = term
        for (call, proposal) in self.pending where proposal.term ?? term < term {
            self.pending[call]?.copies = 0
        }
        self.takeBackHandedOver { $0.copies == 0 }
    }

    /// Gives writes to the next leader if no log has them, or if a session recognises a second copy.
    ///
    /// The outcome of the others is reported as unknown, never as failed.
    mutating func takeBackHandedOver(where isTaken: (PendingProposal) -> Bool) {
        let calls = self.pending.filter { $0.value.isHandedOver && isTaken($0.value) }.keys.sorted()
        var again: [CallID] = []
        for call in calls {
            guard let proposal = self.pending[call] else { continue }
            if proposal.isRepeatable || proposal.copies == 0 {
                self.pending[call]?.isHandedOver = false
                again.append(call)
            } else {
                self.fail(call, Status.outcomeUnknown)
            }
        }
        // Oldest first, but for those that go before all others.
        let all = again + self.waiting
        let urgent = all.filter { self.pending[$0]?.isUrgent == true }
        let others = all.filter { self.pending[$0]?.isUrgent != true }
        self.waiting = urgent + others
    }

    /// Tells the callers of writes that have waited too long that there is no leader.
    mutating func expireWaiting(_ now: Tick) {
        let status = self.raft.leader == nil ? Status.noLeader : Status.noWay
        var kept: [CallID] = []
        for call in self.waiting {
            guard let proposal = self.pending[call] else { continue }
            let limit = proposal.acceptedAt + ReplicaLimits.leaderWaitMillisecondsMax
            if limit <= now || self.hasLostLeader {
                self.giveUp(call, status)
            } else {
                kept.append(call)
            }
        }
        self.waiting = kept
    }

    /// Fails a write with `status`, unless a copy of it may be in some log: then nobody can tell.
    mutating func giveUp(_ call: CallID, _ status: Status) {
        let mayBeLogged = (self.pending[call]?.copies ?? 0) > 0
        self.fail(call, mayBeLogged ? Status.outcomeUnknown : status)
    }

    func proposalID(_ call: CallID) -> ProposalID {
        ProposalID(
            origin: self.configuration.local.id,
            incarnation: self.configuration.incarnation,
            number: call.rawValue
        )
    }

    mutating func fail(_ call: CallID, _ status: Status) {
        self.forget(call)
        self.replies.append(Reply(call: call, result: .failed(status)))
    }

    mutating func forget(_ call: CallID) {
        guard let proposal = self.pending.removeValue(forKey: call) else { return }
        self.shares.remove(proposal.payload.count, of: proposal.organization)
    }
}

extension Status {
    /// The limit that was reached is named; the caller should slow down and try again.
    package static func overloaded(_ what: Phrase) -> Status {
        Status(
            code: .resourceExhausted,
            message: .slowDown(what),
            detail: ErrorDetail(
                reason: .overloaded,
                retryAfterMilliseconds: ReplicaLimits.overloadedRetryMilliseconds
            )
        )
    }

    /// The clocks of two nodes disagree.
    static func clockAhead(_ node: NodeID, by milliseconds: UInt64, of leader: NodeID) -> Status {
        Status(
            code: .failedPrecondition,
            message: .clockAhead(node, milliseconds / 1_000, leader),
            detail: ErrorDetail(reason: .clockAhead)
        )
    }

    /// The write is larger than an entry of the log can be.
    static func tooLarge(_ bytes: Int) -> Status {
        Status(
            code: .invalidArgument,
            message: .writeTooLarge(bytes, PeerProtocolLimits.payloadBytesMax),
            detail: ErrorDetail(reason: .tooLarge)
        )
    }

    static let noLeader = Status(
        code: .unavailable,
        message: .noLeader,
        detail: ErrorDetail(reason: .noLeader)
    )

    static let noWay = Status(
        code: .unavailable,
        message: .cannotForward,
        detail: ErrorDetail(reason: .notLeader)
    )

    static let outcomeUnknown = Status(
        code: .unknown,
        message: .writeOutcomeUnknown,
        detail: ErrorDetail(reason: .outcomeUnknown)
    )
}
