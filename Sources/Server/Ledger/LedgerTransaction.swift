internal import BanderaChecksum
internal import BanderaReleases
internal import BanderaUsage
internal import FlagStore
internal import Flags
internal import SQLite

/// Writes one batch within one transaction, by statements that the connection keeps prepared.
struct LedgerTransaction {
    private let database: Database
    private let hash: HashFunction

    init(_ database: Database, hash: @escaping HashFunction = PortableSHA256.hash) {
        self.database = database
        self.hash = hash
    }

    func write(_ batch: LedgerBatch) throws {
        for effect in batch.objects { try self.write(effect) }
        for totals in batch.totals { try self.database.write(totals) }
        try self.database.write(counted: batch.counted)
        if let dropped = batch.dropped {
            try self.run(
                "UPDATE ledger_state SET dropped_usage = ?",
                [Int64(bitPattern: dropped)]
            )
        }
        try self.database.write(history: batch.history, hash: self.hash)
        try self.database.write(flags: batch.flags, of: batch.history)
        try self.database.write(sessions: batch.sessions)
        try self.remove(sessions: batch.endedSessions)
        // Last: the rows of the batch are among those that the names are taken out of.
        for (person, revision) in batch.erasures {
            try self.database.erase(person, before: revision)
        }
    }

    /// Moves the applied index in the same transaction as what it stands for.
    func advance(to applied: Revision, time: Timestamp?, path: String) throws {
        let index = Int64(bitPattern: applied.rawValue)
        try self.run(
            """
            UPDATE ledger_state SET applied_index = ?, time_ms = coalesce(?, time_ms)
            WHERE applied_index <= ?
            """,
            [index, time?.milliseconds, index]
        )
        guard self.database.changesCount == 1 else {
            throw LedgerError(
                .outOfOrder,
                "\(path): cannot record a batch up to revision \(applied): a later one is recorded"
            )
        }
    }

    private func run(_ sql: String, _ arguments: StatementArguments) throws {
        let statement = try self.database.cachedStatement(sql: sql)
        try statement.execute(arguments: arguments)
    }

    private func write(_ effect: Effect) throws {
        switch effect {
        case .cluster(let state):
            try LedgerSchema.migrate(self.database, to: .at(format: state.format))
            try self.database.write(state)
        case .organization(let organization): try self.database.write(organization)
        case .environment(let environment): try self.database.write(environment)
        case .plan(let plan): try self.database.write(plan)
        case .company(let company): try self.database.write(company)
        case .member(let member): try self.database.write(member)
        case .memberRemoved(let organization, let name):
            try self.database.remove(TeamMember.self, [organization, name])
        case .planRemoved(let organization, let id):
            try self.database.remove(Plan.self, [organization, id])
        case .companyRemoved(let organization, let id):
            try self.database.remove(Company.self, [organization, id])
        case .token(let token): try self.database.write(token)
        case .tokenForgotten(let organization, let id):
            try self.database.remove(AccessToken.self, [organization, id])
        case .signIn(let signIn): try self.database.write(signIn)
        case .signInEnded(let sha256): try self.database.remove(SignIn.self, [sha256])
        case .resource(let resource): try self.database.write(resource)
        case .resourceRemoved(let resource): try self.database.remove(Resource.self, resource.path)
        case .codeScan(let scan): try self.database.write(scan)
        case .codeScanRemoved(let scan): try self.database.remove(CodeScan.self, scan.primaryKey)
        case .segment(let environment, let segment):
            try self.database.write(
                FlagStoreContents.EnvironmentSegment(environment: environment, segment: segment)
            )
        case .segmentRemoved(let environment, let key, _):
            try self.database.remove(
                FlagStoreContents.EnvironmentSegment.self,
                [environment.organization, environment.environment, key]
            )
        case .lastRemoval(let removal): try self.database.write(removal)
        case .marks(let stored): try self.database.write(stored)
        case .marksExpired(let marks): try self.database.remove(marks)
        case .uncounted(let events): try self.database.write(events)
        case .experiment(let effect): try self.database.write(effect)
        case .release(let release): try self.database.write(release)
        case .releaseForgotten(let id): try self.database.remove(Release.self, id)
        case .proposal(let proposal): try self.database.write(proposal)
        case .proposalForgotten(let id): try self.database.remove(Proposal.self, id)
        case .changeSet(let set): try self.database.write(changeSet: set)
        case .changeSetPortion(let portion, let id): try self.database.write(portion, of: id)
        case .changeSetForgotten(let id): try self.database.remove(changeSet: id)
        case .flagDeleted(let environment, let key):
            let row = [environment.organization, environment.environment, key.rawValue]
            try self.database.remove(FlagStoreContents.EnvironmentFlag.self, row)
            try self.database.remove(UsageTotals.self, row)
        case .flagErased(let environment, let flag):
            try self.database.write(flags: [.init(environment: environment, flag: flag)])
        case .segmentErased(let environment, let segment):
            try self.database.write(
                FlagStoreContents.EnvironmentSegment(environment: environment, segment: segment)
            )
        case .environmentRemoved(let id): try self.database.removeAll(in: id)
        case .organizationRemoved(let id): try self.database.removeAll(of: id)
        case .alert(let alert): try self.database.write(alert)
        case .alertForgotten(let id): try self.database.remove(Alert.self, id)
        case .writeWindow(let organization, let window):
            try self.run(
                "INSERT OR REPLACE INTO write_windows VALUES (?, ?, ?)",
                [organization, window.second, Int64(window.count)]
            )
        case .flag, .history, .totals, .usage, .denied, .reads, .dropped, .personErased, .pruning:
            preconditionFailure("the batch keeps these apart")
        }
    }

    private func remove(sessions: [Revision]) throws {
        for id in sessions {
            try self.run(
                "DELETE FROM client_sessions WHERE id = ?",
                [Int64(bitPattern: id.rawValue)]
            )
        }
    }
}
