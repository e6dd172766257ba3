internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag emergency-rollback`.
struct FlagEmergencyRollbackCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "emergency-rollback",
        abstract: "Turn a flag off immediately in all regions.",
        discussion: """
            The command does not ask for confirmation. It disables the flag, sets its status to \
            rolled_back and its rollout to 0 %, aborts a running release and creates an alert. \
            Clients receive this change before all others:

              bandera flag emergency-rollback new_search --reason "p1 1234" --wait 5s

            With --wait, the command names the subscribers that lack the change, and shows how long \
            it took in each region. 'bandera alert list' shows these times later.

            Exit status 5 means that a node, or a connected or lost subscriber, did not confirm the \
            change in time. The flag is rolled back, but they may still use the old value.

            JSON fields: action, kind, environment, key, revision; with --wait also regions \
            (region, watchers, acknowledged, milliseconds), deliveries (region, node, watchers, \
            acknowledged, milliseconds), missed (as in 'bandera subscriber list'), missing (region, \
            node) and complete.
            """
    )

    @OptionGroup var flag: FlagArgument

    @ArgumentParser.Flag(help: "Has no effect: this command never asks.")
    var yes = false

    @OptionGroup var waiting: WaitOption
    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        let limit = try self.waiting.limit
        let action = "emergency-rollback"
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot(action, "flag \(key)")
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            let mutation = Mutation(
                action,
                "flag",
                key.rawValue,
                in: environment,
                .emergencyRollback(environment, key)
            )
            try await mutation.run(in: session, on: self.why.terms, waiting: limit)
            if limit == nil { await Self.warnAboutUnreachableNodes(in: session) }
        }
    }

    /// The commit does not show that a node is cut off, whose clients keep the feature.
    private static func warnAboutUnreachableNodes(in session: ClusterSession) async {
        let nodes = (try? await session.client.status().nodes) ?? []
        for node in nodes where node.health == .unreachable {
            StandardStreams.warn(
                Texts.unreachableDuringRollback(node.id, in: node.region)
            )
        }
    }
}
