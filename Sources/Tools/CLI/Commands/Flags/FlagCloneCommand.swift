internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag clone`.
struct FlagCloneCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clone",
        abstract: "Create a flag with the definition and the rules of another.",
        discussion: "The copy is a disabled draft at 0 %, with its own salt and without overrides."
    )

    @OptionGroup var flag: FlagArgument

    @Argument(help: "The key of the copy.")
    var newKey: String

    @ArgumentParser.Flag(help: "Copy the flag in every environment that has it.")
    var allEnvironments = false

    @OptionGroup var change: ChangeSetOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let (key, newKey) = (try self.flag.checked(), try FlagArgument.checked(self.newKey))
        let doing = Texts.cannot("clone", "flag \(key)")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let environment = try session.settings.requiredEnvironment()
            try await CloneFlagRequest(
                organization: environment.organization,
                environment: environment.environment,
                key: key,
                newKey: newKey,
                allEnvironments: self.allEnvironments,
                terms: ChangeTerms()
            ).submit(in: session, on: self.change.terms)
        }
    }
}
