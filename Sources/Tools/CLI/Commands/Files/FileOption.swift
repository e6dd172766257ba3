internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Changes
internal import Declarative
internal import Flags

/// The files of a command.
struct FileOption: ParsableArguments {
    static var help: ArgumentHelp {
        ArgumentHelp(
            "A YAML or JSON file, a folder of such files, or - for standard input; several are merged.",
            valueName: "file"
        )
    }

    @Option(
        name: [.short, .long],
        help: FileOption.help,
        completion: .file(extensions: ["yaml", "yml", "json"])
    )
    var file: [String]

    @ArgumentParser.Flag(
        help: ArgumentHelp(
            "Also archive flags and remove segments that are not in the file, in the environments "
                + "that the file contains."
        )
    )
    var prune = false

    @Option(
        help: ArgumentHelp(
            "Name the source of the files, such as their repository. Only its changes since its last apply are written.",
            valueName: "name"
        )
    )
    var source: String?

    @ArgumentParser.Flag(
        help:
            "Also write the drift, even if that reverses a rollback or makes a scheduled change early."
    )
    var overwrite = false

    func validate() throws {
        // An unset variable in a script must not turn the comparison off.
        if self.source == "" { throw ValidationError("--source needs a name") }
        if let problem = self.source.flatMap(ApplyRequest.problem(ofSourceName:)) {
            throw ValidationError("invalid --source: \(problem.english)")
        }
    }

    /// The files in a message.
    var names: String { self.file.joined(separator: ", ") }

    /// The request for the files.
    ///
    /// Only --environment can contradict a file. A variable or a profile is a default for many
    /// commands, and the file takes precedence over it.
    func request(
        _ session: ClusterSession,
        _ connection: ConnectionOptions
    ) throws(CommandFailure) -> ApplyRequest {
        ApplyRequest(
            files: try DeclarativeFile.texts(self.file),
            environment: session.settings.environment?.description ?? "",
            checksEnvironment: connection.place.environment != nil,
            prune: self.prune,
            terms: ChangeTerms(listed: .max),
            overwrites: self.overwrite,
            sourceName: self.source ?? ""
        )
    }
}
