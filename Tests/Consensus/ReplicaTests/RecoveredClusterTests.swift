import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import Testing

/// A cluster that one node continues after quorum loss, and its previous members.
struct RecoveredClusterTests {
    @Test("After a recovery, an old node is told to keep its data", arguments: [true, false])
    func anOldNodeLearnsOfTheRecovery(hasApplied: Bool) {
        let cluster = TestCluster(voters: 3)
        cluster.elect()
        for id in cluster.ids { cluster.kill(id) }
        var survivor = cluster[3].disk
        var store = survivor.ledger
        let previous = store.cluster.id
        let index = survivor.last.index.advanced(by: 1_000)
        _ = store.resume(
            asCluster: 7,
            stopsOldNodes: true,
            subject: "recovery",
            details: .document([:]),
            stamp: CommandStamp(
                revision: Revision(index.rawValue),
                time: cluster.wallTime,
                actor: ""
            )
        )
        let directory = Directory(
            members: [TestCluster.member(3)],
            retired: [NodeID(1), NodeID(2)]
        )
        survivor.install(
            SnapshotPosition(
                position: LogPosition(term: survivor.hardState.term, index: index),
                membership: Membership(
                    index: index,
                    configuration: Configuration(voters: [NodeID(3)]),
                    context: directory.encode()
                )
            ),
            store
        )
        cluster.restore(3, survivor)

        // A node that was killed early has the cluster's id only in its log.
        var old = cluster[1].disk
        if !hasApplied { (old.ledger, old.hardState.commit) = (FlagStore(), .zero) }
        cluster.restore(1, old)
        #expect((cluster.replica(1).store.cluster.id != 0) == hasApplied)
        cluster.run(3_000) { cluster[1].halt != nil }
        #expect(cluster[1].halt == .superseded(saidBy: NodeID(3)))

        // Its own refusal can cross that message.
        var batch = PeerBatch()
        batch.refusal = PeerRefusal(
            node: NodeID(3),
            diskID: 0,
            reason: .otherCluster,
            incarnation: 0
        )
        for id in [previous, previous &+ 1] {
            batch.clusterID = id
            #expect(cluster.replica(3).isFromSecondCluster(batch) == (id != previous))
        }
    }
}
