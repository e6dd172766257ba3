internal import BanderaClientProtocol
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
    func run(on client: NIOLoopBound<ClientLoop>) async {
        while (try? await Task.sleep(for: Self.pause)) != nil {
            let (answers, answer) = AsyncStream.makeStream(of: ClusterObservation?.self)
            client.eventLoop.execute { client.value.observeCluster { answer.yield($0) } }
            guard let cluster = await answers.first(where: { _ in true }) ?? nil,
                let leader = cluster.leader
            else { continue }
            let absent = await self.compare(with: cluster.members, ledBy: leader)
            for node in absent where node.isInOtherCluster && !self.absent.contains(node) {
                self.logger.error("\(node.finding.text(in: .english))")
            }
            self.latest.withLock { $0 = absent }
        }
    }

    /// Asks only the nodes that are not healthy members, so a complete cluster makes no calls.
    private func compare(with members: [NodeStatus], ledBy leader: UInt64) async -> [AbsentNode] {
        let configuration = self.configuration
        let answers = await configuration.askOthers { node -> AbsentNode? in
            let member = members.first { configuration.isSamePlace($0.id, node.id.rawValue) }
            guard member?.health != .healthy else { return nil }
            var isInOtherCluster = false
            if case .running(let view) = await MemberCaller(configuration).look(
                at: node.clientAddress
            ) {
                // A member that is behind can lack this node or its leader, and has no leader then.
                let ids = view.nodes.map(\.id)
                isInOtherCluster =
                    view.leader.map(ids.contains) == true && !ids.contains(leader)
                    && !ids.contains(configuration.node.rawValue)
            }
            guard member == nil || isInOtherCluster else { return nil }
            return AbsentNode(
                name: node.name,
                clientAddress: node.clientAddress,
                isInOtherCluster: isInOtherCluster
            )
        }
        return answers.compactMap(\.answer)
    }
}
