internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Measurement
internal import Service

extension ChangesFeature {
    /// Plans a change set, and commits it.
    func answer(
        _ request: some ChangeSetRequest,
        in context: ServiceContext
    ) async throws(Status) -> ChangeResponse {
        try request.checkTerms(in: context.store)
        if let answer = request.earlierAnswer(in: context) { return answer }
        return try await self.commit(try await request.prepare(in: context), in: context)
    }

    /// Commits a change set entry by entry, so that other writes go between them.
    ///
    /// - Parameter receipt: the form of the answer that an idempotency key keeps.
    func commit(
        _ preparation: Preparation,
        in context: ServiceContext,
        receipt: (ChangeResponse) -> any WireMessage = { $0 }
    ) async throws(Status) -> ChangeResponse {
        switch preparation {
        case .answered(let answer): return answer
        case .planned(var set):
            for write in set.queried {
                let warnings = try await self.measurement.checkQueries(
                    of: write.command,
                    in: context
                )
                set.answer.warnings += warnings.map(\.english)
            }
            // Again, because other sets may have been committed since the plan's state.
            let reservation = try await context.admit(set.growth)
            defer { extendLifetime(reservation) }
            while let write = set.next {
                let revision = try await set.commit(
                    write,
                    answer: set.isStaging || set.onlyConfirms ? nil : receipt(set.pendingAnswer),
                    in: context
                )
                let store = try await context.host.state()
                set.committed(as: revision, in: store)
            }
            context.hasLargeAnswer = set.answer.changes.count > ServiceLimits.listedChanges
            return set.answer
        }
    }
}

extension PreparedChangeSet {
    /// Commits the next entry, and discards the staged ones if that fails.
    fileprivate func commit(
        _ write: WriteRequest,
        answer: (any WireMessage)?,
        in context: ServiceContext
    ) async throws(Status) -> Revision {
        do throws(Status) {
            return try await context.commit(write, answer: answer)
        } catch {
            // A submission that may have been logged must stay. The leader discards what is left.
            let mayBeSubmitted = error.code == .unknown && !self.isStaging
            if let discard = self.discarding, !mayBeSubmitted,
                ![.unavailable, .cancelled].contains(error.code)
            {
                context.host.runtime.spawn {
                    try? await context.host.commit(discard, as: context.caller)
                }
            }
            guard error.code == .unknown, self.isStaging else { throw error }
            throw Status(
                code: .unavailable,
                message: .stagingLost,
                detail: ErrorDetail(reason: .noLeader)
            )
        }
    }
}
