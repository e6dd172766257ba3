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
            list of segments removes all segments. The command asks first. Without a terminal it \
            prints a warning and continues; --yes skips both.

            After Ctrl-C, apply the file again to continue: finished changes are not repeated.

            JSON fields: applied (action, kind, environment, subject, revision, differences); with \
            --dry-run revision is null.
            """
    )

    @OptionGroup var source: FileOption

    @ArgumentParser.Flag(help: "With --prune, archive and remove objects without asking.")
    var yes = false

    @ArgumentParser.Flag(
        help: "Print every change, also if there are more than \(ProgramLimits.changesPrintedMax)."
    )
    var verbose = false

    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("apply", self.source.file)
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let plan = try await self.source.plan(session, self.connection)
            let subject = plan.desired.subject
            try await ApplyRun(plan.steps, reason: self.why.reason, on: plan.current).carryOut(
                in: session,
                on: subject,
                isVerbose: self.verbose,
                isDryRun: self.why.trial.isDryRun,
                check: { try await self.checkLaterChanges(plan.steps, plan.desired, in: session) },
                confirm: { try self.confirm(plan.steps.filter(\.isRemoval), in: subject) }
            )
        }
    }

    /// Refuses to change back what others changed after the file was exported.
    private func checkLaterChanges(
        _ steps: [ApplyStep],
        _ desired: DesiredState,
        in session: ClusterSession
    ) async throws {
        let changes = try await LaterChanges(of: steps, since: desired.exported, in: session)
        if let failure = changes.failure(self.source.file, desired.exported) { throw failure }
    }

    /// Asks before --prune archives and removes objects; warns if nobody can answer.
    private func confirm(_ removals: [ApplyStep], in subject: String) throws(CommandFailure) {
        guard !removals.isEmpty, !self.yes else { return }
        let summary = ApplySummary(steps: removals)
        guard Confirmation.isPossible else {
            StandardStreams.warn("--prune in \(subject): \(summary.text)")
            return
        }
        let names = summary.names(countMax: ProgramLimits.removalsListedMax)
        StandardStreams.error("not in the file:\n\(names)\n")
        guard Confirmation.ask("\(subject): \(summary.text)?") else {
            throw .usage("cancelled: nothing was changed")
        }
    }
}
