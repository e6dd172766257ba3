internal import ArgumentParser
internal import BanderaClient

/// The command `bandera cluster`.
struct ClusterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cluster",
        abstract: "Show the cluster's status and manage its nodes.",
        subcommands: [
            ClusterStatusCommand.self, ClusterHealthCommand.self, ClusterRecoverCommand.self,
            ClusterCreateCommand.self, ClusterJoinCommand.self, ClusterInviteCommand.self,
            ClusterInitCommand.self, ClusterAddCommand.self, ClusterPromoteCommand.self,
            ClusterRemoveCommand.self, ClusterReplaceCommand.self, ClusterTransferCommand.self,
            ClusterVerifyCommand.self, ClusterCorrectTimeCommand.self, ClusterTopCommand.self,
            ClusterBackupCommand.self, ClusterVerifyBackupCommand.self, ClusterRestoreCommand.self,
            ClusterListBackupsCommand.self, ClusterRelaysCommand.self,
            ClusterRetentionCommand.self,
            ClusterDiagnoseCommand.self, ClusterFinalizeUpgradeCommand.self,
        ]
    )
}
