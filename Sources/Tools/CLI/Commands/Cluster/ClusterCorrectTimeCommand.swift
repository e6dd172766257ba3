internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import Operations

/// The command `bandera cluster correct-time`.
struct ClusterCorrectTimeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "correct-time",
        abstract: "Set the replicated time back to the cluster's time.",
        discussion: """
            Use this command when 'bandera cluster status' reports that the replicated time is \
            ahead. This happens when the clocks of a majority of the nodes were wrong. Until you \
            correct it, releases do not advance and the cluster rejects tokens as expired.

            Correct the clocks of the nodes first. This command requires the role super_admin.

            Running releases restart the hold time of their current step. Steps that started too \
            early are not undone. Client sessions are closed, and clients open new ones.

            JSON fields: action, ahead_ms, revision; with --dry-run: dry_run, action, ahead_ms, \
            changes.
            """
    )

    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("correct", "the replicated time")
        ) { session in
            let ahead = try await session.client.status().replicatedAhead
            guard !self.why.trial.isDryRun else {
                session.answer(ClusterRendering.document(trialOfCorrecting: ahead))
                return
            }
            let terms = self.why.terms
            let response = try await session.client.write(.cluster(.correctTime), on: terms.change)
            session.answer(ClusterRendering.document(corrected: ahead, at: response.revision))
        }
    }
}
