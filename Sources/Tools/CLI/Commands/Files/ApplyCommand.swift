internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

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

            The command does not overwrite changes that somebody else makes at the same time or \
            made after the file was exported, or fields that a running release controls.

            With table output, the command prints the changes before it makes them, or their counts \
            if there are many. With --dry-run, the cluster also checks permissions, quotas and \
            status transitions, except for changes that depend on earlier ones.

            With --prune, an empty list of flags archives all flags of the environment, and an empty \
            list of segments removes all segments. The command asks first, as it does before users \
            lose a feature. Without a terminal it prints a warning and continues; --yes skips both.

            After Ctrl-C, apply the file again to continue: finished changes are not repeated.

            JSON fields: applied (action, kind, environment, subject, revision, differences); with \
            --dry-run revision is null. effects (kind, flag, message).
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

    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("apply", self.source.names)
        try await ClusterSession.run(self.connection, doing: doing, limiting: .bulk) { session in
            let plan = try await self.source.plan(session, self.connection)
            let subject = plan.desired.subject
            var run = ApplyRun(plan.steps, reason: self.why.reason, on: plan.current)
            run.effects = plan.current.effects(of: plan.steps, now: SystemClock.now)
            let isRisky = !run.effects.losses.isEmpty || plan.steps.contains(where: \.isRemoval)
            run.isJudgedFirst = isRisky && !self.yes && Confirmation.isPossible
            try await run.carryOut(
                in: session,
                on: subject,
                isVerbose: self.verbose,
                isDryRun: self.why.trial.isDryRun,
                check: { try await self.checkLaterChanges(plan, in: session) },
                confirm: { try self.confirm(run, in: subject) }
            )
        }
    }

    /// Refuses to change back what others changed after a file was exported.
    private func checkLaterChanges(_ plan: FileOption.Plan, in session: ClusterSession) async throws
    {
        for file in plan.files {
            guard let origin = file.state.exported else { continue }
            let changes = try await LaterChanges(
                of: plan.steps.filter(file.causes),
                since: origin,
                in: session
            )
            if let failure = changes.failure(file.path, origin) { throw failure }
        }
    }

    /// Asks before users lose a feature or --prune removes objects; warns if nobody can answer.
    private func confirm(_ run: ApplyRun, in subject: String) throws(CommandFailure) {
        guard !self.yes else { return }
        let removals = run.steps.filter(\.isRemoval)
        let summary = ApplySummary(steps: removals)
        guard Confirmation.isPossible else {
            run.effects.losses.forEach(StandardStreams.warn)
            if !removals.isEmpty { StandardStreams.warn("--prune in \(subject): \(summary.text)") }
            return
        }
        guard !removals.isEmpty else { return try Confirmation.confirm(run.effects) }
        Confirmation.showLosses(run.effects)
        let names = summary.names(countMax: ProgramLimits.removalsListedMax)
        Confirmation.show("not in the file:\n\(names)\n")
        guard Confirmation.ask("\(subject): \(summary.text)?") else {
            throw .usage("cancelled: nothing was changed")
        }
    }
}
