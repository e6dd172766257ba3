internal import ArgumentParser
internal import Synchronization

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
        groupedSubcommands: [
            CommandGroup(
                name: "Everyday",
                subcommands: [
                    FlagCommand.self, EvaluateCommand.self, SegmentCommand.self,
                    ReleaseCommand.self,
                    ProposalCommand.self, ScheduleCommand.self, UndoCommand.self, PanelCommand.self,
                ]
            ),
            CommandGroup(
                name: "Measure",
                subcommands: [
                    MetricsCommand.self, ExperimentCommand.self, EventsCommand.self,
                    MetricCommand.self, UsageCommand.self, AlertCommand.self,
                    OverviewCommand.self,
                    AuditCommand.self, HistoryCommand.self,
                ]
            ),
            CommandGroup(
                name: "As code",
                subcommands: [
                    ApplyCommand.self, DiffCommand.self, ExportCommand.self, ValidateCommand.self,
                    ImportCommand.self, MCPCommand.self,
                ]
            ),
            CommandGroup(
                name: "Team",
                subcommands: [
                    LoginCommand.self, LogoutCommand.self, WhoAmICommand.self, MemberCommand.self,
                    TokenCommand.self,
                    EnvironmentCommand.self, CompanyCommand.self, PlanCommand.self,
                    OrganizationCommand.self,
                ]
            ),
            CommandGroup(
                name: "Operate",
                subcommands: [
                    NodeCommand.self, RelayCommand.self, SubscriberCommand.self,
                    ClusterCommand.self,
                    CertificatesCommand.self, DrillCommand.self, NotificationCommand.self,
                    ProbeCommand.self,
                ]
            ),
            CommandGroup(
                name: "Learn",
                subcommands: [
                    DemoCommand.self, ExampleCommand.self, ExplainCommand.self,
                    ManPagesCommand.self,
                    VersionCommand.self,
                ]
            ),
        ]
    )

    /// The help that fits one screen.
    static var overview: String {
        let groups = Self.configuration.groupedSubcommands.map { group in
            (group.name + String(repeating: " ", count: 10)).prefix(10)
                + group.subcommands.map { $0._commandName }.joined(separator: " ")
        }
        return """
            Feature flags and safe releases, in every region.

            USAGE: bandera <command> [options]

            \(groups.joined(separator: "\n"))

              bandera flag create dark_mode --on
              bandera flag on dark_mode 25%
              bandera cluster status

            One command: bandera help flag on
            All commands, settings and exit statuses: bandera help --all

            """
    }

    /// Parses arguments with the command that they name.
    ///
    /// Only help and errors need the tree of all commands, which the parser is slow to build and to search.
    static func read(_ arguments: [String]) async throws -> any ParsableCommand {
        let path = CommandPath(leading: arguments)
        let rest = Array(arguments.dropFirst(path.names.count))
        if !path.isGroup, let command = try? await path.parse(rest),
            type(of: command) == path.command
        {
            return command
        }
        return try await Self.asyncParseAsRoot(arguments)
    }

    /// Parses arguments; only those that fail pay for the search for other readings.
    private static func command(
        _ arguments: [String]
    ) async throws -> (any ParsableCommand, [String]) {
        do {
            return (try await Self.read(arguments), arguments)
        } catch {
            // Without its percentage, `flag rollout KEY` must not become `flag on KEY`.
            let isIncomplete = Self.message(for: error).hasPrefix("Missing")
            for reading in isIncomplete ? [] : Synonyms.readings(of: arguments) {
                if let command = try? await Self.read(reading) {
                    return (command, reading)
                }
            }
            if let withNoun = Synonyms.addingNoun(to: arguments),
                let found = try? await Self.command(withNoun)
            {
                return found
            }
            // The error is about an argument that no other name explains.
            let rewritten = Synonyms.options(in: arguments)
            guard rewritten != arguments else { throw error }
            return (try await Self.read(rewritten), rewritten)
        }
    }

    /// Runs a command, and prints its failure.
    static func run(_ typed: [String]) async -> ExitStatus {
        guard ![[], ["--help"], ["-h"], ["help"]].contains(typed) else {
            StandardStreams.output(Self.overview)
            return .success
        }
        guard typed != ["--version"] else {
            StandardStreams.output(ProgramVersion.text + "\n")
            StandardStreams.error(ProgramVersion.details)
            return .success
        }
        var arguments = typed == ["help", "--all"] ? ["--help"] : Synonyms.command(in: typed)
        do {
            var command: any ParsableCommand
            (command, arguments) = try await Self.command(arguments)
            Invocation.current.arguments.withLock { $0 = arguments }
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
