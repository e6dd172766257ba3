internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Replica
internal import Service

extension ClientLoop {
    /// Answers a single write; without a task, if the state in memory is enough to prepare it.
    func write(_ write: WriteRequest, packed: [UInt8], for call: any ServiceCall, by caller: Caller)
    {
        let context = PlanningContext(
            store: self.shared,
            caller: caller,
            now: self.now,
            on: self.profile
        )
        let prepared: PreparedWrite?
        do throws(Status) {
            prepared =
                self.isReadable(write.freshness)
                ? try self.services.features.changes.prepare(write, in: context) : nil
        } catch {
            return self.fail(write, for: call, by: caller, with: error)
        }
        guard let prepared else {
            return self.answer(.write(write), from: self, for: call, by: caller)
        }
        call.isStale = false
        let packed = prepared.completed?.encode() ?? packed
        self.unplanned.append(prepared)
        call.userState = self.submit(
            write,
            packed: packed,
            work: prepared.work,
            as: caller,
            for: call
        ) { result in
            // It holds the write's room in the budget.
            defer { extendLifetime(prepared) }
            switch result {
            case .success(.done(let revision)):
                self.metrics.count { $0.writesApplied += 1 }
                call.answer(prepared.answer(at: revision))
            case .success(.refused(let refusal)):
                let status = Status(
                    refusal,
                    of: write.command,
                    to: caller.authority,
                    in: self.store
                )
                self.fail(write, for: call, by: caller, with: status)
            case .failure(let status):
                self.metrics.count { $0.writesFailed += 1 }
                call.fail(status)
            }
        }
    }

    private func fail(
        _ write: WriteRequest,
        for call: any ServiceCall,
        by caller: Caller,
        with status: Status
    ) {
        self.countFailure(of: .write(write), by: caller, status)
        call.refuse(status)
    }

    func countRefusedWrite(_ status: Status) {
        self.metrics.count { counts in
            switch status.code {
            case .unavailable, .deadlineExceeded, .internal, .unknown, .cancelled:
                counts.writesFailed += 1
            default: counts.writesRejected += 1
            }
        }
    }

    /// Hands a write to the consensus loop.
    ///
    /// - Parameters:
    ///   - packed: the request as it goes into the log.
    ///   - work: that of applying it, if it is estimated already.
    func submit(
        _ write: WriteRequest,
        packed: [UInt8],
        work: Int? = nil,
        as caller: Caller,
        claim: KeyClaim? = nil,
        for call: (any ServiceCall)?,
        then finish: @escaping (Result<Outcome, Status>) -> Void
    ) -> PendingCall {
        let completion = PendingCall.Completion.reply { result in
            guard case .judged(let outcome) = result else {
                return finish(.failure(result.failure))
            }
            finish(.success(outcome))
        }
        return self.ask(.write, for: call, completion) { id in
            let time = self.now
            var command = LogCommand(
                origin: self.profile.local.id,
                incarnation: self.services.incarnation,
                proposal: id.rawValue,
                time: time.milliseconds,
                actor: caller.actor,
                authority: caller.authority,
                token: caller.token ?? "",
                request: packed
            )
            if let claim {
                command.key = claim.key
                command.note = claim.note
            }
            let own = caller.authority.organization
            let submission = Submission(
                call: id,
                payload: command.encode(),
                // A key is not enough: it keeps no refusal, so a second copy could be made after the first was refused.
                isRepeatable: write.session != .zero,
                // The opening of a session names no organization, but its caller mostly belongs to one.
                organization: own.isEmpty ? write.command.organization : own,
                isUrgent: write.command.isUrgent,
                time: time,
                reserved: self.store.revisionsToReserve(
                    for: write.command,
                    isProposal: write.isProposal,
                    by: caller.actor
                ),
                work: work ?? self.store.work(applying: write.command)
            )
            return .submit(submission)
        }
    }

    /// Submits a write in the node's name, and ignores its result.
    func post(_ write: WriteRequest) {
        _ = self.submit(write, packed: write.encode(), as: Caller(node: self.profile.id), for: nil)
        { _ in }
    }

    /// Records the last use of tokens; if a write fails, the next call with the token repeats it.
    func postTokenUses() {
        for write in self.usedTokens.drain(self.store, now: self.now) { self.post(write) }
    }
}
