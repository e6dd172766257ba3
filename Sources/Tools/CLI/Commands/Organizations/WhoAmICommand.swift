internal import Administration
internal import ArgumentParser
internal import BanderaClient

/// The command `bandera whoami`.
struct WhoAmICommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "whoami",
        abstract: "Show your identity and permissions.",
        discussion:
            "JSON fields: actor, role, organization, environment (empty means all), expires_at (of "
            + "a certificate, or of a token that expires)."
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(self.connection, doing: Texts.cannot("show", "your identity"))
        {
            session in
            session.answer(TenancyRendering.document(try await session.client.whoAmI()))
        }
    }
}
