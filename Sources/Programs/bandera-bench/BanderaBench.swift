internal import ArgumentParser
internal import Flags
internal import LocalCluster

/// Measures a cluster of real processes and prints what it found as JSON.
@main
struct BanderaBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bandera-bench",
        abstract: "Measures a cluster: JSON on standard output, progress on standard error.",
        discussion: """
            Each command starts a cluster of three processes in TMPDIR (/tmp) and removes it \
            afterwards, unless --endpoints names one that runs already.
            """,
        subcommands: [
            WritesCommand.self, PushesCommand.self, EvaluateCommand.self, RulesetCommand.self,
            FailoverCommand.self, CoreCommand.self, ReadsCommand.self, SnapshotCommand.self,
            RecoveryCommand.self, MetricsCommand.self,
            RecordCommand.self, UsageCommand.self, FairnessCommand.self, SDKCommand.self,
            ReconnectsCommand.self, HTTPCommand.self, BackupCommand.self, GuardrailCommand.self,
            CompareCommand.self, GrowthCommand.self, FloorCommand.self, ApplyCommand.self,
            RelaysCommand.self, StartsCommand.self,
        ]
    )

    func validate() throws {
        guard BuildKind.current == .development,
            Set(CommandLine.arguments).isDisjoint(with: ["help", "--help", "-h"])
        else { return }
        try Program.allowDevelopmentBuild(of: "bandera-bench")
    }

    static func main() async {
        BenchProcess.raiseFileLimit()
        // A bench that is interrupted must not leave three servers behind.
        BenchProcess.onInterruption {
            BenchProcess.progress("interrupted")
            // The loads would report the end of their servers as a failure.
            BenchProcess.silence()
            ProcessReaper.shared.reap()
            BenchProcess.exit(2)
        }
        await Self.main(nil)
    }
}
