internal import ArgumentParser
internal import BanderaClient

/// The command `bandera release`.
struct ReleaseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "release",
        abstract: "Manage releases: gradual rollouts of a flag in steps.",
        subcommands: [
            ReleaseStartCommand.self, ReleasePreviewCommand.self, ReleaseListCommand.self,
            ReleaseShowCommand.self, ReleaseWaitCommand.self,
            ReleaseControlCommand<ReleaseControls.Approve>.self,
            ReleaseControlCommand<ReleaseControls.Pause>.self,
            ReleaseControlCommand<ReleaseControls.Resume>.self,
            ReleaseControlCommand<ReleaseControls.Skip>.self,
            ReleaseControlCommand<ReleaseControls.Abort>.self, ReleaseRetryCommand.self,
            ReleaseGuardrailsCommand.self,
            ReleasePlanCommand.self,
        ]
    )
}
