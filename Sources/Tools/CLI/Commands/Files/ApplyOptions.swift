internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Changes
internal import Declarative
internal import Flags

/// The options and the work of the commands that apply files.
struct ApplyOptions: ParsableArguments {
    @ArgumentParser.Flag(
        help: "Do not ask or warn before users lose a feature or objects are removed."
    )
    var yes = false

    @ArgumentParser.Flag(
        help: "Print every change, also if there are more than \(ProgramLimits.changesPrintedMax)."
    )
    var verbose = false

    @OptionGroup var waiting: WaitingOptions
    @OptionGroup var why: ReasonOptions

    /// Applies the files of a request, and prints the result; `names` are the files in a message.
    func apply(_ request: ApplyRequest, of names: String, in session: ClusterSession) async throws {
        var (request, terms) = (request, self.why.terms)
        (terms.isProposal, terms.at) = (self.waiting.isProposal, self.waiting.at ?? "")
        (request.terms.reason, request.terms.at) = (terms.reason, terms.at)
        (request.terms.isDryRun, request.terms.isProposal) = (terms.isDryRun, terms.isProposal)
        if try await self.applyOnNode(request, of: names, in: session) { return }
        let plan = try await session.plan(request)
        let subject = plan.files.merged.subject
        var run = ApplyRun(
            steps: plan.steps,
            source: FilePlan.source,
            terms: terms,
            current: plan.current
        )
        run.effects = plan.current.effects(of: plan.steps, now: SystemClock.now)
        let isRisky = !run.effects.losses.isEmpty || plan.steps.contains(where: \.isRemoval)
        run.isJudgedFirst = isRisky && !self.yes && Confirmation.isPossible
        try await run.carryOut(
            in: session,
            on: subject,
            isVerbose: self.verbose,
            check: { try await session.check(plan) },
            confirm: { try self.confirm(plan.steps, run.effects, in: subject) }
        )
    }

    /// Has a node apply the files, and prints the result; `false` if it declines.
    ///
    /// A person who can be asked sees a plan first, and only the changes of that plan are made.
    private func applyOnNode(
        _ request: ApplyRequest,
        of names: String,
        in session: ClusterSession
    ) async throws -> Bool {
        var request = request
        let isDryRun = request.terms.isDryRun
        request.terms.isDryRun = isDryRun || (!self.yes && Confirmation.isPossible)
        guard let plan = try await session.served(request) else { return false }
        let (steps, subject) = (plan.steps, plan.subject.isEmpty ? names : plan.subject)
        session.announce(plan.warnings, about: subject)
        func answer(_ outcome: ApplyOutcome) {
            session.answer(
                ApplyRendering.document(
                    steps,
                    outcome,
                    in: subject,
                    effects: plan.effects,
                    warnings: plan.warnings,
                    isVerbose: self.verbose
                )
            )
        }
        if isDryRun {
            answer(ApplyOutcome())
        } else if session.format == .table, !steps.isEmpty {
            session.answer(ApplyRendering.changes(steps, isVerbose: self.verbose))
        }
        if request.terms.isDryRun, !request.terms.isProposal, plan.approvals > 0 {
            try StepSet.all(of: steps).first?.checkApprovals(of: plan)
        }
        guard !isDryRun else { return true }
        try self.confirm(steps, plan.effects, in: subject)
        var made = plan
        if request.terms.isDryRun, !steps.isEmpty {
            (request.terms.isDryRun, request.terms.digest) = (false, plan.digest)
            made = try await session.client.call(request)
        }
        var outcome = ApplyOutcome(made, count: steps.count)
        await outcome.findZone(of: steps, in: session)
        answer(outcome)
        return true
    }

    /// Asks before users lose a feature or --prune removes objects; warns if nobody can answer.
    private func confirm(
        _ steps: [ApplyStep],
        _ effects: [UserEffect],
        in subject: String
    ) throws(CommandFailure) {
        guard !self.yes else { return }
        let removals = steps.filter(\.isRemoval)
        let summary = ApplySummary(steps: removals)
        guard Confirmation.isPossible else {
            effects.losses.forEach(StandardStreams.warn)
            if !removals.isEmpty { StandardStreams.warn("--prune in \(subject): \(summary.text)") }
            return
        }
        guard !removals.isEmpty else { return try Confirmation.confirm(effects) }
        Confirmation.showLosses(effects)
        let names = summary.names(countMax: ProgramLimits.removalsListedMax)
        Confirmation.show("not in the file:\n\(names)\n")
        guard Confirmation.ask("\(subject): \(summary.text)?") else {
            throw .cancelled()
        }
    }
}
