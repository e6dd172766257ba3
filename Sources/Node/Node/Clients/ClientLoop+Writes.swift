internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import NIOCore
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service

extension ClientLoop {
    /// Hands a write to the consensus loop.
    func submit(
        _ write: WriteRequest,
        packed: [UInt8],
        _ answer: WriteResponse,
        _ call: any ServiceCall,
        _ caller: Caller
    ) {
        let surroundings = self.surroundings
        let attempt = caller.counted(
            ClientMethod.write.rawValue,
            of: write.question(own: .platform).organization,
            at: self.store.cluster.format
        )
        let reserved = self.store.revisionsToReserve(
            for: write.command,
            isProposal: write.isProposal,
            by: caller.actor
        )
        let claim = KeyClaim(of: call, answer: answer)
        var answer = answer
        // A result that is not later than this is that of an earlier write with the same sequence.
        answer.revision = write.session == .zero || write.isProposal ? .zero : self.store.applied
        self.ask(.write(call, attempt, answer: answer)) { id in
            .submit(
                surroundings.submission(
                    id,
                    of: write,
                    body: packed,
                    reserving: reserved,
                    in: caller,
                    claim
                )
            )
        }
    }

    // MARK: What the node writes itself

    /// Writes the next batch of what was counted.
    func postUsage(_ occasion: UsagePosting.Occasion = .usage) {
        let usage = self.surroundings.usage
        guard let write = usage.next(occasion, self.store, now: self.now) else { return }
        self.submitOwn(write, .usage)
    }

    /// Records the last use of tokens; if a write fails, the next call with the token repeats it.
    func postTokenUses() {
        let (store, now) = (self.store, self.now)
        for write in self.usedTokens.drain(store, now: now) {
            self.submitOwn(write, .background { _ in })
        }
    }

    /// Commits a change of the panel's sessions; ends the call if that fails.
    func submit(
        _ change: SignInChange,
        for call: any ServiceCall,
        then proceed: @escaping (Revision) -> Void
    ) {
        let write = WriteRequest(command: .cluster(ClusterCommand(.signIn(change))))
        do throws(Status) {
            try write.checkFormat(self.store.cluster.format)
            try self.surroundings.signInRate.admit(change, now: self.now)
            self.submitOwn(write, .signIn(call, proceed))
        } catch {
            call.refuse(error)
        }
    }

    func submitOwn(
        _ write: WriteRequest,
        _ pending: PendingCall,
        as caller: Caller? = nil,
        claim: KeyClaim? = nil
    ) {
        let surroundings = self.surroundings
        let reserved = self.store.revisionsToReserve(
            for: write.command,
            isProposal: write.isProposal
        )
        self.ask(pending) { id in
            .submit(
                surroundings.submission(
                    id,
                    of: write,
                    body: write.encode(),
                    reserving: reserved,
                    in: caller ?? Caller(node: surroundings.local.id.rawValue),
                    claim
                )
            )
        }
    }

    /// Writes everything that was counted, because the node stops; waits no longer than a moment.
    func postLastUsage() -> EventLoopFuture<Void> {
        self.reportDeliveries()
        guard self.lastUsage == nil, !self.surroundings.usage.isEmpty else {
            return self.eventLoop.makeSucceededVoidFuture()
        }
        let promise = self.eventLoop.makePromise(of: Void.self)
        self.lastUsage = promise
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        let timeout = self.eventLoop.scheduleTask(in: NodeLimits.usageLastTimeout) {
            bound.value.endLastUsage()
        }
        promise.futureResult.whenComplete { _ in timeout.cancel() }
        // One that is being written already is answered too.
        self.postUsage()
        return promise.futureResult
    }

    /// Goes on to the next batch, unless nobody takes any.
    func continueLastUsage(after result: Reply.Result) {
        guard self.lastUsage != nil else { return }
        if case .judged = result, !self.surroundings.usage.isEmpty {
            self.postUsage()
        } else {
            self.endLastUsage()
        }
    }

    private func endLastUsage() {
        self.surroundings.usage.abandon()
        self.lastUsage?.succeed(())
        self.lastUsage = nil
    }

    /// Tells of the urgent changes whose delivery is known.
    func reportDeliveries() {
        guard self.watches.hub.hasDeliveries else { return }
        self.watches.hub.now = self.now
        for delivery in self.watches.hub.takeDeliveries() {
            self.surroundings.usage.delivered(delivery)
        }
    }
}

extension ClientLoop.Surroundings {
    fileprivate func submission(
        _ id: CallID,
        of write: WriteRequest,
        body: [UInt8],
        reserving reserved: Int,
        in caller: Caller,
        _ claim: KeyClaim?
    ) -> Submission {
        let time = self.time.now
        var command = LogCommand(
            origin: self.local.id,
            incarnation: self.incarnation,
            proposal: id.rawValue,
            time: time.milliseconds,
            actor: caller.actor,
            authority: caller.authority,
            token: caller.token ?? "",
            request: body
        )
        if let claim { (command.key, command.note) = (claim.key, claim.note) }
        let own = caller.authority.organization
        return Submission(
            call: id,
            payload: command.encode(),
            // A key is not enough: it keeps no refusal, so a second copy could be made after the first was refused.
            isRepeatable: write.session != .zero,
            // What opens a session names none, but its caller mostly belongs to one.
            organization: own.isEmpty ? write.command.organization : own,
            isUrgent: write.command.isUrgent,
            time: time,
            reserved: reserved
        )
    }
}
