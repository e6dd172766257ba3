internal import ArgumentParser
internal import Backups
internal import Node

/// The command `bandera cluster list-backups`.
struct ClusterListBackupsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list-backups",
        abstract: "List the scheduled backups in a folder or an S3 bucket, oldest first.",
        discussion: """
            Needs no cluster. An s3:// URL uses the standard AWS_* environment variables.

            JSON fields: backups (name, file, cluster, revision, created_at).
            """
    )

    @Argument(
        help: "A folder or s3://BUCKET/FOLDER. Default: the destination in --config.",
        completion: .directory
    )
    var folder: String?

    @Option(
        help: ArgumentHelp(
            "A node's configuration file. Lists only its cluster.",
            valueName: "file"
        )
    )
    var config: String?

    @OptionGroup var output: OutputOptions

    func run() throws {
        let format = try self.output.format()
        let document = try CommandFailure.reporting(Texts.cannot("list", "the backups")) {
            let node = try NodeConfiguration.given(self.config)
            let location = try BackupChoice.location(self.folder, node)
            return BackupRendering.list(
                try location.list(cluster: node?.cluster),
                in: location.address
            )
        }
        StandardStreams.output(document.rendered(format))
    }
}
