internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag references`.
struct FlagReferencesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "references",
        abstract: "Find flag keys in source code, and upload their locations.",
        discussion: """
            Searches the text files that git does not ignore for the environment's flag keys, and \
            for the constants of 'bandera flag types'. An upload contains paths and line numbers, but no source code.

            JSON fields: scanned_files, skipped_files, flags (key, count, locations), upload.
            """
    )

    @Argument(help: ArgumentHelp("The folder to scan.", valueName: "folder"))
    var folder: String

    @Option(
        help: ArgumentHelp(
            "Skip the paths that match, such as vendor or '*.md'. Can be repeated.",
            valueName: "pattern"
        )
    )
    var exclude: [String] = []

    @Option(
        help: ArgumentHelp(
            "Upload the result under this name, and replace the repository's earlier scan.",
            valueName: "repository"
        )
    )
    var upload: String?

    @Option(help: "The commit to record with the upload. Default: the folder's HEAD.")
    var commit: String?

    @OptionGroup var trial: TrialOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let folder = try await GitFolder(self.folder, excluding: self.exclude)
        let doing = Texts.cannot(self.upload == nil ? "find" : "upload", "code references")
        try await ClusterSession.run(self.connection, doing: doing, limiting: .bulk) { session in
            if let repository = self.upload {
                return try await self.upload(folder, as: repository, in: session)
            }
            let environment = try session.settings.requiredEnvironment()
            let listed = try await session.client.portions(
                ListFlagsRequest(environment: environment, includeArchived: true)
            )
            let found = try FolderScan(folder, keys: listed.flags.map(\.key))
            session.answer(Self.document(found, upload: nil))
        }
    }

    private func upload(
        _ folder: GitFolder,
        as repository: String,
        in session: ClusterSession
    ) async throws {
        let environment = try session.settings.requiredEnvironment()
        guard let commit = self.commit ?? folder.commit else {
            throw CommandFailure.usage("\(folder.path) has no git commit", next: "add --commit")
        }
        var scan = CodeScan(environment: environment, repository: repository, commit: commit)
        try Self.check(scan)
        let listed = try await session.client.portions(ScanKeysRequest(environment: environment))
        let found = try FolderScan(folder, keys: listed.keys.map { FlagKey($0) })
        if let file = found.missingFile {
            throw CommandFailure.usage(
                "\(file) is not checked out, so an upload could report used flags as unused",
                next: "check out the whole repository, or skip the file with --exclude"
            )
        }
        guard found.scannedFiles > 0 else {
            throw CommandFailure.usage(
                "\(folder.path) has no text files, so an upload would report all flags as unused",
                next: "check out the repository first, and check --exclude"
            )
        }
        scan.keysRevision = listed.revision
        scan.flags = found.flags
        if let kept = scan.trimToLimit() {
            StandardStreams.warn(
                "the scan is large: uploading all counts, but at most \(kept) locations per flag"
            )
        }
        try Self.check(scan)
        let command = Command.tenancy(TenancyCommand(kind: .putCodeScan(scan)))
        let mutation = Mutation("put", "scan", repository, in: environment, command)
        let terms = CommandTerms(ChangeTerms(isDryRun: self.trial.isDryRun))
        let response = try await mutation.write(in: session, on: terms)
        session.answer(Self.document(found, upload: mutation.answer(response, on: terms)))
    }

    private static func check(_ scan: CodeScan) throws(CommandFailure) {
        do throws(FlagsError) { _ = try scan.validated() } catch { throw .usage(error.message) }
    }

    private static func document(_ scan: FolderScan, upload: WriteAnswer?) -> Document {
        let flags = scan.flags
        let rows = flags.flatMap { flag in
            let omitted = Int(flag.count) - flag.locations.count
            let places = flag.locations.map { "\($0.path):\($0.line)" }
            return (places + (omitted > 0 ? ["and \(omitted) more"] : []))
                .map { [flag.key.rawValue, $0] }
        }
        var lines = [
            Table([.words("KEY"), .words("LOCATION")], rows: rows).text,
            "flags found: \(flags.count), files scanned: \(scan.scannedFiles), "
                + "skipped: \(scan.skippedFiles)",
        ]
        if let upload { lines.append(WriteRendering.document(upload).text) }
        return Document(text: lines.joined(separator: "\n")) { json in
            json.beginObject()
            json.member("scanned_files", scan.scannedFiles)
            json.member("skipped_files", scan.skippedFiles)
            json.member("flags", flags)
            if let upload {
                json.name("upload")
                upload.write(to: &json)
            }
            json.endObject()
        }
    }
}
