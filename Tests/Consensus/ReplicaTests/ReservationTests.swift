import BanderaClientProtocol
import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import SizeTestKit
import Testing

/// The revisions that a leader reserves for the parts of a change set.
struct ReservationTests {
    private static let keys = ["a", "b", "c"].map { FlagKey($0) }
    private static let tenant = [
        WriteRequest(command: .putOrganization(Organization(id: "acme", name: "Acme"))),
        WriteRequest(command: .putEnvironment(Environment(id: Tenant.environment, name: "P"))),
    ]

    private static var set: WriteRequest { Self.set(creating: Self.keys) }

    private static func set(creating keys: [FlagKey]) -> WriteRequest {
        let parts = keys.map {
            ChangePart(.createFlag(Tenant.environment, FlagDefinition(key: $0)))
        }
        let portion = ChangeSetPortion(organization: "acme", parts: parts)
        let submission = ChangeSubmission(organization: "acme", portion: portion)
        return WriteRequest(command: .tenancy(TenancyCommand(kind: .submitChanges(submission))))
    }

    private static func revisions(in store: FlagStore) -> [UInt64] {
        Self.keys.compactMap { store.flag(Tenant.environment, $0)?.flag.revision.rawValue }
    }

    private let cluster = TestCluster(voters: 3)

    init() {
        self.cluster.lead(1)
        for request in Self.tenant { self.cluster.write(1, request) }
        self.cluster.run(1_000)
    }

    /// Lets node 1 append a set, of which the followers get and commit only the reservations.
    private func commitOnlyReservations() throws -> UInt64 {
        let before = self.cluster.replica(1).store.applied.rawValue
        self.cluster.write(1, Self.set)
        for index in self.cluster.wire.indices {
            var batch = try PeerBatch.decode(self.cluster.wire[index].bytes)
            for (position, message) in batch.raft.enumerated() {
                guard case .appendRequest(var request) = message.body else { continue }
                request.entries.removeAll { $0.index.rawValue > before + 2 }
                batch.raft[position] = Message(
                    from: message.from,
                    to: message.to,
                    term: message.term,
                    body: .appendRequest(request)
                )
            }
            self.cluster.wire[index].bytes = batch.encode()
        }
        self.cluster.settle()
        #expect(self.cluster.replica(1).raft.commit.rawValue == before + 2)
        #expect(self.cluster.replica(1).store.applied.rawValue == before)
        return before
    }

    @Test func aForwardedSetIsPublishedAtOnceWithARevisionForEachPart() {
        let before = self.cluster.replica(1).store.applied.rawValue
        self.cluster.write(2, Self.set)
        self.cluster.run(500)
        for id in UInt64(1)...3 {
            let changes = self.cluster[id].publications.last?.changes ?? []
            #expect(changes.map(\.revision.rawValue) == [before + 1, before + 2, before + 3])
        }
    }

    @Test func reservationsOfALostLeaderStayUnused() throws {
        let before = try self.commitOnlyReservations()
        self.cluster.kill(NodeID(1))
        let leader = self.cluster.elect()
        #expect(self.cluster.replica(leader).store.applied.rawValue > before + 2)
        self.cluster.start(NodeID(1))
        self.cluster.run(2_000)
        let hash = self.cluster.replica(leader).store.stateHash()
        for id in UInt64(1)...3 {
            #expect(Self.revisions(in: self.cluster.replica(id).store).isEmpty)
            #expect(self.cluster.replica(id).store.stateHash() == hash)
        }
    }

    @Test func aNodeThatRestartsWithinReservationsAppliesTheSet() throws {
        let before = try self.commitOnlyReservations()
        self.cluster.kill(NodeID(2))
        self.cluster.start(NodeID(2))
        self.cluster.run(2_000)
        for id in UInt64(1)...3 {
            let store = self.cluster.replica(id).store
            #expect(Self.revisions(in: store) == [before + 1, before + 2, before + 3])
        }
    }

    @Test(.fullSize) func largeSetsThatAreDueTogetherLetOtherWritesBetweenThem() {
        let parts = ChangeSetLimits.portionPartsMax
        let at = self.cluster.wallTime.advanced(by: 5_000)
        for set in 0..<3 {
            let plans = (0..<parts).map {
                ChangePart(.putPlan(Plan(organization: "acme", id: "P\(set)", name: "Plan \($0)")))
            }
            let submission = ChangeSubmission(
                organization: "acme",
                portion: ChangeSetPortion(organization: "acme", parts: plans),
                home: Tenant.environment.environment,
                at: at
            )
            let command = TenancyCommand(kind: .submitChanges(submission))
            self.cluster.write(1, WriteRequest(command: .tenancy(command)))
        }
        func applied(on id: UInt64) -> [ChangeSet] {
            self.cluster.performJob(id)
            return self.cluster.replica(id).store.changeSets(of: "acme").filter {
                $0.state == .applied
            }
        }
        self.cluster.run(20_000) { !applied(on: 1).isEmpty }
        let call = self.cluster.write(1, WriteRequest(command: .openSession))
        self.cluster.run(20_000) { (UInt64(1)...3).allSatisfy { applied(on: $0).count == 3 } }
        guard case .judged(.done(let between))? = self.cluster.result(call) else {
            Issue.record("the write was not applied")
            return
        }
        let sets = applied(on: 1)
        #expect(sets.count == 3 && applied(on: 2) == sets && applied(on: 3) == sets)
        #expect(sets.contains { $0.firstRevision > between })
    }
}
