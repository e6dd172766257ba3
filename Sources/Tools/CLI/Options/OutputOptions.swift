internal import ArgumentParser
internal import Synchronization

/// The output option of commands that talk to no cluster.
struct OutputOptions: ParsableArguments {
    @Option(
        name: [.short, .long],
        help: ArgumentHelp(
            "The output format: table or json (default: table on a terminal, otherwise json); also "
                + "BANDERA_OUTPUT.",
            valueName: "format"
        ),
        completion: .list(OutputFormat.allCases.map(\.rawValue))
    )
    var output: String?

    /// The format to print in.
    func format() throws(CommandFailure) -> OutputFormat {
        var given = GivenSettings()
        given.output = self.output.map { GivenSettings.Text(text: $0, source: "--output") }
        let variables = GivenSettings.variables(Files.environment)
        var merged = GivenSettings()
        merged.output = variables.overridden(by: given).output
        let settings = try ConnectionSettings(merged)
        Invocation.current.isWide.store(settings.isWide, ordering: .relaxed)
        return OutputFormat.chosen(settings.output)
    }
}
