internal import Advice
internal import ArgumentParser
internal import Declarative
internal import Flags
internal import TimeZones

/// The command `bandera validate`.
struct ValidateCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "validate",
        abstract: "Validate files for 'bandera apply', without a cluster.",
        discussion: """
            The command checks syntax, names, values, patterns and cycles, and warns about segments \
            and prerequisites that are not in the files. 'bandera apply --dry-run' also checks \
            permissions, quotas and status transitions.

              bandera validate -f flags/
              bandera validate --schema > bandera.schema.json

            Exit status: 0 if the files are valid, 2 if they are not.

            JSON fields: files, objects, warnings; for invalid files, errors (file, line, member, \
            message).
            """
    )

    @Option(
        name: [.short, .long],
        help: FileOption.help,
        completion: .file(extensions: ["yaml", "yml", "json"])
    )
    var file: [String] = []

    @ArgumentParser.Flag(help: "Print the JSON Schema of the files, for completion in editors.")
    var schema = false

    @OptionGroup var output: OutputOptions

    func run() throws {
        guard self.schema == self.file.isEmpty else {
            throw CommandFailure.usage("use either --file or --schema")
        }
        guard !self.schema else {
            let document = Document(text: "", jsonText: FileSchema.json.description)
            return StandardStreams.output(document.rendered(.json))
        }
        let format = try self.output.format()
        do throws(CommandFailure) {
            StandardStreams.output(try CommandFailure.catching(self.validated).rendered(format))
        } catch {
            error.printProblems(format)
            throw error
        }
    }

    private func validated() throws -> Document {
        let texts = try DeclarativeFile.texts(self.file)
        let files = try DesiredFiles(
            try DeclarativeFile.parse(texts, within: .local),
            read: Self.read
        )
        let (desired, empty) = (files.merged, CurrentState())
        let steps = try ApplyPlan.steps(from: empty, to: desired, isPruning: false)
        let found =
            files.warnings
            + ApplyWarnings.missing(in: steps, from: empty).map { "\($0) from the files" }
            + ApplyWarnings.lostFloats(desired, empty)
            + steps.flatMap(\.commands).flatMap(ClauseWarnings.all).map(\.english)
        let warnings = found.map { $0.replacing("\(Self.standIn)/", with: "") }
        warnings.forEach(StandardStreams.warn)
        let paths = files.parts.map(\.path)
        let text = paths.count == 1 ? "\(paths[0]) is valid" : "\(paths.count) files are valid"
        return Document(text: text) { json in
            json.beginObject()
            json.members("files", paths) { path, json in json.value(.string(path)) }
            json.name("objects")
            json.integer(steps.count)
            json.members("warnings", warnings) { warning, json in json.value(.string(warning)) }
            json.endObject()
        }
    }

    private static let standIn = EnvironmentID(organization: "default", environment: "default")

    /// Reads a file with stand-ins for the default environment and the time zones.
    private static func read(_ file: DeclarativeFile) throws(FileFailure) -> DesiredState {
        var place = Self.standIn
        if case .string(let name)? = file.root.member("organization")?.value {
            place = EnvironmentID(organization: name, environment: place.environment)
        }
        let state = try DesiredState(file, in: place)
        guard !state.zoned.isEmpty else { return state }
        let zones = Dictionary(uniqueKeysWithValues: state.zoned.map { ($0, TimeZoneRules.utc) })
        return try DesiredState(file, in: place, zones: zones)
    }
}
