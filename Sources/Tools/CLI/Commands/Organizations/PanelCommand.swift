internal import Administration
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

    @OptionGroup var panel: PanelURLOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try self.panel.check()
        let doing = Texts.cannot("create", "a sign-in link")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let answer = try await session.client.call(SignInLinkRequest())
            let page = session.typedEnvironment.map { "&next=/panel/\($0)" } ?? ""
            let link = try self.panel.origin(default: answer.origin) + answer.path + page
            let json = Value.document([
                "link": .string(link),
                "actor": .string(answer.actor),
                "expires_at": .moment(answer.expiresAt),
            ])
            session.answer(Document(text: link) { $0.value(json) })
        }
    }
}

/// The option `--url` of commands that print a link to the panel.
struct PanelURLOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Where your browser reaches the panel, such as https://flags.example.com. The default is "
                + "the address in the node's configuration.",
            valueName: "url"
        )
    )
    var url: String?

    func check() throws(CommandFailure) {
        guard let url, !url.hasPrefix("https://"), !url.hasPrefix("http://") else { return }
        throw .usage("--url must start with https:// or http://")
    }

    /// The start of a link, without a final slash.
    func origin(default configured: String) throws(CommandFailure) -> String {
        let origin = self.url ?? configured
        guard !origin.isEmpty else {
            throw .usage(
                "this node does not serve the panel; pass the address of one that does with --url"
            )
        }
        return String(origin.dropLast(origin.hasSuffix("/") ? 1 : 0))
    }
}
