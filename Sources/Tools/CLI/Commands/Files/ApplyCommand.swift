internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import Flags
internal import Service

/// The command `bandera apply`.
struct ApplyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "apply",
        abstract: "Apply a file to the cluster. Objects that already match are not changed.",
        discussion: """
            The file can contain the lists organizations, environments, plans, companies, segments \
            and flags, in the format of 'bandera export'. The members organization and environment \
            at the top of the file are the default for all objects. A file that names another \
            environment than --environment is rejected.

              bandera diff -f flags.yaml
              bandera apply -f flags.yaml --reason "release 42"
              bandera apply -f flags/ --propose

            The changes in an organization are one change set: they take effect entirely or not at \
            all. Fields that the file lists under 'ignore' keep their values in existing flags; \
            'ignore: [state]' stands for enabled, status and rollout_percentage.

            The command does not overwrite changes that somebody else makes at the same time or \
            made after the file was exported, or fields that a running release controls.

            With table output, the command prints the changes, or their counts if there are many. \
            With --dry-run, the cluster also checks permissions, quotas, \
            status transitions and required approvals.

            With --prune, an empty list of flags archives all flags of the environment, and an empty \
            list of segments removes all segments. The command asks first, as it does before users \
            lose a feature. Without a terminal it prints a warning and continues; --yes skips both.

            JSON fields: state (planned, unchanged, applied, proposed or scheduled), change_set, at, \
            applied (action, kind, environment, subject, revision, change_set, differences), effects \
            (kind, flag, message), warnings. revision is null until a change is applied.
            """
    )

    @OptionGroup var source: FileOption

    @ArgumentParser.Flag(
        help: "Do not ask or warn before users lose a feature or --prune removes objects."
    )
    var yes = false

    @ArgumentParser.Flag(
        help: "Print every change, also if there are more than \(ProgramLimits.changesPrintedMax)."
    )
    var verbose = false

    @OptionGroup var waiting: WaitingOptions
    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        var terms = self.why.terms
        (terms.isProposal, terms.at) = (self.waiting.isProposal, self.waiting.at ?? "")
        let doing = Texts.cannot("apply", self.source.names)
        try await ClusterSession.run(self.connection, doing: doing, limiting: .bulk) { session in
            var request = try self.source.request(session, self.connection)
            (request.terms.reason, request.terms.at) = (terms.reason, terms.at)
            (request.terms.isDryRun, request.terms.isProposal) = (terms.isDryRun, terms.isProposal)
            if try await self.applyOnNode(request, in: session) { return }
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
    }

    /// Has a node apply the files, and prints the result; `false` if it declines.
    ///
    /// A person who can be asked sees a plan first, and only the changes of that plan are made.
    private func applyOnNode(
        _ request: ApplyRequest,
        in session: ClusterSession
    ) async throws -> Bool {
        var request = request
        let isDryRun = request.terms.isDryRun
        request.terms.isDryRun = isDryRun || (!self.yes && Confirmation.isPossible)
        guard let plan = try await session.served(request) else { return false }
        let (steps, subject) = (plan.steps, plan.subject.isEmpty ? self.source.names : plan.subject)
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
