internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera panel`.
struct PanelCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "panel",
        abstract: "Print a one-time link that signs you in to Panel 365.",
        discussion:
            "The link works once, within 10 minutes. The session has your identity and permissions. "
            + "JSON fields: link, actor, expires_at."
    )

    @Option(
        help: ArgumentHelp(
            "Where your browser reaches the panel, such as https://flags.example.com. The default is "
                + "the address in the node's configuration.",
            valueName: "url"
        )
    )
    var url: String?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        if let url, !url.hasPrefix("https://"), !url.hasPrefix("http://") {
            throw CommandFailure.usage("--url must start with https:// or http://")
        }
        let doing = Texts.cannot("create", "a sign-in link")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let answer = try await session.client.call(SignInLinkRequest())
            let origin = self.url ?? answer.origin
            guard !origin.isEmpty else {
                throw CommandFailure.usage(
                    "this node does not serve the panel; pass the address of one that does with --url"
                )
            }
            let link = String(origin.dropLast(origin.hasSuffix("/") ? 1 : 0)) + answer.path
            let json = Value.document([
                "link": .string(link),
                "actor": .string(answer.actor),
                "expires_at": .moment(answer.expiresAt),
            ])
            session.answer(Document(text: link) { $0.value(json) })
        }
    }
}
