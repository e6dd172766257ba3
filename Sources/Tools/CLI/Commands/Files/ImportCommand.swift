internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import Flags
internal import Importing

/// The command `bandera import`.
struct ImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract:
            "Import flags from LaunchDarkly, Unleash, GrowthBook or flagd. Users keep their variations.",
        discussion: """
            The files are exports, saved answers of the system's API, or the payload of its SDKs. A \
            report says for each flag whether it is exact, exact except for some contexts, or not \
            imported, and how to map your contexts. The changes are one change set, as with \
            'bandera apply'.

              bandera import launchdarkly flags.json segments.json --report
              bandera import unleash features.json --verify answers.jsonl
              bandera import growthbook features.json --source production --propose
              bandera import flagd flags.json --flagd-hash 2 --print > flags.yaml

            --report, --verify and --print need no cluster, and change nothing. Importing again \
            changes only what has changed in the source, and keeps what you have edited here.

            Each line of the file for --verify is a JSON object with flag, context (in the other \
            system's form), value, and optionally variation.

            Exit status: 2 if a file is invalid, or if flags cannot be imported and --partial is \
            missing; 1 if flags have changed on both sides and --partial and --overwrite are \
            missing, or if --verify finds differences.

            JSON fields: report (environment, kind, key, fidelity, notes), mapping, assumptions, and \
            those of 'bandera apply'. With --verify: compared, differing, skipped, differences (place, \
            flag, context, expected, actual, step, cause).
            """
    )

    @Argument(
        help: "The system: launchdarkly, unleash, growthbook or flagd.",
        completion: .list(ImportSystem.allCases.map(\.rawValue))
    )
    var system: String

    @Argument(help: FileOption.help, completion: .file(extensions: ["yaml", "yml", "json"]))
    var files: [String]

    @Option(
        help: ArgumentHelp(
            "The environment in the files (default: the one with the name of --environment, or the only one).",
            valueName: "name"
        )
    )
    var source = ""

    @ArgumentParser.Flag(
        help:
            "Import each environment of the files into the one of its name, which is created if necessary."
    )
    var allEnvironments = false

    @Option(
        help: ArgumentHelp("The generation of flagd's hash: 1, 2 or 3.", valueName: "generation")
    )
    var flagdHash: Int?

    @ArgumentParser.Flag(
        help: "Your GrowthBook SDK includes the users whose position equals a rollout's coverage."
    )
    var inclusiveCoverage = false

    @ArgumentParser.Flag(
        help: "Import the other flags if some cannot be imported, or have changed on both sides."
    )
    var partial = false

    @ArgumentParser.Flag(help: "Also replace the state and the rules that were edited here.")
    var overwrite = false

    @ArgumentParser.Flag(help: "Only print the report.")
    var report = false

    @ArgumentParser.Flag(help: "Only print a file for 'bandera apply': YAML, or JSON with -o json.")
    var print = false

    @Option(
        help: ArgumentHelp(
            "Only compare with the other system's answers in this file.",
            valueName: "file"
        ),
        completion: .file()
    )
    var verify: String?

    @OptionGroup var application: ApplyOptions
    @OptionGroup var connection: ConnectionOptions

    private var isLocal: Bool { self.report || self.print || self.verify != nil }

    func run() async throws {
        let settings = try self.connection.settings(
            environment: Files.environment,
            read: Files.read
        )
        let format = OutputFormat.chosen(settings.output)
        let found = try self.read(try self.options(settings))
        for warning in found.warnings { StandardStreams.warn(warning.english) }
        if let path = self.verify { return try self.verify(found, with: path, format) }
        let report = ImportRendering.report(found, isVerbose: self.application.verbose)
        let isRefused = !self.partial && !found.losses.isEmpty
        if self.print {
            StandardStreams.error(report.rendered(.table))
        } else if self.report || isRefused || format == .table {
            StandardStreams.output(report.rendered(format))
        }
        guard !isRefused else {
            throw CommandFailure(
                .usage,
                code: .invalidFile,
                "\(found.losses.count) of the flags cannot be imported, so nothing was changed",
                next: "add --partial to import the others"
            )
        }
        if self.print {
            let file = found.document(namingEnvironment: settings.environment != nil)
            StandardStreams.output(
                settings.output == .json
                    ? Document(text: "", json: file).rendered(.json) : YAMLText.text(file)
            )
        }
        guard !self.isLocal else { return }
        let names = self.files.joined(separator: ", ")
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("import", names),
            limiting: .bulk
        ) { session in
            var session = session
            session.addedJSON = report.json
            let request = found.request(
                overwrites: self.overwrite,
                isPartial: self.partial,
                terms: ChangeTerms(listed: .max)
            )
            try await self.application.apply(request, of: names, in: session)
        }
    }

    private func options(_ settings: ConnectionSettings) throws(CommandFailure) -> ImportOptions {
        guard let system = ImportSystem(rawValue: self.system.lowercased()) else {
            throw .usage(ImportSystem.unknown(self.system).english)
        }
        guard [self.report, self.print, self.verify != nil].count(where: \.self) <= 1 else {
            throw .usage("use only one of --report, --print and --verify")
        }
        guard !self.allEnvironments || self.source.isEmpty && self.verify == nil else {
            throw .usage("--all-environments cannot be used with --source or --verify")
        }
        guard self.flagdHash.map({ system == .flagd && (1...3).contains($0) }) != false else {
            throw .usage("--flagd-hash is 1, 2 or 3, and only for flagd")
        }
        let standIn = EnvironmentID(organization: "default", environment: "production")
        let needsTarget = !self.isLocal || self.print && self.allEnvironments
        var options = ImportOptions(
            system,
            to: needsTarget ? try settings.requiredEnvironment() : settings.environment ?? standIn
        )
        (options.source, options.isAll, options.flagdHash) = (
            self.source, self.allEnvironments, self.flagdHash ?? 0
        )
        options.inclusiveCoverage = self.inclusiveCoverage
        return options
    }

    private func read(_ options: ImportOptions) throws(CommandFailure) -> Import {
        let texts = try DeclarativeFile.texts(self.files)
        do throws(ImportFailure) {
            return try Import(texts, options, isOnNode: false)
        } catch {
            let next = ["--source": error.isAboutSource, "--flagd-hash": error.isAboutHash].first {
                $0.value
            }
            throw CommandFailure(
                .usage,
                code: .invalidFile,
                Table.printable(error.message.english),
                next: next.map { "use \($0.key)" } ?? ""
            )
        }
    }

    private func verify(
        _ found: Import,
        with path: String,
        _ format: OutputFormat
    ) throws(CommandFailure) {
        let file = try DeclarativeFile.texts([path])[0]
        let result: Verification
        do throws(ImportFailure) {
            result = try Verification(of: found, with: file, now: SystemClock.now)
        } catch {
            throw CommandFailure(.usage, code: .invalidFile, Table.printable(error.message.english))
        }
        StandardStreams.output(
            ImportRendering.document(result, isVerbose: self.application.verbose).rendered(format)
        )
        guard result.differing == 0 else {
            throw CommandFailure(
                .failed,
                "\(result.differing) of \(result.compared) answers differ"
            )
        }
    }
}
