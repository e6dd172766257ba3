internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Service

extension ScheduleAmendment {
    /// Replaces the schedule by its remaining changes, or cancels it if none remains or the cluster refuses them.
    ///
    /// - Parameter isCancelled: whether the caller has cancelled the schedule already.
    /// - Returns: the ID of the replacement, if there is one.
    func commit(
        reason: String,
        isCancelled: Bool,
        warnings: inout [String],
        in context: ServiceContext
    ) async throws(Status) -> Revision? {
        let owner = self.set.organization
        let store = try await context.host.state()
        // A schedule that somebody else has stopped meanwhile must not return.
        if let conflict = store.changeSet(self.set.id, of: owner)?.set.conflict,
            conflict.isRollback || conflict.actor != context.caller.actor
        {
            return nil
        }
        if !self.rest.isEmpty {
            let planning = PlanningContext(context).with(store)
            let planned = try await context.records(of: owner) { ledger in
                var planning = planning
                planning.ledger = ledger
                return Result { () throws(Status) in
                    try self.replacement(reason, isCancelled: isCancelled, in: planning)
                }
            }
            switch planned {
            case .success(var set):
                while let write = set.next {
                    // The idempotency key belongs to the change set of the files.
                    let revision = try await context.commit(write, answer: nil)
                    set.committed(as: revision, in: try await context.host.state())
                }
                if set.answer.id != self.set.id {
                    warnings.append(Phrase.replacesSchedule(set.answer.id, self.set.id).english)
                }
                warnings += set.answer.warnings.filter { !warnings.contains($0) }
                // It can reach users whom the overruled values would have kept out.
                warnings += set.answer.effects.filter { $0.kind == "gain" }.map {
                    Phrase.replacementGives(set.answer.id, $0.message).english
                }
                return set.answer.id
            case .failure(let refusal):
                warnings.removeAll { $0 == self.warning.english }
                warnings.append(self.warning(ofRefusal: refusal.phrase).english)
            }
        }
        if !isCancelled { _ = try await self.cancel(reason: reason, in: context) }
        return nil
    }

    /// Cancels the schedule, and returns whether it has waited until then.
    func cancel(reason: String, in context: ServiceContext) async throws(Status) -> Bool {
        let waits = { (store: FlagStore) in
            store.changeSet(self.set.id, of: self.set.organization)?.set.isWaiting == true
        }
        // The change set of the files can have ended it.
        guard waits(try await context.host.state()) else { return false }
        let write = WriteRequest(command: self.cancellation, reason: reason)
        do throws(Status) { _ = try await context.commit(write, answer: nil) } catch {
            guard waits(try await context.host.state()) else { return false }
            throw error
        }
        return true
    }

    /// The command that cancels the schedule.
    var cancellation: Command {
        .tenancy(TenancyCommand(kind: .cancelChangeSet(self.set.organization, self.set.id)))
    }

    private func replacement(
        _ reason: String,
        isCancelled: Bool,
        in context: PlanningContext
    ) throws(Status) -> PreparedChangeSet {
        // A new set counts as planned on all that run before it.
        let parts = context.store.merging(
            self.rest.map { ChangePart($0) },
            of: self.set,
            until: self.set.at
        )
        var draft = ChangeDraft(
            parts.map { WriteRequest(command: $0.command, choosesClientSide: true) },
            source: self.set.source
        )
        draft.sourceName = self.set.sourceName
        draft.replaces = isCancelled ? .zero : self.set.id
        let owner = self.set.organization
        var terms = ResubmitRequest(organization: owner, id: self.set.id, terms: ChangeTerms())
            .terms(in: context.store)
        terms.isProposal = terms.isProposal || self.set.isReviewed
        if terms.reason.isEmpty { terms.reason = reason }
        return try PreparedChangeSet(ChangePlan(draft, of: owner, terms, in: context), terms)
    }
}

extension FlagStore {
    /// Parts of a source's schedule with the edits that others have since scheduled before it, up to a time.
    func merging(_ parts: [ChangePart], of set: ChangeSet, until time: Timestamp?) -> [ChangePart] {
        let earlier = (time.map { self.schedules(of: set.organization, until: $0) } ?? []).filter {
            $0.set.sourceName != set.sourceName
        }
        guard !earlier.isEmpty else { return parts }
        return Outlook(self, after: earlier, for: parts).rebased(parts, of: set)
    }
}
