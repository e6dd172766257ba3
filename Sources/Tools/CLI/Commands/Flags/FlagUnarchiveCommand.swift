internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag unarchive`.
struct FlagUnarchiveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "unarchive",
        abstract: "Restore an archived flag. It is disabled at first.",
        discussion:
            "The flag keeps its other settings and its history. To enable it, use 'bandera flag "
            + "enable'."
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        try await Mutation.run(
            self.connection,
            doing: Texts.cannot("unarchive", "flag \(key)"),
            on: self.change.terms
        ) { session in
            let environment = try session.settings.requiredEnvironment()
            let archived = try await session.client.getFlag(key, in: environment).flag
            guard archived.isArchived else {
                throw CommandFailure.usage("flag \(key) in \(environment) is not archived")
            }
            return Mutation(
                "unarchive",
                "flag",
                key.rawValue,
                in: environment,
                .restoreFlag(environment, key, FlagDefinition(archived), from: archived.revision)
            )
        }
    }
}
