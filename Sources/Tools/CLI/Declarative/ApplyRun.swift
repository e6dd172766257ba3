internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import Declarative
internal import Flags

/// Shows, confirms and makes the steps of files, as one change set for each organization.
///
/// Warnings, effects and approvals come from the node's plan, whoever has compared the files with the state.
struct ApplyRun {
    let steps: [ApplyStep]
    /// The environments or the organization of the steps.
    let subject: String
    private let terms: CommandTerms
    private var sets: [StepSet]
    /// The state that the steps start from, if the command line has read it.
    private var current = CurrentState()
    /// The effects of sets that no node can plan, by organization.
    private var ownEffects: [String: [UserEffect]] = [:]
    /// The warnings that were printed.
    var warnings: [String] = []
    /// The differences that no step writes.
    var drift: [FileDrift] = []
    /// A refusal that follows the list of the steps.
    var refusal: (any Error)?

    /// Steps that the command line has found.
    init(
        _ steps: [ApplyStep],
        in subject: String,
        from current: CurrentState,
        source: String,
        on terms: CommandTerms
    ) {
        self.steps = steps
        self.subject = subject
        self.terms = terms
        self.current = current
        self.sets = StepSet.all(of: steps, source: source, on: terms)
    }

    /// Steps that a node has found, and may have made already.
    init(
        _ answer: ChangeResponse,
        to request: ApplyRequest,
        in subject: String,
        on terms: CommandTerms
    ) {
        let steps = answer.steps
        self.steps = steps
        self.subject = subject
        self.terms = terms
        self.warnings = answer.warnings
        self.drift = answer.drift
        self.sets = [
            StepSet(
                organization: steps.first?.organization ?? subject,
                steps: steps,
                indices: Array(steps.indices),
                request: request,
                answer: answer
            )
        ]
    }

    /// The effects on users, as far as the sets are planned.
    var effects: [UserEffect] {
        self.sets.flatMap { set in
            let effects = set.answer?.effects ?? self.ownEffects[set.organization] ?? []
            // A plan names environments only if it has several.
            let environments = Set(set.steps.compactMap(\.environment))
            guard self.sets.count > 1, environments.count == 1, let only = environments.first else {
                return effects
            }
            return effects.map { $0.naming(only) }
        }
    }

    /// Prints the changes and makes them; for a dry run, only has the cluster check them.
    ///
    /// - Parameter confirm: asks or warns once the plan is known; `nil` for neither.
    mutating func carryOut(
        in session: ClusterSession,
        isVerbose: Bool,
        confirm: ((ApplyRun) throws -> Void)? = nil
    ) async throws {
        guard !self.terms.isDryRun else {
            defer { self.print(ApplyOutcome(), in: session, isVerbose: isVerbose) }
            return try await self.plan(in: session)
        }
        if session.format == .table, !self.steps.isEmpty {
            session.answer(ApplyRendering.changes(self.steps, isVerbose: isVerbose))
        }
        // A single set needs no dry run: the cluster refuses it as a whole.
        let isPlanned = confirm != nil || self.sets.count > 1 || self.refusal != nil
        if isPlanned { try await self.plan(in: session) }
        try confirm?(self)
        var outcome = ApplyOutcome(count: self.steps.count)
        for (index, set) in self.sets.enumerated() {
            if let answer = set.answer, answer.state != ChangeResponse.planned {
                outcome.add(answer, of: set)
            } else if let answer = try await self.send(index, isDryRun: false, in: session) {
                outcome.add(answer, of: set)
            } else {
                if !isPlanned { try await self.plan(in: session) }
                outcome.add(try await self.writeSingly(set, in: session), of: set)
            }
        }
        await outcome.findZone(of: self.steps, in: session)
        self.print(outcome, in: session, isVerbose: isVerbose)
    }

    /// The failure of a set that the cluster has refused; `done` are the organizations whose sets it has accepted.
    func failure(
        _ error: BanderaError,
        ofSet index: Int,
        after done: [String] = []
    ) -> CommandFailure {
        if let failure = error.status?.fileFailure { return CommandFailure(failure) }
        let failure = CommandFailure(error, doing: self.sets[index].failure)
        let others = done.joined(separator: ", ")
        return CommandFailure(
            failure.status,
            code: failure.code,
            failure.what + (done.isEmpty ? "" : "; the change sets of \(others) were accepted"),
            next: error.code == .stale
                ? "somebody changed the object meanwhile: check it, and run the command again"
                : failure.next
        )
    }

    private func print(_ outcome: ApplyOutcome, in session: ClusterSession, isVerbose: Bool) {
        session.answer(
            ApplyRendering.document(
                self.steps,
                outcome,
                in: self.subject,
                effects: self.effects,
                warnings: self.warnings,
                drift: self.drift,
                isVerbose: isVerbose
            )
        )
    }

    /// Has the cluster plan the sets.
    private mutating func plan(in session: ClusterSession) async throws {
        if let refusal { throw refusal }
        var claims: Set<String> = []
        for (index, set) in self.sets.enumerated() {
            // A host is only free once an earlier organization has given it up.
            let own = set.steps.flatMap(\.claims)
            defer { claims.formUnion(own) }
            let canPlan = claims.isDisjoint(with: own)
            if set.answer == nil, canPlan {
                _ = try await self.send(index, isDryRun: true, in: session)
            }
            if let plan = self.sets[index].answer {
                if !self.terms.isProposal { try set.checkApprovals(of: plan) }
            } else {
                self.ownEffects[set.organization] = self.current.effects(
                    of: set.steps,
                    now: SystemClock.now
                )
                if canPlan {
                    self.warn(try await self.singleWrites(set).check(in: session).sorted())
                }
            }
        }
    }

    /// Sends a set; `nil` if the cluster can only take single writes.
    private mutating func send(
        _ index: Int,
        isDryRun: Bool,
        in session: ClusterSession
    ) async throws(CommandFailure) -> ChangeResponse? {
        var request = self.sets[index].request
        request.terms.isDryRun = isDryRun
        if let plan = self.sets[index].answer { request.terms.confirm(plan) }
        do throws(BanderaError) {
            let answer = try await request.send(in: session)
            self.sets[index].answer = answer
            self.warn(answer.warnings)
            return answer
        } catch {
            guard error.reason == .formatLevel, request is ChangeRequest else {
                throw self.failure(
                    error,
                    ofSet: index,
                    after: isDryRun ? [] : self.sets[..<index].map(\.organization)
                )
            }
            guard self.terms.isProposal || !self.terms.at.isEmpty else { return nil }
            throw CommandFailure(
                .failed,
                code: .formatLevel,
                "\(self.sets[index].failure): --propose and --at need change sets, which some nodes lack",
                next: "upgrade all nodes first"
            )
        }
    }

    /// Prints the warnings that are new.
    mutating func warn(_ warnings: [String]) {
        warnings.forEach(StandardStreams.warnOnce)
        let known = Set(self.warnings)
        self.warnings += warnings.filter { !known.contains($0) }
    }

    private func singleWrites(_ set: StepSet) -> SingleWrites {
        SingleWrites(set.steps, reason: self.terms.reason, on: self.current)
    }

    private func writeSingly(
        _ set: StepSet,
        in session: ClusterSession
    ) async throws(CommandFailure) -> [Revision] {
        StandardStreams.warn(
            "change sets need all nodes upgraded: the changes in \(set.organization) are made one "
                + "by one, and a failure leaves a part of them applied"
        )
        let effects = self.current.effects(of: set.steps, now: SystemClock.now, isAtomic: false)
        let told = Set(self.effects.losses)
        effects.losses.filter { !told.contains($0) }.forEach(StandardStreams.warn)
        return try await self.singleWrites(set).make(in: session)
    }
}

extension ChangeSetMessage {
    fileprivate func send(in session: ClusterSession) async throws(BanderaError) -> ChangeResponse {
        try await session.callShowingProgress(self)
    }
}
