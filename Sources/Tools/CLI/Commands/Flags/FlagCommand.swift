internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera flag`.
struct FlagCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "flag",
        abstract: "Manage feature flags.",
        groupedSubcommands: [
            CommandGroup(
                name: "Everyday",
                subcommands: [
                    FlagCreateCommand.self, FlagOnCommand.self, FlagOffCommand.self,
                    FlagListCommand.self, FlagGetCommand.self, FlagExplainCommand.self,
                    FlagUpdateCommand.self, FlagHistoryCommand.self, FlagPromoteCommand.self,
                    FlagEmergencyRollbackCommand.self, FlagRollbackCommand.self,
                    FlagArchiveCommand.self,
                ]
            ),
            CommandGroup(
                name: "Field",
                subcommands: [
                    FlagEnableCommand.self, FlagDisableCommand.self, FlagRolloutCommand.self,
                    FlagStatusCommand<StatusMoves.Activate>.self,
                    FlagStatusCommand<StatusMoves.Pause>.self,
                    FlagStatusCommand<StatusMoves.Resume>.self,
                    FlagStatusCommand<StatusMoves.Complete>.self,
                    FlagStatusCommand<StatusMoves.Reopen>.self, FlagOverrideCommand.self,
                ]
            ),
            CommandGroup(
                name: "Other",
                subcommands: [
                    FlagRemoveExceptionCommand.self, FlagDiffCommand.self, FlagWatchCommand.self,
                    FlagCloneCommand.self,
                    FlagStaleCommand.self, FlagUnarchiveCommand.self, FlagDeleteCommand.self,
                    FlagReferencesCommand.self, FlagScansCommand.self, FlagRemovalListCommand.self,
                    FlagTypesCommand.self,
                ]
            ),
        ]
    )
}

/// The flag that a command is about.
struct FlagArgument: ParsableArguments {
    @Argument(
        help: ArgumentHelp("The flag's key, such as crm_advanced_features.", valueName: "key"),
        completion: .flags
    )
    var key: String

    /// The key, checked.
    func checked() throws(CommandFailure) -> FlagKey { try Self.checked(self.key) }

    /// A key from the command line, checked.
    static func checked(_ text: String) throws(CommandFailure) -> FlagKey {
        let key = FlagKey(text)
        do throws(FlagsError) { try key.validate() } catch { throw .usage(error.message) }
        return key
    }
}

/// The consistency of a read.
struct FreshnessOption: ParsableArguments {
    @ArgumentParser.Flag(
        help: "Linearizable read: include all changes that were confirmed before this command."
    )
    var linearizable = false
}
