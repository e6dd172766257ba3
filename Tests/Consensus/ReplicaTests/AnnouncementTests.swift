import BanderaClientProtocol
import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import SizeTestKit
import Testing

/// Heavy writes, which nodes prepare before the leader appends them.
struct AnnouncementTests {
    private static let ids: ClosedRange<UInt64> = 1...3
    /// The fewest that make a set heavy.
    private static let parts = 500
    private static let costly = Clause(
        attribute: "a",
        .matches,
        (0..<2).map { .string("(?i)[\u{100}-\u{10FFFF}]\($0)") }
    )
    private let cluster = TestCluster(voters: 3)

    init() {
        self.cluster.lead(1)
        for name in ["greedy", "quiet", "third"] {
            let place = Self.place(name)
            let commands: [Command] = [
                .putOrganization(Organization(id: name, name: name)),
                .putEnvironment(Environment(id: place, name: "P")),
                .createFlag(place, FlagDefinition(key: FlagKey("pay"))),
            ]
            for command in commands { self.cluster.write(1, WriteRequest(command: command)) }
        }
        self.cluster.run(1_000)
    }

    private static func place(_ organization: String) -> EnvironmentID {
        EnvironmentID(organization: organization, environment: "production")
    }

    private func submitSet(
        at id: UInt64 = 2,
        of name: String = "greedy",
        _ prefix: String = "f"
    ) -> CallID { self.write(self.set(of: name, prefix), at: id) }

    private func set(of name: String, _ prefix: String) -> Command {
        let parts = (0..<Self.parts).map {
            ChangePart(
                .createFlag(Self.place(name), FlagDefinition(key: FlagKey("\(prefix)\($0)")))
            )
        }
        let submission = ChangeSubmission(
            organization: name,
            portion: ChangeSetPortion(organization: name, parts: parts)
        )
        return .tenancy(TenancyCommand(kind: .submitChanges(submission)))
    }

    private func write(_ command: Command, at id: UInt64 = 3) -> CallID {
        defer { self.cluster.run(50) }
        return self.cluster.write(id, WriteRequest(command: command))
    }

    private func rollBack(_ name: String = "quiet", at id: UInt64 = 3) -> CallID {
        self.write(.emergencyRollback(Self.place(name), FlagKey("pay")), at: id)
    }

    private func performJobs() {
        for id in Self.ids { self.cluster.performJob(id) }
        self.cluster.run(50)
    }

    private func revision(_ call: CallID) -> Revision? {
        if case .judged(.done(let revision))? = self.cluster.result(call) { revision } else { nil }
    }

    /// Lets all calls end, and returns their places in the order of the log.
    private func order(of calls: [CallID]) throws -> [Int] {
        for _ in 0..<2 * calls.count { self.performJobs() }
        let revisions = try calls.map { try #require(self.revision($0)) }
        return revisions.indices.sorted { revisions[$0] < revisions[$1] }
    }

    private func expectAgreement() {
        #expect(Set(Self.ids.map { self.cluster.replica($0).store.stateHash() }).count == 1)
    }

    @Test func aPreparedSetIsAdoptedWithoutAnotherJob() throws {
        let term = self.cluster.replica(1).raft.term
        let (set, next) = (self.submitSet(), self.write(.openSession))
        self.cluster.run(4_000)
        #expect(self.cluster.result(set) == nil && self.cluster.result(next) == nil)
        #expect(Self.ids.allSatisfy { self.cluster.replica($0).vitals.condition == .well })
        self.performJobs()
        #expect(try #require(self.revision(set)) < #require(self.revision(next)))
        for id in Self.ids {
            #expect(!self.cluster.performJob(id) && self.cluster.replica(id).raft.term == term)
            #expect(self.cluster[id].publications.contains { $0.changes.count == Self.parts })
        }
        self.expectAgreement()
    }

    @Test(arguments: [1, 3] as [UInt64]) func aRollbackGoesBeforeTheSet(at id: UInt64) throws {
        let set = self.submitSet()
        let rollback = try #require(self.revision(self.rollBack(at: id)))
        #expect(Self.ids.allSatisfy { self.cluster.replica($0).store.applied == rollback })
        // The dropped jobs come back first.
        self.performJobs()
        #expect(self.cluster.result(set) == nil)
        self.performJobs()
        #expect(try #require(self.revision(set)) > rollback)
        let flag = self.cluster.replica(2).store.flag(Self.place("quiet"), FlagKey("pay"))
        #expect(flag?.flag.status == .rolledBack)
        self.expectAgreement()
    }

    @Test(.fullSize) func rollbacksOfOneOrganizationCannotStopASet() {
        let set = self.submitSet()
        for _ in 0..<ReplicaLimits.interruptionsMax {
            #expect(self.revision(self.rollBack()) != nil)
            self.performJobs()
        }
        let late = self.rollBack()
        #expect(self.cluster.result(late) == nil)
        #expect(self.revision(self.rollBack("third")) != nil && self.revision(late) != nil)
        self.performJobs()
        let last = self.rollBack()
        self.performJobs()
        #expect(self.revision(set) != nil && self.revision(last) != nil)
    }

    @Test func theLeaderWaitsForASlowFollowerAsLongAsItTookItself() {
        let set = self.submitSet(at: 1)
        self.cluster.run(1_000)
        for id in [1, 2] as [UInt64] { self.cluster.performJob(id) }
        self.cluster.run(900)
        #expect(self.cluster.result(set) == nil)
        self.cluster.run(300)
        #expect(self.revision(set) != nil)
        self.performJobs()
        self.expectAgreement()
    }

    @Test func organizationsTakeTurnsAndKeepTheirOwnOrder() throws {
        let calls = [
            self.submitSet(), self.submitSet("g"),
            self.write(.archiveFlag(Self.place("greedy"), FlagKey("g0"))),
            self.submitSet(of: "third"),
            self.write(.createFlag(Self.place("quiet"), FlagDefinition(key: FlagKey("new")))),
        ]
        #expect(try self.order(of: calls) == [0, 4, 3, 1, 2])
    }

    @Test func twoOrganizationsDoNotKeepAThirdWaiting() throws {
        let calls = [
            self.submitSet(), self.submitSet("g"), self.submitSet(of: "third"),
            self.submitSet(of: "third", "g"), self.submitSet(of: "quiet"),
        ]
        #expect(try self.order(of: calls) == [0, 2, 4, 1, 3])
    }

    @Test func heavyRestoresTakeTurnsToo() throws {
        var flag = FlagDefinition(key: FlagKey("pay"))
        flag.targeting.rules = [Rule(id: "r", clauses: [Self.costly], serve: .variation("on"))]
        let stored = try #require(
            self.cluster.replica(1).store.flag(Self.place("greedy"), flag.key)
        )
        let restore = Command.restoreFlag(
            Self.place("greedy"),
            flag.key,
            flag,
            from: stored.flag.revision
        )
        let calls = [
            self.submitSet(), self.submitSet("g"), self.write(restore), self.submitSet(of: "third"),
        ]
        #expect(try self.order(of: calls) == [0, 3, 2, 1])
    }

    @Test func aLargeRestoreWaitsLikeOtherWrites() throws {
        var flag = FlagDefinition(key: FlagKey("pay"))
        let users = (0..<ReplicaLimits.inspectedBytesMax / 100).map {
            "\($0)" + String(repeating: "u", count: 100)
        }
        flag.targeting.targets = [Target(variation: "on", values: users)]
        let set = self.submitSet()
        let restore = self.write(
            .restoreFlag(Self.place("quiet"), flag.key, flag, from: Revision(7))
        )
        #expect(self.cluster.result(restore) == nil)
        for _ in 0..<3 { self.performJobs() }
        #expect(self.revision(set) != nil && self.cluster.result(restore) != nil)
    }

    @Test func heldWritesReachTheNextLeader() {
        let calls = [self.submitSet(at: 1), self.write(.openSession)]
        self.cluster.lead(2)
        for _ in 0..<3 { self.performJobs() }
        #expect(calls.allSatisfy { self.revision($0) != nil })
        self.expectAgreement()
    }

    @Test func aSetThatAnEarlierReleaseForwardsIsAppliedByAJob() {
        let request = WriteRequest(command: self.set(of: "greedy", "f"))
        let set = self.cluster.write(2, request, estimatesWork: false)
        self.cluster.run(1_000)
        #expect(self.cluster.result(set) == nil)
        self.performJobs()
        #expect(self.revision(set) != nil)
        self.expectAgreement()
    }

    @Test func aSegmentOfManyClausesIsHeavy() {
        let rule = (0..<100).map { Clause(attribute: "a\($0)", .isIn, [.string("x")]) }
        func segment(rules: Int) -> Command {
            .putSegment(
                Self.place("greedy"),
                SegmentDefinition(key: "s", rules: Array(repeating: rule, count: rules))
            )
        }
        let store = self.cluster.replica(1).store
        #expect(store.work(applying: segment(rules: 200)) >= FlagsLimits.heavyWorkMin)
        #expect(store.work(applying: segment(rules: 2)) < FlagsLimits.heavyWorkMin)
    }

    @Test func costlyPatternsAreHeavyUntilTheyAreStored() throws {
        var flag = FlagDefinition(key: FlagKey("wide"))
        flag.targeting.rules = [Rule(id: "r", clauses: [Self.costly], serve: .variation("on"))]
        let create = self.write(.createFlag(Self.place("greedy"), flag))
        #expect(self.cluster.result(create) == nil)
        self.performJobs()
        #expect(self.revision(create) != nil)
        var patch = FlagPatch()
        patch.rules = [Rule(id: "renamed", clauses: [Self.costly], serve: .variation("on"))]
        #expect(
            self.revision(self.write(.updateFlag(Self.place("greedy"), flag.key, patch))) != nil
        )
    }
}
