internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag removal-list`.
struct FlagRemovalListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "removal-list",
        abstract: "Print a checklist for removing stale flags from the code.",
        discussion: """
            The list is Markdown for a person or a coding assistant, also in a pipe. It names a \
            value to keep only if all environments serve it and no other flag depends on the flag. \
            Upload code references first, with 'bandera flag references'.

            JSON fields: revision, flags (key, keep, blockers, references).
            """
    )

    @OptionGroup var age: StaleAgeOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let doing = Texts.cannot("list", "flags to remove")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let environment = try session.settings.requiredEnvironment()
            let found = try await session.client.portions(
                RemovalListRequest(environment: environment, days: self.age.days)
            )
            let document = Document(text: RemovalListRendering.text(found.flags), json: found)
            session.answer(document, in: session.settings.output ?? .table)
        }
    }
}
