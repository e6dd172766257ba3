internal import Administration
internal import ArgumentParser
internal import BanderaClientProtocol

/// The command `bandera cluster finalize-upgrade`.
struct ClusterFinalizeUpgradeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "finalize-upgrade",
        abstract: "Raise the format level after an upgrade. This cannot be undone.",
        discussion: """
            Use this command when all nodes run the new version and you want to keep it. It enables \
            the features of that version. Afterwards, the previous version cannot run on the data.

            Without this command, the cluster finalizes the upgrade one day after the last node was \
            upgraded. All nodes must be reachable. This command requires the role super_admin.

            JSON fields: revision, previous_format_level, format_level, dry_run.
            """
    )

    @OptionGroup var trial: TrialOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("finalize", "the upgrade")
        ) { session in
            let request = FinalizeUpgradeRequest(isDryRun: self.trial.isDryRun)
            session.answer(ClusterRendering.document(try await session.client.call(request)))
        }
    }
}
