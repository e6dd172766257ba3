package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
package import FlagStore
package import Flags
package import Service

extension ChangeSetsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> ChangeSetsResponse {
        let store = context.store
        let authority = context.caller.authority
        let environment = context.caller.environment(self.environment)
        let isVisible = { (set: ChangeSet) in
            set.state != .staging && (environment.isEmpty || set.environments.contains(environment))
        }
        guard self.id == .zero else {
            guard let stored = store.changeSet(self.id, of: self.organization),
                isVisible(stored.set)
            else {
                throw Status(code: .notFound, message: .noChangeSet(self.id, self.organization))
            }
            let planning = PlanningContext(context)
            return try await context.compute(for: self.organization) {
                self.answer(about: stored, in: planning)
            }
        }
        let sets = store.changeSets(of: self.organization).filter { set in
            isVisible(set) && (self.after == .zero || set.id < self.after)
                && (self.includeFinished || set.isWaiting) && (!self.scheduled || set.at != nil)
        }
        let problems = try await context.problems(
            in: self.organization,
            if: sets.contains(where: \.isWaiting)
        )
        let marked = sets.lazy.map { set in
            var set = set.seen(by: authority)
            guard set.isWaiting else { return set }
            set.problem = problems[set.id] ?? ""
            let parts = store.changeSet(set.id, of: set.organization)?.parts
            set.idCounts = parts.flatMap { SegmentPatch($0) }?.tallies ?? []
            return set
        }
        let page = AnswerPage(
            marked,
            for: context,
            limit: self.limit
        ) {
            ChangeSetsResponse(revision: store.applied, changeSets: [$0])
        }
        return ChangeSetsResponse(
            revision: store.applied,
            changeSets: page.elements,
            hasMore: page.hasMore
        )
    }

    /// One set, with its plan if it waits and the caller may read all that it changes.
    package func answer(
        about stored: StoredChangeSet,
        in context: PlanningContext
    ) -> ChangeSetsResponse {
        let set = stored.set
        let authority = context.caller.authority
        var answer = ChangeSetsResponse(
            revision: context.store.applied,
            changeSets: [set.seen(by: authority)]
        )
        guard set.isWaiting, authority.mayRead(stored) else { return answer }
        let plan = ChangePlan(waiting: stored, in: context)
        let obstacle = context.store.obstacles(in: set.organization, at: context.now)[set.id]
        answer.problem = (obstacle?.cause(for: authority) ?? plan.problem)?.english ?? ""
        if plan.problem == nil {
            var shown = ChangeResponse(
                plan,
                ChangeTerms(isProposal: set.state == .proposed, listed: self.listed)
            )
            shown.complete(with: set)
            answer.plans = [shown]
        }
        if let conflict = set.conflict { answer.problem = conflict.phrase.english }
        return answer
    }

}

extension ChangeSet {
    /// The set without the names of other environments and their objects, for a caller who is limited to one.
    package func seen(by authority: Authority) -> ChangeSet {
        let own = authority.environment
        var set = self.abridged
        guard !own.isEmpty else { return set }
        if set.conflict?.environment != own { set.conflict = nil }
        guard self.environments != [own] else { return set }
        set.environments = [own]
        set.home = own
        (set.flags, set.segments) = ([], [])
        set.problem = ""
        return set
    }
}

extension InboxRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> InboxResponse {
        let caller = context.caller
        let revision = context.store.applied
        let stamp = WriteRequest(command: .openSession)
            .stamp(after: context.store, by: caller, at: context.now)
        let store = context.store
        let proposals = try await context.host.compute(.query(of: self.organization)) {
            store.proposals(of: self.organization, awaiting: stamp)
        }
        let page = AnswerPage(
            proposals.filter { $0.id > self.after },
            for: context,
            limit: self.limit
        ) {
            InboxResponse(revision: revision, proposals: [$0])
        }
        return InboxResponse(revision: revision, proposals: page.elements, hasMore: page.hasMore)
    }
}

extension ServiceContext {
    /// The reasons why waiting changes would not run, by ID, as the caller may read them.
    func problems(
        in organization: String,
        if isNeeded: Bool
    ) async throws(Status) -> [Revision: String] {
        guard isNeeded else { return [:] }
        let context = PlanningContext(self)
        // The forecast is bounded, so lists need no limit of concurrent calls.
        return try await self.host.compute(.query(of: organization)) {
            context.store.obstacles(in: organization, at: context.now).mapValues {
                $0.cause(for: context.caller.authority).english
            }
        }
    }
}
