import BanderaClientProtocol
import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import Testing

/// The revisions that a leader reserves for the parts of a change set.
struct ReservationTests {
    private static let keys = ["a", "b", "c"].map { FlagKey($0) }
    private static let tenant = [
        WriteRequest(command: .putOrganization(Organization(id: "acme", name: "Acme"))),
        WriteRequest(command: .putEnvironment(Environment(id: Tenant.environment, name: "P"))),
    ]

    private static var set: WriteRequest {
        let parts = Self.keys.map {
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
}
