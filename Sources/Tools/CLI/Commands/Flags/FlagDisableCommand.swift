internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera flag disable`.
struct FlagDisableCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disable",
        abstract: "Disable a flag. All users get the off variation immediately."
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        var patch = FlagPatch()
        patch.enabled = false
        // A kill switch never waits for an answer.
        var terms = self.change.terms
        terms.asksBeforeLoss = false
        try await FlagChange.run(
            self.connection,
            "disable",
            key,
            on: terms
        ) { .updateFlag($0, key, patch) }
    }
}
