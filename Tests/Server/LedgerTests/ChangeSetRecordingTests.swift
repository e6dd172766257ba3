import BanderaChecksum
import FlagStore
import Flags
import Ledger
import Testing

/// A store that is loaded from its records has the same change sets, and runs them the same.
struct ChangeSetRecordingTests {
    private static let production = RecordedLog.production

    /// Applies each command to the store, and to a second one that is loaded before each command.
    private final class Twin {
        let folder: TemporaryFolder
        let ledger: Ledger
        var log = RecordedLog.furnished()

        init(format: UInt32 = FormatLevel.newest) throws {
            self.folder = try TemporaryFolder()
            var limits = LedgerLimits()
            limits.rowBytesMax = 100_000
            self.ledger = try self.folder.open(limits: limits)
            for raise in Command.formatRaises.prefix(Int(format) - 1) { self.log.apply(raise) }
            try self.log.record(in: self.ledger)
        }

        @discardableResult
        func apply(
            _ command: Command,
            actor: String = "operator/ana",
            isProposal: Bool = false,
            after: Int64 = 1
        ) throws -> Revision {
            var loaded = self.log
            loaded.store = FlagStore(restoring: try self.ledger.load())
            let applied = self.log.apply(
                command,
                actor: actor,
                isProposal: isProposal,
                after: after
            )
            let again = loaded.apply(command, actor: actor, isProposal: isProposal, after: after)
            try #require(!applied.effects.isEmpty, "\(applied.outcome)")
            #expect(again.effects == applied.effects)
            #expect(loaded.store.memoryBytes(of: "acme") == self.log.store.memoryBytes(of: "acme"))
            try self.log.record(in: self.ledger)
            #expect(try self.ledger.load() == self.log.store.contents())
            #expect(try self.ledger.stateHash() == loaded.store.contents().stateHash())
            return self.log.store.applied
        }

        @discardableResult
        func apply(_ kind: TenancyCommand.Kind, after: Int64 = 1) throws -> Revision {
            try self.apply(.tenancy(TenancyCommand(kind: kind)), after: after)
        }

        /// Creates the flags `name_1` and `name_2`, in a portion each.
        @discardableResult
        func submit(
            _ name: String,
            actor: String = "operator/ana",
            isProposal: Bool = false,
            isScheduled: Bool = false
        ) throws -> Revision {
            var portion = ChangeSetPortion(organization: "acme", parts: [creation(name + "_1")])
            let staging = TenancyCommand(kind: .stageChanges(portion))
            portion.id = try self.apply(.tenancy(staging), actor: actor)
            (portion.offset, portion.parts) = (1, [creation(name + "_2")])
            let submission = ChangeSubmission(
                organization: "acme",
                portion: portion,
                home: "production",
                at: isScheduled ? self.log.store.time.advanced(by: 60_000) : nil
            )
            let command = TenancyCommand(kind: .submitChanges(submission))
            try self.apply(.tenancy(command), actor: actor, isProposal: isProposal)
            return portion.id
        }

        func state(of id: Revision) -> ChangeSet.State? {
            self.log.store.changeSet(id, of: "acme")?.set.state
        }

        func portionCount() throws -> Int {
            try self.folder.count("SELECT count(*) FROM change_set_portions")
        }
    }

    @Test func setsRunTheSameAfterLoading() throws {
        let twin = try Twin()
        let now = try twin.submit("now")
        let later = try twin.submit("later", isScheduled: true)
        let cancelled = try twin.submit("cancelled", isScheduled: true)
        let stopped = try twin.submit("stopped", isScheduled: true)
        let proposed = try twin.submit("proposed", isProposal: true)
        #expect(try twin.portionCount() == 8)
        try twin.apply(.cancelChangeSet("acme", cancelled))
        try twin.apply(creation("stopped_2").command)
        try twin.apply(.runChangeSet("acme", stopped))
        try twin.apply(.runChangeSet("acme", later), after: 60_000)
        let approval = TenancyCommand(
            kind: .decideProposal(Self.production, proposed, isApproved: true)
        )
        try twin.apply(.tenancy(approval), actor: "operator/bob")
        let states = [now, later, cancelled, stopped, proposed].map(twin.state)
        #expect(states == [.applied, .applied, .cancelled, .failed, .applied])
        #expect(try twin.portionCount() == 0)
        #expect(try twin.ledger.verifyHistory("acme").firstBad == nil)
    }

    @Test func setsGoWithTheirTimeTheirHomeAndTheirOrganization() throws {
        let twin = try Twin()
        let portion = ChangeSetPortion(organization: "acme", parts: [creation("staged")])
        let staged = try twin.apply(.stageChanges(portion))
        try twin.apply(
            .runChangeSet("acme", staged),
            after: ChangeSetLimits.stagingMilliseconds
        )
        #expect(try twin.portionCount() == 0)
        try twin.apply(.stageChanges(portion))
        try twin.submit("later", isScheduled: true)
        try twin.apply(.removeEnvironment(Self.production))
        #expect(try twin.portionCount() == 1)
        try twin.apply(.removeOrganization("acme"))
        #expect(try twin.portionCount() == 0)
    }

    @Test(arguments: [FormatLevel.events, FormatLevel.newest])
    func aScheduleThatOutgrowsOneRowIsKeptAndRuns(format: UInt32) throws {
        let twin = try Twin(format: format)
        func put(_ users: [String], in number: Int) -> Command {
            .putSegment(Self.production, SegmentDefinition(key: "s\(number)", included: users))
        }
        func schedule(_ commands: [Command], in delay: Int64) throws -> Revision {
            let parts = commands.map { ChangePart($0, basedOn: twin.log.store.applied) }
            let submission = ChangeSubmission(
                organization: "acme",
                portion: ChangeSetPortion(organization: "acme", parts: parts),
                home: "production",
                at: twin.log.store.time.advanced(by: delay)
            )
            return try twin.apply(.submitChanges(submission))
        }
        for number in 0..<4 { try twin.apply(put(["ana"], in: number)) }
        let later = try schedule((0..<4).map { put(["ana", "luis"], in: $0) }, in: 60_000)
        // Three such lists fit into a row.
        let crowd = (0..<140).map { String(repeating: "u", count: 200) + "\($0)" }
        let steps = [
            (0, crowd, 1), (1, crowd, 1), (2, crowd, 1), (3, crowd, 4), (3, [], 1), (3, crowd, 4),
        ]
        for (number, users, rows) in steps {
            let id = try schedule([put(["ana"] + users, in: number)], in: 100)
            try twin.apply(.runChangeSet("acme", id), after: 100)
            #expect(try twin.portionCount() == rows)
        }
        try twin.apply(.runChangeSet("acme", later), after: 60_000)
        let segment = twin.log.store.segment(Self.production, "s3")
        #expect(segment?.definition.included.count == crowd.count + 2)
    }

    @Test func aSetChangesOneFlagSeveralTimes() throws {
        let twin = try Twin()
        let key = FlagKey("plain")
        let deletion = TenancyCommand(kind: .deleteFlag(Self.production, key))
        let parts = [
            ChangePart(.archiveFlag(Self.production, key)), ChangePart(.tenancy(deletion)),
            creation("plain"), ChangePart(.archiveFlag(Self.production, key)),
        ]
        let portion = ChangeSetPortion(organization: "acme", parts: parts)
        try twin.apply(.submitChanges(ChangeSubmission(organization: "acme", portion: portion)))
        #expect(try twin.ledger.verifyHistory("acme").firstBad == nil)
    }

    @Test(arguments: [false, true]) func rowsNameTheirSet(isNewestFirst: Bool) throws {
        let twin = try Twin()
        let first = try twin.submit("first")
        try twin.apply(creation("single").command)
        try twin.submit("later", isScheduled: true)
        let second = try twin.submit("second")
        var selection = AuditSelection(organization: "acme")
        selection.isNewestFirst = isNewestFirst
        let page = try twin.ledger.audit(selection)
        let sets = page.rows.map(\.link.id).sorted().map { page.changeSets[$0] }
        let expected: [Revision?] = [nil, first, first, first, nil, nil, second, second, second]
        #expect(Array(sets.suffix(9)) == expected)
        selection.subject = "first_1"
        #expect(Array(try twin.ledger.audit(selection).changeSets.values) == [first])
    }

    @Test func theFeedHasASetOnceWhereverAPageBegins() throws {
        let twin = try Twin()
        try twin.submit("now")
        let end = twin.log.store.applied
        for cursor in (end.rawValue - 2)...end.rawValue {
            let page = try twin.ledger.feed(
                kinds: ["flag", ChangeSet.kind],
                after: cursor << 3,
                through: end,
                limit: 1
            ) { _, parts in parts.map(\.link.subject) }
            #expect(page.items == [["now_1", "now_2"]])
        }
    }

    @Test func aNameIsErasedFromSetsAndComments() throws {
        let twin = try Twin()
        let (name, actor) = ("eva@acme.example", "member/acme/eva@acme.example")
        try twin.apply(
            .putMember(TeamMember(organization: "acme", name: name, role: .organizationAdmin))
        )
        try twin.submit("now", actor: actor)
        let id = try twin.submit("proposed", actor: actor, isProposal: true)
        try twin.apply(creation("proposed_1").command, actor: actor)
        let comment = TenancyCommand(
            kind: .commentOnProposal(Self.production, id, "ask \(name)")
        )
        try twin.apply(.tenancy(comment), actor: actor)
        try twin.apply(.removeMember("acme", name))
        try twin.apply(.erasePerson("acme", name))
        let sources = [
            ("change_sets", "document"), ("proposals", "document"),
            ("release_history", "new_value"),
        ]
        for (table, column) in sources {
            let sql = "SELECT count(*) FROM \(table) WHERE \(column) LIKE '%eva@%'"
            #expect(try twin.folder.count(sql) == 0, "\(table)")
        }
    }

    @Test(arguments: [
        "DELETE FROM change_set_portions WHERE first_part = 1", "DELETE FROM change_sets",
        "UPDATE change_set_portions SET portion = x'ff'",
    ])
    func damagedPortionsAreRefused(damage: String) throws {
        let twin = try Twin()
        try twin.submit("later", isScheduled: true)
        let digest = try twin.ledger.digest()
        try twin.folder.edit(damage)
        #expect(try twin.ledger.digest() != digest)
        #expect(throws: LedgerError.self) { try twin.ledger.load() }
    }
}

private func creation(_ key: String) -> ChangePart {
    ChangePart(.createFlag(RecordedLog.production, FlagDefinition(key: FlagKey(key))))
}
