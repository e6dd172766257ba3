package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
package import PeerProtocol
internal import Raft
internal import Replica

/// How the cluster is, for operators.
extension StatusRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<StatusResponse> {
        .nodes { StatusResponse($0, in: context) }
    }
}

extension StatusResponse {
    /// The status as the caller may see it.
    init(_ report: NodesReport, in context: ServiceContext) {
        // Tenants see how the nodes are, not where, nor how much all tenants write.
        let isOperator = context.caller.authority.permits(.manageCluster)
        let drill = isOperator && context.allowsDrills ? context.store.drill(at: context.now) : nil
        self.init(
            nodes: report.statuses(seenFrom: context.local).map { status in
                var status = status
                if isOperator {
                    status.load = report.load(of: status.id)
                } else {
                    (status.clientAddress, status.peerAddress) = ("", "")
                    (status.snapshotBytes, status.snapshotReceivedBytes) = (0, 0)
                    (status.backups, status.events) = (nil, nil)
                }
                return status
            },
            leader: report.vitals(of: context.local)?.leader?.rawValue,
            cluster: context.cluster,
            answeredBy: context.local.id.rawValue,
            logAppends: isOperator ? report.log.appends : 0,
            logEntries: isOperator ? report.log.entries : 0,
            format: context.store.cluster.format,
            replicatedTime: context.store.time.milliseconds,
            time: context.now.milliseconds,
            links: report.links,
            drill: drill ?? "",
            absentNodes: isOperator ? context.absentNodes() : [],
            clusterID: isOperator ? context.store.cluster.id : 0
        )
    }
}

/// Where the nodes are and how far apart, for clients that choose one.
extension TopologyRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<TopologyResponse> {
        // Whoever asks may be looking for a node to use. A client that watches here, because it had no
        // flags, is told where the other nodes are.
        guard !context.isBehind || context.isWatching else { throw .nodeBehind(retryAfter: 0) }
        let own = context.local.id.rawValue
        let relays = self.relays(in: context)
        return .nodes { report in
            TopologyResponse(
                nodes: relays
                    + report.nodes.map { view in
                        TopologyNode(
                            id: view.member.id.rawValue,
                            name: view.member.name,
                            region: view.member.region,
                            zone: view.member.zone,
                            health: report.health(view, seenFrom: context.local),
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
                regionMap: context.regionMap
            )
        }
    }
}

extension NodesReport {
    func vitals(of member: Member) -> Vitals? {
        self.nodes.first { $0.member.id == member.id }?.vitals
    }

    func health(_ view: NodeView, seenFrom local: Member) -> NodeHealth {
        guard view.isReachable else { return .unreachable }
        guard let vitals = view.vitals else { return .unknown }
        guard vitals.condition == .well, vitals.snapshot == nil else { return .lagging }
        // A released version says nothing of its condition.
        let commit = self.vitals(of: local)?.commit ?? .zero
        let behind = commit.rawValue - min(commit.rawValue, vitals.applied.rawValue)
        return behind > ServiceLimits.laggingEntriesMin ? .lagging : .healthy
    }

    /// The status of every node.
    package func statuses(seenFrom local: Member) -> [NodeStatus] {
        let hasty = Connectivity(self.nodes).hastyVoters
        return self.nodes.map { view in
            var status = self.status(of: view, seenFrom: local)
            // An earlier release reports neither its network nor its backups.
            guard let vitals = view.vitals, let network = vitals.network else { return status }
            let newest = vitals.backups?.newest ?? 0
            status.backups = NodeBackups(
                intervalMilliseconds: vitals.backups?.intervalMilliseconds ?? 0,
                newestAt: newest > 0 ? Timestamp(milliseconds: newest) : nil,
                isFailing: vitals.backups?.isFailing ?? false
            )
            guard view.isReachable else { return status }
            status.events = vitals.activity?.events.map {
                NodeEvents(
                    storage: $0.storage,
                    isFileFailing: $0.isFileFailing,
                    isEngineFailing: $0.isEngineFailing
                )
            }
            status.timing = NodeTiming(
                heartbeatMilliseconds: network.heartbeatMilliseconds,
                electionMilliseconds: network.electionMilliseconds,
                isConfigured: network.isTimingFixed,
                isTooShort: hasty.contains(view.member.id)
            )
            return status
        }
    }

    /// The links that reachable nodes report, sorted by their ends.
    package var links: [NodeLink] {
        let members = Set(self.nodes.map(\.member.id))
        var reports: [Connectivity.Link: [Vitals.Link]] = [:]
        for view in self.nodes where view.isReachable {
            for report in view.vitals?.network?.links ?? [] where members.contains(report.peer) {
                reports[Connectivity.Link(view.member.id, report.peer), default: []].append(report)
            }
        }
        let links: [NodeLink] = reports.map { link, reports in
            let isUp = reports.allSatisfy(\.isUp)
            let roundTrip = reports.map(\.roundTripMicroseconds).max() ?? 0
            return NodeLink(
                first: link.first.rawValue,
                second: link.second.rawValue,
                isUp: isUp,
                isBroken: !isUp && self.brokenLinks.contains(link),
                roundTripMicroseconds: isUp ? roundTrip : 0
            )
        }
        return links.sorted { ($0.first, $0.second) < ($1.first, $1.second) }
    }

    private func status(of view: NodeView, seenFrom local: Member) -> NodeStatus {
        let snapshot = view.isReachable ? view.vitals?.snapshot : nil
        return NodeStatus(
            id: view.member.id.rawValue,
            name: view.member.name,
            region: view.member.region,
            zone: view.member.zone,
            role: Self.role(view),
            term: view.vitals?.term.rawValue ?? 0,
            commit: view.vitals?.commit.rawValue ?? 0,
            applied: view.vitals?.applied.rawValue ?? 0,
            health: self.health(view, seenFrom: local),
            clientAddress: view.member.clientAddress,
            peerAddress: view.member.peerAddress,
            lastHeardMilliseconds: view.lastHeardMilliseconds ?? .max,
            condition: Self.condition(view),
            clockAheadMilliseconds: view.clockAheadMilliseconds ?? 0,
            snapshotBytes: snapshot?.bytes ?? 0,
            snapshotReceivedBytes: snapshot?.receivedBytes ?? 0
        )
    }

    private static func role(_ view: NodeView) -> NodeRole {
        // What an unreachable node last said of itself may long be untrue.
        guard view.isReachable, let vitals = view.vitals else {
            return view.isVoter ? .unknown : .learner
        }
        return switch vitals.role {
        case .follower: .follower
        case .preCandidate, .candidate: .candidate
        case .leader: .leader
        case .learner: .learner
        }
    }

    /// Why a node lags, by its own account.
    private static func condition(_ view: NodeView) -> NodeCondition {
        guard view.isReachable else { return .unknown }
        return switch view.vitals?.condition {
        case .diskFull: .diskFull
        case .noLeader: .noLeader
        case .well, .behind, nil: .unknown
        }
    }
}
