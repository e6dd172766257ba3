package import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Raft
internal import Relaying
internal import Replica
internal import Service

extension StatusResponse {
    /// The status as the caller may see it.
    init(_ report: NodesReport, absent: [AbsentNode], in context: ServiceContext) {
        // Tenants see how the nodes are, not where, nor how much all tenants write.
        let isOperator = context.caller.authority.permits(.manageCluster)
        let drill = isOperator ? context.node.drill(in: context.store, at: context.now) : nil
        self.init(
            nodes: report.statuses(seenFrom: context.node.local).map { status in
                var status = status
                status.load = report.load(of: status.id)
                return isOperator ? status : status.seenByTenants
            },
            leader: report.vitals(of: context.node.local)?.leader?.rawValue,
            cluster: context.node.cluster,
            answeredBy: context.node.local.id.rawValue,
            logAppends: isOperator ? report.log.appends : 0,
            logEntries: isOperator ? report.log.entries : 0,
            format: context.store.cluster.format,
            replicatedTime: context.store.time.milliseconds,
            time: context.now.milliseconds,
            links: report.links,
            drill: drill ?? "",
            absentNodes: isOperator ? report.absentNodes(inGroup: absent) : [],
            clusterID: isOperator ? context.store.cluster.id : 0,
            finalizesAt: UpgradeCountdown(in: context.store)?.end
        )
    }
}

extension NodesReport {
    /// The findings about a group, or else the nodes of another cluster that call this one.
    fileprivate func absentNodes(inGroup absent: [AbsentNode]) -> [AbsentNode] {
        // A group has names and addresses for the nodes of a second cluster.
        guard !self.foreignPeers.isEmpty, !absent.contains(where: \.isInOtherCluster) else {
            return absent
        }
        return self.foreignPeers.map {
            AbsentNode(name: "node \($0.rawValue)", clientAddress: "", isInOtherCluster: true)
        }
    }
}

/// Where the nodes are and how far apart, for clients that choose one.
extension TopologyRequest {
    func answer(
        in context: ServiceContext,
        regionMap: [RegionMapping]
    ) async throws(Status) -> TopologyResponse {
        // Whoever asks may be looking for a node to use. A client that watches here, because it had no
        // flags, is told where the other nodes are.
        guard !context.isBehind || context.isWatching else { throw .nodeBehind(retryAfter: 0) }
        let own = context.node.local.id.rawValue
        let relays = self.relays(in: context, regionMap: regionMap)
        let report = try await context.host.nodes()
        return TopologyResponse(
            nodes: relays
                + report.nodes.map { view in
                    TopologyNode(
                        id: view.member.id.rawValue,
                        name: view.member.name,
                        region: view.member.region,
                        zone: view.member.zone,
                        health: report.health(view, seenFrom: context.node.local),
                        clientAddress: view.member.clientAddress,
                        webURL: view.vitals?.webURL ?? ""
                    )
                },
            roundTrips: report.nodes.compactMap { view in
                guard let microseconds = view.roundTripMicroseconds, microseconds > 0 else {
                    return nil
                }
                return RoundTrip(
                    from: own,
                    to: view.member.id.rawValue,
                    microseconds: UInt32(clamping: microseconds)
                )
            },
            answeredBy: own,
            time: context.now.milliseconds,
            regionMap: regionMap
        )
    }
}

extension NodeStatus {
    /// The status without addresses, load and storage.
    package var seenByTenants: NodeStatus {
        var status = self
        status.clientAddress = ""
        status.peerAddress = ""
        status.load = nil
        status.snapshotBytes = 0
        status.snapshotReceivedBytes = 0
        status.backups = nil
        status.events = nil
        status.isMemoryLow = false
        return status
    }
}
