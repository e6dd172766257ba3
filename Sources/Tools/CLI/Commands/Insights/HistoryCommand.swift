internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import FlagStore
internal import Flags

/// The command `bandera history`.
struct HistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Export, verify and prune the audit log of an organization.",
        subcommands: [Export.self, Verify.self, HistoryPruneCommand.self]
    )

    /// The command `bandera history export`.
    struct Export: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "export",
            abstract: "Export an organization's history as JSON lines, oldest first.",
            discussion: """
                JSON fields: id, revision, organization, environment, kind, subject, time_ms, \
                actor, action, reason, before, after, previous_hash, hash.

                You can verify only a complete export, without --kind, --subject, \
                --only-environment and --after:

                  bandera history export > history.jsonl
                  bandera history verify --file history.jsonl
                """
        )

        @ArgumentParser.Flag(
            name: .customLong("only-environment"),
            help: "Only changes in the environment of --environment."
        )
        var isOnlyEnvironment = false

        @Option(help: "Only changes of this kind of object, such as flag, segment or company.")
        var kind: String = ""

        @Option(
            help: ArgumentHelp("Only changes of the object with this key or ID.", valueName: "key")
        )
        var subject: String = ""

        @Option(help: ArgumentHelp("Only rows after the row with this ID.", valueName: "id"))
        var after: UInt64?

        @ArgumentParser.Flag(help: "Keep running, and print new rows as they are recorded.")
        var follow = false

        @OptionGroup var owner: HistoryOwnerOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("export", "history"),
                limiting: self.follow ? .request : .bulk
            ) {
                session in
                var request = AuditRequest(
                    organization: try self.owner.id(session.settings),
                    environment: self.isOnlyEnvironment
                        ? try session.settings.requiredEnvironment().environment : "",
                    kind: self.kind,
                    subject: self.subject,
                    after: self.after ?? 0,
                    limit: ProgramLimits.pageRows
                )
                let authority = try await session.client.whoAmI().authority
                // Who may not read the history at all is refused by the node.
                if authority.permits(.readHistory, organization: request.organization),
                    !authority.permits(.readAccess, organization: request.organization)
                {
                    StandardStreams.warn(
                        "this export has no rows about members and tokens, so that 'history verify' "
                            + "rejects it; a complete one needs the role "
                            + AccessAction.readAccess.leastRole.rawValue
                    )
                }
                while true {
                    let part = try await session.client.audit(request)
                    for row in part.rows {
                        StandardStreams.output(row.exportLine)
                    }
                    if !part.hasMore || part.rows.isEmpty {
                        guard self.follow else { return }
                        try await Task.sleep(for: ProgramLimits.historyInterval)
                    }
                    request.after = part.rows.last?.id ?? request.after
                    if !part.hasMore {
                        // Skip the rows that the filters left out: they may be pruned later.
                        request.after = max(
                            request.after,
                            HistoryRowID(lastOf: part.revision).rawValue
                        )
                    }
                    // Another node may answer the next request, and must not be behind this one.
                    request.atLeast = max(request.atLeast, part.revision)
                }
            }
        }
    }

    /// The command `bandera history verify`.
    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify",
            abstract:
                "Verify that nobody altered the history, on every node or in an exported file.",
            discussion: """
                Each row contains a hash of its contents and of the previous row, so the command \
                detects altered, missing and added rows. Every node verifies its own records, and \
                the last hash must be the same on all nodes. To detect a change that was made on \
                all nodes, compare the last hash with one that you saved earlier.

                Exit status: 1 if the history was altered, 5 if a node did not answer.

                JSON fields: histories (organization, rows, intact, first_bad, head, node, error, \
                pruned).
                """
        )

        @Option(
            parsing: .upToNextOption,
            help: ArgumentHelp(
                "Verify these archives and exports, oldest first, instead of the nodes.",
                valueName: "file"
            ),
            completion: .file(extensions: ["jsonl"])
        )
        var file: [String] = []

        @OptionGroup var owner: HistoryOwnerOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            guard !self.file.isEmpty else { return try await self.askNodes() }
            let format = try self.connection.settings(
                environment: Files.environment,
                read: Files.read
            ).output
            var chains = ExportedChains()
            for path in self.file {
                let rows = try HistoryExport.rows(try DeclarativeFile.bytes(path), path: path)
                guard !chains.isOlder(rows) else {
                    throw CommandFailure(
                        .failed,
                        "\(path) is older than a file before it",
                        next:
                            "list the files of each organization oldest first, and the export last"
                    )
                }
                chains.add(rows)
            }
            let verdicts = chains.verdicts
            let document = AuditRendering.document(verdicts)
            StandardStreams.output(document.rendered(OutputFormat.chosen(format)))
            if let failure = Self.failure(verdicts) { throw failure }
        }

        private func askNodes() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("verify", "history"),
                limiting: .bulk
            ) {
                session in
                let organization = try self.owner.id(session.settings)
                let nodes = try await session.client.topology().nodes
                // The first answer gives the revision for all nodes, and checks the caller's
                // permissions.
                let first = try await session.client.verifyHistory(of: organization)
                // All at once: a node that does not answer must not use up the time of the others.
                let verdicts = await Concurrently.run(Array(nodes.indices), limit: nodes.count) {
                    await Self.verdict(of: nodes[$0], organization, first.revision, session)
                }.results.map(\.output)
                session.answer(AuditRendering.document(verdicts))
                if let failure = Self.failure(verdicts) { throw failure }
            }
        }

        private static func verdict(
            of node: TopologyNode,
            _ organization: String,
            _ revision: Revision,
            _ session: ClusterSession
        ) async -> HistoryVerdict {
            do throws(BanderaError) {
                guard let endpoint = Endpoint(node.clientAddress, region: node.region) else {
                    throw BanderaError(
                        .unavailable,
                        "the node's client address '\(node.clientAddress)' is invalid"
                    )
                }
                let client = try session.client.only(endpoint)
                defer { client.shutdown() }
                return HistoryVerdict(
                    try await client.verifyHistory(
                        of: organization,
                        atLeast: revision,
                        through: revision
                    ),
                    of: organization
                )
            } catch {
                return HistoryVerdict(
                    organization: organization,
                    rows: 0,
                    firstBad: nil,
                    head: "",
                    node: node.id,
                    error: error.message
                )
            }
        }

        private static let nextWhenAltered =
            "keep a copy of the data folders for analysis; 'bandera cluster verify' shows which "
            + "nodes differ, and 'bandera help cluster replace' how to replace one"

        private static let nextWhenFileAltered =
            "compare the file with another copy, or export it again; 'bandera history verify' "
            + "without --file checks the nodes"

        /// The error of the command; `nil` if the history is intact.
        static func failure(_ verdicts: [HistoryVerdict]) -> CommandFailure? {
            for verdict in verdicts {
                guard let id = verdict.firstBad else { continue }
                let owner =
                    verdict.organization.isEmpty
                    ? "the platform" : "organization \(verdict.organization)"
                let place = verdict.node.map { " on node \($0)" } ?? ""
                guard !verdict.isGap else {
                    return CommandFailure(
                        .failed,
                        "the file has no complete history of \(owner): rows are missing before row "
                            + "\(id) of revision \(HistoryRowID(id).revision)",
                        next:
                            "export the history as an organization_admin, without --kind, --subject, "
                            + "--only-environment and --after; if it was exported so, rows were removed. "
                            + "Verify an archive together with all earlier ones"
                    )
                }
                return CommandFailure(
                    .failed,
                    "the history of \(owner)\(place) was altered: row \(id) of revision "
                        + "\(HistoryRowID(id).revision) does not match its hash",
                    next: verdict.node == nil ? self.nextWhenFileAltered : self.nextWhenAltered
                )
            }
            // All nodes answered for the same revision, so missing rows were removed.
            let answers = verdicts.filter { $0.node != nil && $0.error == nil }
            for verdict in answers {
                let isEqual = answers.allSatisfy {
                    $0.rows == verdict.rows && $0.head == verdict.head
                }
                guard isEqual else {
                    return CommandFailure(
                        .failed,
                        "the nodes have different histories of organization "
                            + "\(verdict.organization), although each is intact",
                        next: self.nextWhenAltered
                    )
                }
            }
            let missing = verdicts.filter { $0.error != nil }.compactMap(\.node)
            guard missing.isEmpty else {
                return CommandFailure(
                    .unavailable,
                    "\(Texts.nodes(missing)) did not verify the history; it is intact on the "
                        + "other nodes",
                    next: Texts.nextUnverified
                )
            }
            return nil
        }
    }
}

/// The owner of the history: an organization or the platform.
struct HistoryOwnerOption: ParsableArguments {
    @Option(help: "The organization's ID (default: the organization of --environment).")
    var organization: String?

    @ArgumentParser.Flag(
        help: "Use the platform's history, such as changes of super admins' tokens."
    )
    var platform = false

    /// The organization's id; empty for the platform.
    func id(_ settings: ConnectionSettings) throws(CommandFailure) -> String {
        guard !self.platform else { return "" }
        guard let id = self.organization ?? settings.environment?.organization else {
            throw .setting(Texts.noOrganization, next: Texts.nextNoOrganization)
        }
        return id
    }
}
