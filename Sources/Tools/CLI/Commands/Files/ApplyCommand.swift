internal import ArgumentParser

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
              bandera apply -f flags/ --source git --propose

            The changes in an organization are one change set: they take effect entirely or not at \
            all. Fields that the file lists under 'ignore' keep their values in existing flags; \
            'ignore: [state]' stands for enabled, status and rollout_percentage.

            The command does not overwrite changes that somebody else makes at the same time or \
            made after the file was exported, or fields that a running release controls.

            A difference that would reverse a rollback or an undo, or make a scheduled change early, \
            is drift: the command reports it, and writes it only with --overwrite. With --source, \
            every field that the files have not changed since their last apply is treated that way, \
            and a new proposal replaces the open one.

            With table output, the command prints the changes, or their counts if there are many. \
            With --dry-run, the cluster also checks permissions, quotas, \
            status transitions and required approvals.

            With --prune, an empty list of flags archives all flags of the environment, and an empty \
            list of segments removes all segments. The command asks first, as it does before users \
            lose a feature. Without a terminal it prints a warning and continues; --yes skips both.

            JSON fields: state (planned, unchanged, applied, proposed or scheduled), change_set, at, \
            applied (action, kind, environment, subject, revision, change_set, differences), effects \
            (kind, flag, message), warnings, rescheduled (as in 'schedule list'), and drift (kind, environment, subject, fields, cause, \
            revision) if there is any. In applied, revision is null until a change is applied.
            """
    )

    @OptionGroup var source: FileOption
    @OptionGroup var application: ApplyOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("apply", self.source.names)
        try await ClusterSession.run(self.connection, doing: doing, limiting: .bulk) { session in
            let request = try self.source.request(session, self.connection)
            try await self.application.apply(request, of: self.source.names, in: session)
        }
    }
}
