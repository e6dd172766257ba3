internal import Administration
internal import BanderaChecksum
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import FlagStore
internal import Flags

/// Archives and deletes the old rows of one organization.
struct PruneJob {
    /// Empty for the platform.
    let organization: String
    let found: OldRowsResponse
    /// The paths of the archives that were written.
    private(set) var files: [String] = []
    private let before: Timestamp
    private let client: AdministrationClient
    /// The revision of the last step; a node that answers must have recorded it.
    private var revision = Revision.zero

    /// Counts the rows.
    init(_ organization: String, before: Timestamp, _ client: AdministrationClient) async throws {
        self.organization = organization
        self.before = before
        self.client = client
        self.found = try await client.call(
            OldRowsRequest(organization: organization, before: before)
        )
    }

    /// The owner in tables and file names.
    var name: String { self.organization.isEmpty ? "@platform" : self.organization }

    mutating func run(archive: ArchiveFolder?, reason: String) async throws {
        if self.found.historyRows > 0 { try await self.pruneHistory(archive, reason) }
        if self.found.usageRows > 0 { try await self.pruneUsage(archive, reason) }
    }

    private mutating func pruneHistory(_ archive: ArchiveFolder?, _ reason: String) async throws {
        self.revision = self.found.through
        // Pruning must not remove the evidence of an alteration.
        let answer = try await self.client.verifyHistory(
            of: self.organization,
            atLeast: self.revision
        )
        let verdict = HistoryVerdict(answer, of: self.organization)
        if let failure = HistoryCommand.Verify.failure([verdict]) { throw failure }
        var end = Revision.zero
        while end < self.found.through {
            end = self.found.through
            if let archive {
                guard let archived = try await self.archiveHistory(in: archive) else { return }
                end = archived
            }
            self.revision = try await self.client.pruneHistory(
                of: self.organization,
                through: end,
                reason: reason
            )
        }
    }

    /// Writes the oldest rows to one file; returns their last revision, or `nil` if none are left.
    private mutating func archiveHistory(in archive: ArchiveFolder) async throws -> Revision? {
        var request = AuditRequest(
            organization: self.organization,
            limit: ProgramLimits.pageRows,
            atLeast: self.revision
        )
        request.before = HistoryRowID(lastOf: self.found.through).rawValue &+ 1
        var bytes: [UInt8] = []
        while case let rows = try await self.client.audit(request).rows, let last = rows.last {
            for row in rows { bytes += row.exportLine.utf8 }
            request.after = last.id
            if bytes.count >= ProgramLimits.archiveBytes {
                // Pruning deletes whole revisions, so the file needs the rest of this one.
                request.before = HistoryRowID(lastOf: last.revision).rawValue &+ 1
            }
        }
        let rows = bytes.isEmpty ? [] : try HistoryExport.rows(bytes, path: archive.path)
        guard let first = rows.first, let last = rows.last else { return nil }
        var chain = HistoryChain(before: first)
        for row in rows { chain.check(row) }
        if let id = chain.firstBad {
            throw CommandFailure(
                .failed,
                "cannot archive the history of \(self.name): row \(id) does not match its hash",
                next: "run 'bandera history verify'"
            )
        }
        // Names sort in the order of the chain.
        let start = String(first.link.revision)
        let padded = String(repeating: "0", count: max(0, 16 - start.count)) + start
        let name = "\(self.name).history.\(padded).\(last.hash.prefix(16)).jsonl"
        self.files.append(try archive.store(bytes, as: name))
        return Revision(last.link.revision)
    }

    private mutating func pruneUsage(_ archive: ArchiveFolder?, _ reason: String) async throws {
        while true {
            let request = OldUsageRequest(
                organization: self.organization,
                before: self.before,
                atLeast: self.revision
            )
            let bytes = Array(try await self.client.call(request).lines.utf8)
            guard !bytes.isEmpty else { return }
            let hash = PortableSHA256.hash(bytes.span).hex
            if let archive {
                self.files.append(try archive.store(bytes, as: "\(self.name).usage.\(hash).jsonl"))
            }
            let step = TenancyCommand(kind: .pruneUsage(self.organization, self.before, hash))
            self.revision = try await self.client.write(
                .tenancy(step),
                on: ChangeTerms(reason: reason)
            ).revision
        }
    }
}

extension PruneJob {
    /// The result of `history prune`.
    static func document(_ jobs: [PruneJob], before: Timestamp, isDryRun: Bool) -> Document {
        let table = Table(
            [
                .words("ORGANIZATION"), .numbers("HISTORY ROWS"), .numbers("USAGE ROWS"),
                .numbers("ARCHIVE FILES"),
            ],
            rows: jobs.map {
                [$0.name, "\($0.found.historyRows)", "\($0.found.usageRows)", "\($0.files.count)"]
            }
        )
        let verb = isDryRun ? "dry run: nothing was changed; the command would prune" : "pruned"
        let organizations = jobs.map { job -> Value in
            [
                "organization": .string(job.organization),
                "history_rows": .whole(job.found.historyRows),
                "usage_rows": .whole(job.found.usageRows),
                "files": .array(job.files.map { .string($0) }),
            ]
        }
        return Document(text: "\(table.text)\n\(verb) these rows from before \(before.rfc3339)") {
            $0.value([
                "before": .string(before.rfc3339), "dry_run": .bool(isDryRun),
                "organizations": .array(organizations),
            ])
        }
    }
}
