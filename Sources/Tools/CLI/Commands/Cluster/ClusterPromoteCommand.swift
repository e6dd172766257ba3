internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera cluster promote`.
struct ClusterPromoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Promote a learner that has caught up to a voter.",
        discussion: "JSON fields: action, id, revision, leader."
    )

    @OptionGroup var node: NodeArgument
    @OptionGroup var waiting: ClusterWaitOption
    @OptionGroup var trial: TrialOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let id = try self.node.checked()
        try await ClusterChange.run(
            self.connection,
            "promote",
            "node \(id)",
            self.trial,
            self.waiting,
            .promote(id)
        )
    }
}
