internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import Declarative
internal import Flags

/// Makes the steps of a plan as one change set for each organization.
struct ApplyRun: Sendable {
    let steps: [ApplyStep]
    /// The `source` of the change sets.
    let source: String
    let terms: WriteTerms
    /// The state that the steps start from.
    let current: CurrentState
    /// The effects of all steps on users.
    var effects: [UserEffect] = []
    /// Whether a person is going to be asked, who must see refusals and warnings first.
    var isJudgedFirst = false

    /// Prints the changes and makes them; for a dry run, only has the cluster check them.
    ///
    /// `check` refuses the changes as a whole, and `confirm` asks once they are printed.
    func carryOut(
        in session: ClusterSession,
        on subject: String,
        isVerbose: Bool,
        check: () async throws -> Void = {},
        confirm: () throws -> Void = {}
    ) async throws {
        var shown: Set<String> = []
        func answer(_ outcome: ApplyOutcome) {
            session.answer(
                ApplyRendering.document(
                    self.steps,
                    outcome,
                    in: subject,
                    effects: self.effects,
                    warnings: shown.sorted(),
                    isVerbose: isVerbose
                )
            )
        }
        let sets = StepSet.all(of: self.steps)
        guard !self.terms.isDryRun else {
            answer(ApplyOutcome())
            try await check()
            return try await self.judge(sets, in: session, shown: &shown)
        }
        try await check()
        if session.format == .table, !self.steps.isEmpty {
            session.answer(ApplyRendering.changes(self.steps, isVerbose: isVerbose))
        }
        // A single set needs no trial: the cluster refuses it as a whole.
        let isJudged = self.isJudgedFirst || sets.count > 1
        if isJudged { try await self.judge(sets, in: session, shown: &shown) }
        try confirm()
        var outcome = ApplyOutcome(count: self.steps.count)
        for (done, set) in sets.enumerated() {
            let response = try await self.send(set, after: sets[..<done], in: session, &shown)
            guard let response else {
                if !isJudged { try await self.judge(sets, in: session, shown: &shown) }
                try await self.writeSingly(set, into: &outcome, in: session)
                continue
            }
            outcome.add(response, of: set)
        }
        await outcome.findZone(of: self.steps, in: session)
        answer(outcome)
    }

    /// Has the cluster check the sets, and prints their warnings.
    private func judge(
        _ sets: [StepSet],
        in session: ClusterSession,
        shown: inout Set<String>
    ) async throws {
        var claims: Set<String> = []
        for set in sets {
            // A host is only free once an earlier organization has given it up.
            let own = set.steps.flatMap(\.claims)
            defer { claims.formUnion(own) }
            guard claims.isDisjoint(with: own) else { continue }
            guard let plan = try await self.send(set, isTrial: true, in: session, &shown) else {
                shown.formUnion(try await self.singleWrites(set).judge(in: session))
                continue
            }
            if !self.terms.isProposal { try set.checkApprovals(of: plan) }
        }
    }

    /// Sends a set and prints its new warnings; `nil` if the cluster can only take single writes.
    private func send(
        _ set: StepSet,
        isTrial: Bool = false,
        after done: ArraySlice<StepSet> = [],
        in session: ClusterSession,
        _ shown: inout Set<String>
    ) async throws(CommandFailure) -> ChangeResponse? {
        var terms = self.terms
        terms.isDryRun = isTrial
        do throws(BanderaError) {
            let response = try await session.client.call(set.request(self.source, on: terms))
            response.warnings.forEach(StandardStreams.warnOnce)
            shown.formUnion(response.warnings)
            return response
        } catch {
            if error.reason == .formatLevel {
                guard terms.isProposal || !terms.at.isEmpty else { return nil }
                throw CommandFailure(
                    .failed,
                    code: .formatLevel,
                    "\(set.failure): --propose and --at need change sets, which some nodes lack",
                    next: "upgrade all nodes first"
                )
            }
            let failure = CommandFailure(error, doing: set.failure)
            let others = done.map(\.organization).joined(separator: ", ")
            throw CommandFailure(
                failure.status,
                code: failure.code,
                failure.what + (done.isEmpty ? "" : "; the change sets of \(others) were accepted"),
                next: error.code == .stale
                    ? "somebody changed the object meanwhile: check it, and run the command again"
                    : failure.next
            )
        }
    }

    private func singleWrites(_ set: StepSet) -> SingleWrites {
        SingleWrites(set.steps, reason: self.terms.reason, on: self.current)
    }

    private func writeSingly(
        _ set: StepSet,
        into outcome: inout ApplyOutcome,
        in session: ClusterSession
    ) async throws(CommandFailure) {
        StandardStreams.warn(
            "change sets need all nodes upgraded: the changes in \(set.organization) are made one "
                + "by one, and a failure leaves a part of them applied"
        )
        let effects = self.current.effects(of: set.steps, now: SystemClock.now, isAtomic: false)
        let told = Set(self.effects.losses)
        effects.losses.filter { !told.contains($0) }.forEach(StandardStreams.warn)
        outcome.add(try await self.singleWrites(set).make(in: session), of: set)
    }
}
