internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera flag rollout`.
struct FlagRolloutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollout",
        abstract: "Set the rollout percentage of a flag.",
        discussion:
            "The percentage is the share of the audience that gets the on variation. If you "
            + "raise it, users who already have the on variation keep it."
    )

    @OptionGroup var flag: FlagArgument

    @Argument(
        help: ArgumentHelp(
            "The percentage from 0 to 100, such as 10 or 12.5.",
            valueName: "percent"
        )
    )
    var percent: String

    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        var patch = FlagPatch()
        patch.rollout = try FlagFields.rollout(self.percent)
        try await FlagChange.run(
            self.connection,
            "rollout",
            key,
            on: self.change.terms
        ) { .updateFlag($0, key, patch) }
    }
}
