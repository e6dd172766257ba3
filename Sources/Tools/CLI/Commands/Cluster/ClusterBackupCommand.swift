internal import Administration
internal import ArgumentParser
internal import Backups
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera cluster backup`.
struct ClusterBackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Back up all data of the cluster to a file.",
        discussion: """
            The backup is a consistent copy with every write that was acknowledged before the \
            command. The cluster stays available. The file appears only after it was verified, \
            and only its owner can read it. --passphrase-file encrypts it. --timeout applies to \
            each request, not to the whole backup.

            JSON fields: \(BackupRendering.fields).
            """
    )

    private static let what = Texts.cannot("back up", "the cluster")

    @Argument(help: "The file to write.", completion: .file())
    var file: String

    @ArgumentParser.Flag(help: "Replace the file if it is a backup.")
    var force = false

    @OptionGroup var passphrase: PassphraseOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let passphrase = try self.passphrase.read()
        guard !["", "-"].contains(self.file) else {
            throw CommandFailure.usage("a backup needs a file name, such as flags.backup")
        }
        guard self.force || !Files.exist(self.file) else {
            throw CommandFailure.usage(
                "\(self.file) already exists",
                next: "choose another name, or replace a backup with --force"
            )
        }
        try await ClusterSession.run(self.connection, doing: Self.what, limiting: .request) {
            session in
            Interruption.endsCommand()
            do {
                let header = try await self.download(session.client, passphrase: passphrase)
                session.answer(BackupRendering.document(header, file: self.file))
            } catch let error as BackupError {
                throw CommandFailure(.failed, "\(Self.what): \(error)")
            }
        }
    }

    /// Makes a call, and says what an outage means at this step of the backup.
    private func call<Request: MethodRequest>(
        _ request: Request,
        _ client: AdministrationClient,
        outage: String,
        next: String
    ) async throws -> Request.Answer {
        do throws(BanderaError) {
            return try await client.call(request)
        } catch {
            guard error.isOutage else { throw error }
            throw CommandFailure(
                .unavailable,
                code: FailureCode(error),
                "\(outage): \(error.message)",
                next: next
            )
        }
    }

    private func download(
        _ client: AdministrationClient,
        passphrase: String?
    ) async throws -> BackupHeader {
        let output = try DraftFile(backup: self.file, passphrase: passphrase)
        defer { output.discard() }
        let start = try await self.call(
            StartBackupRequest(),
            client,
            outage: Self.what,
            next: "a backup needs a quorum: check with 'bandera cluster status' that a "
                + "majority of the voters is running"
        )
        func read(at offset: UInt64) async throws -> ReadBackupResponse {
            guard !Interruption.isRequested else {
                _ = try? await client.call(ReadBackupRequest(id: start.id, offset: .max))
                throw CommandFailure.cancelled("the backup was cancelled")
            }
            return try await self.call(
                ReadBackupRequest(id: start.id, offset: offset),
                client,
                outage: "\(Self.what): the node stopped answering during the backup",
                next: "no file was written: check 'bandera cluster status' and repeat the command"
            )
        }
        var first = try await read(at: 0)
        while first.size == 0 {
            try await Task.sleep(for: .milliseconds(50))
            first = try await read(at: 0)
        }
        let header = BackupHeader(
            cluster: start.cluster,
            revision: first.revision,
            createdAt: start.startedAt,
            version: start.version,
            bytes: first.size
        )
        var writer = try BackupWriter(header, passphrase: passphrase, to: output)
        var progress = ProgressBar(total: Int(first.size >> 20))
        defer { progress.clear() }
        var part = first.data
        while !part.isEmpty {
            try writer.append(part)
            progress.show(Int(writer.offset >> 20))
            part = writer.offset < first.size ? try await read(at: writer.offset).data : []
        }
        // Frees the node's copy, which also expires by itself.
        _ = try? await read(at: first.size)
        try writer.finish(checksum: first.checksum)
        return writer.header
    }
}
