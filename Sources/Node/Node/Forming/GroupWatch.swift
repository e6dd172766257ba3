internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Logging
internal import NIOCore
internal import Notifications
internal import PeerProtocol
internal import Raft
internal import Synchronization

/// Compares the members of the cluster with the nodes of the configured group.
///
/// Two clusters never talk to each other, so each of them looks healthy from within. They can arise
/// when two stopped nodes are both recovered, or when an emptied node starts with a count of 1.
final class GroupWatch: Sendable {
    private static let pause = Duration.seconds(2)

    private let configuration: NodeConfiguration
    private let logger: Logger
    private let latest = Mutex<[AbsentNode]>([])

    /// The result of the last comparison.
    var absent: [AbsentNode] { self.latest.withLock { $0 } }

    /// `nil` for a node with a list of members, which only applies to its first start.
    init?(_ configuration: NodeConfiguration, logger: Logger) {
        guard configuration.group != nil else { return nil }
        self.configuration = configuration
        self.logger = logger
    }

    /// Compares until the task is cancelled.
    func run(on client: NIOLoopBound<ClientLoop>, _ consensus: NIOLoopBound<ConsensusLoop>) async {
        while (try? await Task.sleep(for: Self.pause)) != nil {
            let (views, view) = AsyncStream.makeStream(of: (ClusterObservation?, UInt64).self)
            client.eventLoop.execute {
                client.value.observeCluster { view.yield(($0, client.value.store.cluster.id)) }
            }
            guard case (let cluster?, let id)? = await views.first(where: { _ in true }),
                let callers = try? await consensus.eventLoop.submit({ consensus.value.foreignPeers }
                ).get()
            else { continue }
            var absent = await self.compare(with: cluster, id: id) + self.strangers(among: callers)
            // Next to a second cluster, the advice for a missing member would mislead.
            if absent.contains(where: \.isInOtherCluster) {
                absent.removeAll { !$0.isInOtherCluster }
            }
            for node in absent where node.isInOtherCluster && !self.absent.contains(node) {
                self.logger.error("\(node.finding.text(in: .english))")
            }
            self.latest.withLock { $0 = absent }
        }
    }

    /// Asks only the nodes that are not healthy members, so a complete cluster makes no calls.
    private func compare(with cluster: ClusterObservation, id: UInt64) async -> [AbsentNode] {
        let configuration = self.configuration
        let answers = await configuration.askOthers { node -> AbsentNode? in
            let member = cluster.members.first {
                configuration.isSamePlace($0.id, node.id.rawValue)
            }
            guard member?.health != .healthy else { return nil }
            var isInOtherCluster = false
            if case .running(let view) = await MemberCaller(configuration).look(
                at: node.clientAddress
            ) {
                isInOtherCluster = ![0, id].contains(view.clusterID)
            }
            // Without a leader, this node's list of members can be old.
            guard isInOtherCluster || member == nil && cluster.leader != nil else { return nil }
            return AbsentNode(
                name: node.name,
                clientAddress: node.clientAddress,
                isInOtherCluster: isInOtherCluster
            )
        }
        return answers.compactMap(\.answer)
    }

    /// The callers of another cluster that the configuration does not know, as after a lower count.
    private func strangers(among callers: [NodeID]) -> [AbsentNode] {
        callers.filter { caller in
            !self.configuration.others.contains {
                self.configuration.isSamePlace($0.id.rawValue, caller.rawValue)
            }
        }.map { AbsentNode(name: "node \($0.rawValue)", clientAddress: "", isInOtherCluster: true) }
    }
}
