internal import ArgumentParser
internal import Backups
internal import Flags
internal import Node

/// The backup that a command reads: a file, an object in S3, or one of the scheduled backups.
struct BackupChoice: ParsableArguments {
    @Argument(
        help: ArgumentHelp(
            "The backup: a file or s3://BUCKET/KEY.",
            discussion: "With --newest or --name: a folder or s3://BUCKET/FOLDER. "
                + "Default: the destination in \"backup\" of the configuration."
        ),
        completion: .file()
    )
    var file: String?

    @ArgumentParser.Flag(help: "Use the newest scheduled backup.")
    var newest = false

    @Option(help: "Use the backup with this name, as 'bandera cluster list-backups' shows it.")
    var name: String?

    @OptionGroup var passphrase: PassphraseOption

    /// The backup's description in errors.
    var subject: String {
        self.name ?? (self.newest ? "the newest backup" : self.file ?? "")
    }

    func validate() throws {
        if self.newest, self.name != nil { throw ValidationError("use either --newest or --name") }
        guard self.file != nil || self.newest || self.name != nil else {
            throw ValidationError("name a backup file or an s3:// URL, or add --newest")
        }
    }

    /// The passphrase of the option, or that of the configuration for its destination and for encrypted files.
    func readPassphrase(_ node: NodeConfiguration?, for header: BackupHeader) throws -> String? {
        if let given = try self.passphrase.read() { return given }
        return self.file == nil || header.isEncrypted ? try node?.backup?.passphrase() : nil
    }

    /// Reads the header of the backup, and returns its path or URL too.
    func open(_ node: NodeConfiguration?) throws -> (reader: BackupReader, address: String) {
        if let file = self.file, !self.newest, self.name == nil {
            let start = file.lastIndex(of: "/").map(file.index(after:)) ?? file.startIndex
            guard start < file.endIndex, file[..<start] != "s3://" else {
                throw CommandFailure.usage("\"\(file)\" names no file", next: "add --newest")
            }
            let location = try Self.location(String(file[..<start]), node)
            return (try location.open(String(file[start...])), file)
        }
        let location = try Self.location(self.file, node)
        let name = try self.name ?? Self.newest(in: location, cluster: node?.cluster)
        return (try location.open(name), location.address + name)
    }

    /// A folder, or by default the destination of a node's scheduled backups.
    static func location(_ folder: String?, _ node: NodeConfiguration?) throws -> BackupLocation {
        if let folder { return try BackupLocation(folder) { SystemClock.now } }
        guard let settings = node?.backup else {
            throw CommandFailure.usage(
                "the location of the backups is missing",
                next: "name a folder or s3://BUCKET/FOLDER, or a --config that has \"backup\""
            )
        }
        return try BackupLocation(settings) { SystemClock.now }
    }

    private static func newest(in location: BackupLocation, cluster: String?) throws -> String {
        let backups = try location.list(cluster: cluster)
        let clusters = Set(backups.map(\.cluster)).sorted()
        guard clusters.count <= 1 else {
            throw BackupError(
                "\(location.address) has backups of \(clusters.joined(separator: ", ")); "
                    + "choose one with --config or --name"
            )
        }
        guard let newest = backups.last else {
            let owner = cluster.map { " of the cluster \"\($0)\"" } ?? ""
            throw BackupError(
                "\(location.address) has no scheduled backup\(owner); check the folder"
            )
        }
        // Either clock can be the wrong one, so any choice could lose data.
        guard !newest.isInFuture(at: SystemClock.now) else {
            throw BackupError(
                "\(newest.text) is dated after \(SystemClock.now.rfc3339); correct this "
                    + "machine's clock, or choose a backup with --name"
            )
        }
        // Revisions grow, also through restores. After a week, the later cluster is evidently the one in use.
        let recent = backups.filter { newest.time.milliseconds(since: $0.time) < 7 * 86_400_000 }
        if let other = recent.last(where: { $0.revision > newest.revision }) {
            throw BackupError(
                "\(newest.text) is the newest, but \(other.text) has a higher revision, so they are "
                    + "from two clusters of this name, and each can lack data of the other; choose one with --name"
            )
        }
        return newest.text
    }
}

extension CommandFailure {
    /// Runs work with backups, and reports its errors after `what`.
    static func reporting<Result>(_ what: String, _ work: () throws -> Result) throws -> Result {
        do {
            return try work()
        } catch {
            throw error as? CommandFailure
                ?? CommandFailure(.failed, "\(what): \(Table.printable("\(error)"))")
        }
    }
}
