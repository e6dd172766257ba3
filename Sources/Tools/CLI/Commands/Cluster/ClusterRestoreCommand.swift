internal import ArgumentParser
internal import Backups
internal import FlagStore
internal import Node

/// The command `bandera cluster restore`.
struct ClusterRestoreCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore a backup into the empty data folder of a stopped node.",
        discussion: """
            The node becomes the only voter of a new cluster with the same name. Stop all old \
            nodes first, and run this command on one node only, as the node's user. Then start \
            the node, and add the others with 'bandera cluster add'. If the command is \
            interrupted, repeat it.

            JSON fields: \(BackupRendering.fields), resumed_revision.
            """
    )

    @Argument(help: "The backup file.", completion: .file())
    var file: String

    @Option(help: ArgumentHelp("The node's configuration file.", valueName: "file"))
    var config: String

    @Option(help: "The reason for the restore, recorded in the history.")
    var reason: String?

    @OptionGroup var passphrase: PassphraseOption
    @OptionGroup var running: RunningNodesOption
    @OptionGroup var output: OutputOptions

    func run() throws {
        let (format, passphrase) = (try self.output.format(), try self.passphrase.read())
        do {
            StandardStreams.output(try self.restore(passphrase: passphrase).rendered(format))
        } catch let failure as CommandFailure {
            throw failure
        } catch {
            let cause = Table.printable("\(error)")
            throw CommandFailure(.failed, "\(Texts.cannot("restore", self.file)): \(cause)")
        }
        guard format == .table else { return }
        StandardStreams.error("next: start the node, then add nodes with 'bandera cluster add'\n")
    }

    private func restore(passphrase: String?) throws -> Document {
        let node = try NodeConfiguration.load(path: self.config)
        let reader = try BackupReader(path: self.file)
        let header = reader.header
        guard header.cluster == node.cluster else {
            throw BackupError(
                "it is a backup of the cluster \"\(header.cluster)\", but \(self.config) configures "
                    + "\"\(node.cluster)\"; check both paths"
            )
        }
        if let refusal = self.running.refusal(for: node) { throw refusal }
        let seed = ClusterSeed(configuration: node, actor: node.actor, reason: self.reason ?? "")
        try seed.prepareFolder()
        let recovery = try reader.extract(passphrase: passphrase, in: node.data) {
            try seed.restore(recordStore: $0, revision: header.revision)
        }
        return BackupRendering.document(header, file: self.file, resumed: recovery.resumed)
    }
}
