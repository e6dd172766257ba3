internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera export`.
struct ExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Export the flags and segments of an environment as a file for 'bandera apply'.",
        discussion: """
            The format is YAML, or JSON with -o json. Archived flags are not included. The file \
            contains the revision that it was exported at. If others change an object after that, \
            'bandera apply' reports it and does not change it back.

              bandera export > flags.yaml
            """
    )

    @ArgumentParser.Flag(
        help: "Export the whole organization: all environments, plans and companies."
    )
    var all = false

    @ArgumentParser.Flag(
        help:
            "Add the compiled regular expressions that the Node, Python, Go and Java SDKs need. Prints JSON."
    )
    var compiled = false

    @Option(
        name: .customLong("flag"),
        help: ArgumentHelp(
            "Export only this flag, with the prerequisites and segments that it needs. May be repeated.",
            valueName: "key"
        )
    )
    var flags: [String] = []

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard !self.all || self.flags.isEmpty else {
            throw CommandFailure.usage("--all and --flag cannot be used together")
        }
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("export", "flags"),
            limiting: .bulk
        ) {
            session in
            // YAML is the default also when the output is not a terminal: people edit the file.
            let request = ExportRequest(
                environment: try session.settings.requiredEnvironment(),
                all: self.all,
                flags: self.flags,
                compiled: self.compiled,
                yaml: session.settings.output != .json && !self.compiled
            )
            let served = try await session.served(request)
            let file = if let served { served } else { try await session.export(request) }
            file.warnings.forEach(StandardStreams.warn)
            let text = String(decoding: file.content, as: UTF8.self)
            // Without the member `stale`, which `apply` would refuse.
            StandardStreams.output(
                request.yaml ? text : Document(text: "", jsonText: text).rendered(.json)
            )
        }
    }
}
