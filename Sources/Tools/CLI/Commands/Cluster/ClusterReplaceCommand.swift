internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera cluster replace`.
struct ClusterReplaceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replace",
        abstract: "Replace a node with a learner, in a single membership change.",
        discussion: """
            Use this command when a node lost its disk or its log is damaged. The node must return \
            with a new ID, because its votes under the old ID are lost:

              1. stop the node, and move its data folder away
              2. bandera certificates issue node NEW --directory …
              3. in its configuration: "node": NEW, "join": true, the new certificate
              4. start it: bandera node --config …
              5. bandera cluster add --id NEW …
              6. bandera cluster replace OLD NEW --wait 5m
              7. bandera cluster verify

            JSON fields: action, id, replaces, revision, leader.
            """
    )

    @Argument(help: ArgumentHelp("The ID of the node to replace.", valueName: "old-id"))
    var old: UInt64

    @Argument(help: ArgumentHelp("The ID of the learner that replaces it.", valueName: "new-id"))
    var new: UInt64

    @OptionGroup var waiting: ClusterWaitOption
    @OptionGroup var trial: TrialOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let old = try NodeArgument.checked(self.old)
        let new = try NodeArgument.checked(self.new)
        guard old != new else {
            throw CommandFailure.usage(
                "node \(old) cannot replace itself: the new node needs an ID that was never used"
            )
        }
        try await ClusterChange.run(
            self.connection,
            "replace",
            "node \(old) with node \(new)",
            self.trial,
            self.waiting,
            .replace(old, with: new)
        )
    }
}
