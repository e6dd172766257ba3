internal import ArgumentParser
internal import Backups
internal import Node

/// The command `bandera cluster verify-backup`.
struct ClusterVerifyBackupCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify-backup",
        abstract: "Verify a backup, and show its cluster, revision and time.",
        discussion: """
            Needs no cluster. Exit status: 1 if the file is damaged or the passphrase is wrong. \
            An s3:// URL uses the standard AWS_* environment variables.

            JSON fields: \(BackupRendering.fields).
            """
    )

    @OptionGroup var backup: BackupChoice

    @Option(
        help: ArgumentHelp(
            "A node's configuration file, for --newest and --name.",
            valueName: "file"
        )
    )
    var config: String?

    @Flag(help: "Show the header without verifying the data. Needs no passphrase.")
    var headerOnly = false

    @OptionGroup var output: OutputOptions

    func run() throws {
        let format = try self.output.format()
        try CommandFailure.reporting(Texts.cannot("verify", self.backup.subject)) {
            let node = try NodeConfiguration.given(self.config)
            let (reader, address) = try self.backup.open(node)
            let passphrase =
                self.headerOnly ? nil : try self.backup.readPassphrase(node, for: reader.header)
            if self.headerOnly {
                StandardStreams.warn(
                    "only the header was read: the data may be damaged or incomplete"
                )
            } else {
                try reader.read(passphrase: passphrase)
            }
            StandardStreams.output(
                BackupRendering.document(reader.header, file: address).rendered(format)
            )
        }
    }
}
