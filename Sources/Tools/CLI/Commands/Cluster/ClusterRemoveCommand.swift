internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera cluster remove`.
struct ClusterRemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove a node permanently. Its ID cannot be used again.",
        discussion:
            "If you remove the leader, it transfers leadership first. A running node first hands over "
            + "its raw events; use --wait if it has many.\n\n"
            + "JSON fields: action, id, revision, leader."
    )

    @OptionGroup var node: NodeArgument
    @OptionGroup var waiting: ClusterWaitOption
    @OptionGroup var trial: TrialOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let id = try self.node.checked()
        try await ClusterChange.run(
            self.connection,
            "remove",
            "node \(id)",
            self.trial,
            self.waiting,
            .remove(id)
        )
    }
}
