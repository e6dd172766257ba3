internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera flag enable`.
struct FlagEnableCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "enable",
        abstract: "Enable a flag.",
        discussion: "Users get the on variation if the flag is also active and within its dates."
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
