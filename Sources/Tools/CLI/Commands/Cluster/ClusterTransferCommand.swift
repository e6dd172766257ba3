internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera cluster transfer`.
struct ClusterTransferCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer",
        abstract: "Transfer leadership to another voter, without waiting for an election timeout.",
        discussion: "JSON fields: action, revision, leader."
    )

    @Option(
        name: .customLong("to"),
        help: ArgumentHelp(
            "The ID of the new leader (default: the leader chooses).",
            valueName: "id"
        )
    )
    var target: UInt64?

    @OptionGroup var waiting: ClusterWaitOption
    @OptionGroup var trial: TrialOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        if let target { _ = try NodeArgument.checked(target) }
        try await ClusterChange.run(
            self.connection,
            "transfer",
            self.target.map { "leadership to node \($0)" } ?? "leadership",
            self.trial,
            self.waiting,
            .transfer(to: self.target)
        )
    }
}
