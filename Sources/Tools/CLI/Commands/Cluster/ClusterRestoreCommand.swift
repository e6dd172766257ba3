internal import ArgumentParser
internal import Backups
internal import FlagStore
internal import Node

/// The command `bandera cluster restore`.
struct ClusterRestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore a backup into the empty data folder of a stopped node.",
        discussion: """
            The node becomes the only voter of a new cluster with the same name. Stop all old \
            nodes first, and run this command on one node only, as the node's user. Then start \
            the node, and add the others with 'bandera cluster add'. If the command is \
            interrupted, repeat it. An s3:// URL uses the standard AWS_* environment variables.

            JSON fields: \(BackupRendering.fields), resumed_revision. If --if-empty restores \
            nothing: only skipped, with the reason.
            """
    )

    @OptionGroup var backup: BackupChoice

    @Option(
        help: ArgumentHelp(
            "The node's configuration file, unless variables configure it.",
            valueName: "file"
        )
    )
    var config: String?

    @Option(help: "The reason for the restore, recorded in the history.")
    var reason: String?

    @ArgumentParser.Flag(
        help: ArgumentHelp(
            "Succeed without restoring unless the cluster is lost. For init containers.",
            discussion: "Restores only if the data folder is empty, this node is the member with "
                + "the lowest id, and all other members wait with empty data folders."
        )
    )
    var ifEmpty = false

    @OptionGroup var running: RunningNodesOption
    @OptionGroup var output: OutputOptions

    func run() async throws {
        let format = try self.output.format()
        let doing = Texts.cannot("restore", self.backup.subject)
        let node = try CommandFailure.reporting(doing) {
            try NodeConfiguration.required(self.config)
        }
        let seed = ClusterSeed(configuration: node, actor: node.actor, reason: self.reason ?? "")
        if self.ifEmpty {
            if let reason = self.reasonToSkip(node, seed) {
                StandardStreams.output(BackupRendering.skipped(because: reason).rendered(format))
                return
            }
            let unknown = await node.membersThatMayHaveData()
            guard unknown.isEmpty else {
                throw CommandFailure(
                    .failed,
                    "\(doing): other members may still have the data: \(unknown.joined(separator: ", "))",
                    next:
                        "start them and repeat the command; if they are lost, leave out --if-empty"
                )
            }
        }
        // The nodes of a group have the same command lines: each would become a cluster of its own.
        guard node.group == nil || seed.isFirstMember else {
            throw CommandFailure(
                .failed,
                "\(doing): in a group, only the node with the ordinal 0 restores",
                next: "run the command with that node's volume and variables; the others join it"
            )
        }
        let document = try CommandFailure.reporting(doing) { try self.restore(node, seed) }
        StandardStreams.output(document.rendered(format))
        guard format == .table else { return }
        let others =
            node.group == nil ? "add nodes with 'bandera cluster add'" : "the empty ones join it"
        StandardStreams.error("next: start the node, then \(others)\n")
    }

    /// Every node can run the same command line at every start, and at most one may restore.
    private func reasonToSkip(_ node: NodeConfiguration, _ seed: ClusterSeed) -> String? {
        if seed.isFolderInUse { return "the data folder \(node.data) contains the data of a node" }
        if !seed.isFirstMember { return "only the member with the lowest id restores" }
        return self.running.refusal(for: node)?.what
    }

    private func restore(_ node: NodeConfiguration, _ seed: ClusterSeed) throws -> Document {
        let (reader, address) = try self.backup.open(node)
        let passphrase = try self.backup.readPassphrase(node, for: reader.header)
        let header = reader.header
        guard header.cluster == node.cluster else {
            throw BackupError(
                "it is a backup of the cluster \"\(header.cluster)\", but \(self.config ?? "BANDERA__CLUSTER") configures "
                    + "\"\(node.cluster)\"; check both paths"
            )
        }
        if let refusal = self.running.refusal(for: node) { throw refusal }
        try seed.prepareFolder()
        let recovery = try reader.extract(passphrase: passphrase, in: node.data) {
            try seed.restore(recordStore: $0, revision: header.revision)
        }
        return BackupRendering.document(header, file: address, resumed: recovery.resumed)
    }
}
