internal import ArgumentParser
internal import Backups

/// The command `bandera cluster verify-backup`.
struct ClusterVerifyBackupCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify-backup",
        abstract: "Verify a backup file, and show its cluster, revision and time.",
        discussion: """
            Needs no cluster. Exit status: 1 if the file is damaged or the passphrase is wrong.

            JSON fields: \(BackupRendering.fields).
            """
    )

    @Argument(help: "The backup file.", completion: .file())
    var file: String

    @Flag(help: "Show the header without verifying the data. Needs no passphrase.")
    var headerOnly = false

    @OptionGroup var passphrase: PassphraseOption
    @OptionGroup var output: OutputOptions

    func run() throws {
        let (format, passphrase) = (try self.output.format(), try self.passphrase.read())
        do {
            let reader = try BackupReader(path: self.file)
            if self.headerOnly {
                StandardStreams.warn(
                    "only the header was read: the data may be damaged or incomplete"
                )
            } else {
                try reader.read(passphrase: passphrase)
            }
            StandardStreams.output(
                BackupRendering.document(reader.header, file: self.file).rendered(format)
            )
        } catch {
            throw CommandFailure(.failed, "\(Texts.cannot("verify", self.file)): \(error)")
        }
    }
}
