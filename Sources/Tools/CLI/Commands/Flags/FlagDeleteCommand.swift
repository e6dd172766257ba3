internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera flag delete`.
struct FlagDeleteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Delete an archived flag, so that its key can be used again.",
        discussion:
            "This cannot be undone. The history of the flag is kept. To take a flag out of use, use "
            + "'bandera flag archive'."
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        try await FlagChange.run(
            self.connection,
            "delete",
            key,
            on: self.change.terms
        ) { .tenancy(TenancyCommand(kind: .deleteFlag($0, key))) }
    }
}
