internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// The command `bandera cluster retention`.
struct ClusterRetentionCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retention",
        abstract: "Show or set how long history and usage are kept.",
        discussion: """
            The cluster deletes older rows of all organizations, without an archive. This cannot be \
            undone. The options for usage apply to its rows by company, plan, role and region; totals \
            stay for 2 days per minute, 90 days per hour and 5 years per day.

            This command requires the role super_admin.

            JSON fields: revision, dry_run, retention (history_days, usage_minutes, usage_hours, \
            usage_days).
            """
    )

    @Option(help: ArgumentHelp("Keep history for this many days; 0 keeps all.", valueName: "count"))
    var historyDays: UInt32?

    @Option(help: ArgumentHelp("Keep usage per minute for this many minutes.", valueName: "count"))
    var usageMinutes: UInt32?

    @Option(help: ArgumentHelp("Keep usage per hour for this many hours.", valueName: "count"))
    var usageHours: UInt32?

    @Option(help: ArgumentHelp("Keep usage per day for this many days.", valueName: "count"))
    var usageDays: UInt32?

    @ArgumentParser.Flag(help: "Do not ask before a retention gets shorter.")
    var yes = false

    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let isChange = [self.historyDays, self.usageMinutes, self.usageHours, self.usageDays]
            .contains { $0 != nil }
        let isDryRun = self.why.trial.isDryRun
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot(isChange ? "set" : "show", "the retention")
        ) { session in
            let current = try await session.client.call(RetentionRequest())
            let (old, new) = (current.retention, self.changing(current.retention))
            var revision = current.revision
            if isChange {
                if !isDryRun { try self.confirm(from: old, to: new) }
                let command = Command.tenancy(TenancyCommand(kind: .setRetention(new)))
                revision = try await session.client.write(command, on: self.why.terms.change)
                    .revision
            }
            let note = isChange && isDryRun ? "\ndry run: nothing was changed" : ""
            let json: Value = [
                "revision": .whole(revision.rawValue), "dry_run": .bool(isDryRun),
                "retention": new.document,
            ]
            session.answer(Document(text: Self.table(new).text + note) { $0.value(json) })
        }
    }

    private func changing(_ old: Retention) -> Retention {
        Retention(
            historyDays: self.historyDays ?? old.historyDays,
            usageMinutes: self.usageMinutes ?? old.usageMinutes,
            usageHours: self.usageHours ?? old.usageHours,
            usageDays: self.usageDays ?? old.usageDays
        )
    }

    private func confirm(from old: Retention, to new: Retention) throws {
        guard !self.yes, Confirmation.isPossible, new.isShorter(than: old) else { return }
        Confirmation.show(Self.table(new).text + "\n")
        guard Confirmation.ask("Delete the older rows of all organizations?") else {
            throw CommandFailure(.failed, "the retention was not changed")
        }
    }

    private static func table(_ kept: Retention) -> Table {
        Table(
            [.words("DATA"), .words("KEPT FOR")],
            rows: [
                ["history", kept.historyDays == 0 ? "no limit" : "\(kept.historyDays)d"],
                ["usage per minute", "\(kept.usageMinutes)m"],
                ["usage per hour", "\(kept.usageHours)h"],
                ["usage per day", "\(kept.usageDays)d"],
            ]
        )
    }
}
