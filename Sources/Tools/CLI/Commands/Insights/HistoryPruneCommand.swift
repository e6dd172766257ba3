internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import FlagStore
internal import Flags

/// The command `bandera history prune`.
struct HistoryPruneCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prune",
        abstract: "Delete old history and usage on all nodes. This cannot be undone.",
        discussion: """
            The command verifies the history, and then deletes it in small steps while writes \
            continue. The remaining history stays verifiable. You cannot roll back to a pruned \
            revision. If the command is interrupted, run it again.

              bandera history prune --older-than 400d --all --dry-run
              bandera history prune --older-than 400d --all --archive archive

            JSON fields: before, dry_run, organizations (organization, history_rows, usage_rows, \
            files).
            """
    )

    @Option(help: ArgumentHelp("An age such as 400d, or a date (UTC).", valueName: "age"))
    var olderThan: String

    @ArgumentParser.Flag(help: "Prune all organizations and the platform's history.")
    var all = false

    @Option(
        help: ArgumentHelp(
            "Save the rows in this folder before deleting them.",
            valueName: "folder"
        ),
        completion: .directory
    )
    var archive: String?

    @ArgumentParser.Flag(help: "Do not ask. Scripts need this only for an age under one day.")
    var yes = false

    @OptionGroup var owner: HistoryOwnerOption
    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard
            [self.all, self.owner.platform, self.owner.organization != nil].count(where: { $0 })
                <= 1
        else {
            throw CommandFailure.usage("use only one of --all, --organization and --platform")
        }
        guard self.archive != "" else { throw CommandFailure.usage("--archive needs a folder") }
        let archive = self.archive.map { ArchiveFolder(path: $0) }
        try archive?.check()
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("prune", "history"),
            limiting: .bulk
        ) {
            session in
            // A wrong clock on this machine must not delete recent rows.
            let now = try await session.client.status().clusterTime ?? SystemClock.now
            let before = try MomentText.checked(
                self.olderThan,
                .ago,
                from: "--older-than",
                now: now
            )
            guard before <= now else {
                throw CommandFailure.usage("invalid time for --older-than: it is in the future")
            }
            var jobs: [PruneJob] = []
            for organization in try await self.organizations(session) {
                // The dry run checks permissions, the organization and the cluster's format level.
                _ = try await session.client.write(
                    .tenancy(TenancyCommand(kind: .pruneHistory(organization, .zero))),
                    on: ChangeTerms(reason: self.why.reason, isDryRun: true)
                )
                jobs.append(try await PruneJob(organization, before: before, session.client))
            }
            Self.warn(about: await session.notificationChannels(), jobs)
            if !self.why.trial.isDryRun {
                try self.confirm(jobs, before: before, now: now)
                for index in jobs.indices {
                    try await jobs[index].run(archive: archive, reason: self.why.reason)
                }
            }
            session.answer(
                PruneJob.document(jobs, before: before, isDryRun: self.why.trial.isDryRun)
            )
        }
    }

    private func organizations(_ session: ClusterSession) async throws -> [String] {
        guard self.all else { return [try self.owner.id(session.settings)] }
        return try await [""] + session.client.tenancy().organizations.map(\.id)
    }

    /// The history is the queue of each channel, so pruning deletes the events that it has not sent.
    private static func warn(about channels: [NotificationChannel], _ jobs: [PruneJob]) {
        guard let last = jobs.map(\.found.through).max(), last > .zero else { return }
        for channel in channels {
            // A failing channel can be stuck between two rows of one revision.
            let needed =
                channel.error.isEmpty
                ? HistoryRowID(firstOf: last).rawValue : HistoryRowID(lastOf: last).rawValue
            guard channel.cursor < needed else { continue }
            StandardStreams.warn(
                "channel \(channel.name) may not have sent all of these rows, and pruning deletes "
                    + "their events; see 'bandera notification status'"
            )
        }
    }

    private func confirm(_ jobs: [PruneJob], before: Timestamp, now: Timestamp) throws {
        guard !self.yes else { return }
        guard Confirmation.isPossible else {
            guard now.milliseconds(since: before) < UsageResolution.day.milliseconds else { return }
            throw CommandFailure.usage(
                "--older-than \(self.olderThan) is less than one day (m means minutes)",
                next: "give the age in days, such as 180d, or add --yes"
            )
        }
        let rows = jobs.reduce(0) { $0 &+ $1.found.historyRows &+ $1.found.usageRows }
        let owner = self.all ? "all organizations" : jobs.map(\.name).joined()
        guard
            rows == 0
                || Confirmation.ask(
                    "Delete \(rows) rows of \(owner) from before \(before.rfc3339)?"
                )
        else { throw CommandFailure(.failed, "nothing was pruned") }
    }
}
