internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera flag enable`.
struct FlagEnableCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "enable",
        abstract: "Enable a flag.",
        discussion:
            "This sets only the field 'enabled'. To give users the flag, use 'bandera flag on'; with that command's options, such as --user, this is the same."
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        var patch = FlagPatch()
        patch.enabled = true
        try await FlagChange.run(
            self.connection,
            "enable",
            key,
            on: self.change.terms
        ) { .updateFlag($0, key, patch) }
    }
}
