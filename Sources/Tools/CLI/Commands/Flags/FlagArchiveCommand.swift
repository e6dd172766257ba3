internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera flag archive`.
struct FlagArchiveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "archive",
        abstract:
            "Archive a flag. Evaluations return FLAG_NOT_FOUND and the caller's default.",
        discussion:
            "The history is kept, and the key cannot be used for a new flag. To restore the "
            + "flag, use 'bandera flag unarchive'."
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        try await FlagChange.run(
            self.connection,
            "archive",
            key,
            on: self.change.terms
        ) { .archiveFlag($0, key) }
    }
}
