internal import ArgumentParser

/// The command-line program.
struct Bandera: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bandera",
        abstract: "Run and manage Bandera, a multi-region cluster for feature flags and releases.",
        discussion: """
            \(HelpTopic.settings.text)

            The output is a table on a terminal and JSON otherwise. Use -o table|json to choose.

            Commands that change something accept --dry-run. Most of them also accept --reason, \
            which is recorded in the history, and --if-revision, which prevents overwriting a \
            change that somebody else made.

            \(HelpTopic.exitStatus.text)

            Shell completion: bandera --generate-completion-script bash|zsh|fish
            """,
        version: ProgramVersion.text,
        subcommands: [
            NodeCommand.self, RelayCommand.self, DemoCommand.self, CertificatesCommand.self,
            ClusterCommand.self,
            NotificationCommand.self,
            DrillCommand.self, ProbeCommand.self,
            FlagCommand.self, EvaluateCommand.self, SegmentCommand.self, ReleaseCommand.self,
            ExperimentCommand.self, ProposalCommand.self, ScheduleCommand.self, UndoCommand.self,
            AlertCommand.self, OrganizationCommand.self, EnvironmentCommand.self,
            PlanCommand.self, CompanyCommand.self, MemberCommand.self, TokenCommand.self,
            WhoAmICommand.self, ApplyCommand.self, DiffCommand.self, ExportCommand.self,
            ValidateCommand.self, ImportCommand.self,
            HistoryCommand.self, AuditCommand.self, UsageCommand.self, MetricsCommand.self,
            EventsCommand.self, MetricCommand.self,
            OverviewCommand.self, PanelCommand.self, MCPCommand.self,
            ExampleCommand.self, ExplainCommand.self, ManPagesCommand.self, VersionCommand.self,
        ]
    )

    /// Runs a command, and prints its failure.
    static func run(_ arguments: [String]) async -> ExitStatus {
        do {
            var command = try Self.parseAsRoot(arguments)
            try RepeatedOptions.check(
                arguments,
                of: type(of: command),
                isInteractive: Confirmation.isPossible && StandardStreams.isErrorTerminal
            ).forEach(StandardStreams.warn)
            if var asynchronous = command as? any AsyncParsableCommand {
                try await asynchronous.run()
            } else {
                try command.run()
            }
            return .success
        } catch {
            let ending = Ending(error, arguments: arguments)
            StandardStreams.output(ending.output)
            // A script that reads a result, or lines of results, expects nothing after it.
            if let failure = ending.failure, !StandardStreams.hasOutput,
                UnparsedOptions(arguments).asksForJSON(Files.environment, read: Files.read)
            {
                StandardStreams.output(failure.problemLine)
            }
            StandardStreams.error(ending.complaint)
            return ending.status
        }
    }
}

/// Runs the command that the arguments of the process name, and exits with its status.
package func runCommandLine() async {
    ProgramExit.exit(await Bandera.run(Array(CommandLine.arguments.dropFirst())))
}
