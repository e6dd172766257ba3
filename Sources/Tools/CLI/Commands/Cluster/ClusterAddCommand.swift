internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera cluster add`.
struct ClusterAddCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add a node as a learner (a non-voting replica).",
        discussion: """
            Start the new node with an empty data folder and "join": true in its configuration. \
            Add it, and promote it to a voter when it has caught up:

              bandera cluster add --id 4 --region MX \\
                --peer-address 10.0.1.2:7101 --client-address 10.0.1.2:7001
              bandera cluster promote 4 --wait 5m

            The ID must never have been used before. Adding the same node again changes nothing.

            JSON fields: action, id, revision, leader.
            """
    )

    @Option(
        help: ArgumentHelp("The node ID: a number that was never used before.", valueName: "id")
    )
    var id: UInt64

    @Option(help: ArgumentHelp("The display name (default: node-ID).", valueName: "name"))
    var name: String?

    @Option(help: ArgumentHelp("The node's region.", valueName: "region"))
    var region: String

    @Option(help: ArgumentHelp("The availability zone in the region.", valueName: "zone"))
    var zone: String = ""

    @Option(
        name: .customLong("peer-address"),
        help: ArgumentHelp("The address for other nodes.", valueName: "host:port")
    )
    var peerAddress: String

    @Option(
        name: .customLong("client-address"),
        help: ArgumentHelp("The address for clients.", valueName: "host:port")
    )
    var clientAddress: String

    @Option(
        help: ArgumentHelp(
            "The priority for becoming the leader; higher is preferred.",
            valueName: "number"
        )
    )
    var priority: UInt32 = 0

    @OptionGroup var waiting: ClusterWaitOption
    @OptionGroup var trial: TrialOption
    @OptionGroup var connection: PlaceOptions

    func run() async throws {
        let member = try self.member()
        try await ClusterChange.run(
            self.connection,
            "add",
            "node \(member.id)",
            self.trial,
            self.waiting,
            .add(member)
        )
    }

    /// The node that the options describe.
    func member() throws(CommandFailure) -> ClusterMember {
        let id = try NodeArgument.checked(self.id)
        guard !self.region.isEmpty else { throw .usage("--region must not be empty") }
        for (address, option) in [
            (self.peerAddress, "--peer-address"), (self.clientAddress, "--client-address"),
        ] where Endpoint(address) == nil {
            throw .usage(Texts.invalidEndpoint(address, from: option))
        }
        return ClusterMember(
            id: id,
            name: self.name ?? "node-\(id)",
            region: self.region,
            zone: self.zone,
            peerAddress: self.peerAddress,
            clientAddress: self.clientAddress,
            priority: self.priority
        )
    }
}
