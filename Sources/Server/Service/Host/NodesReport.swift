package import BanderaClientProtocol
internal import Flags
package import PeerProtocol
package import Raft
package import Replica

/// How the nodes are, as one of them sees it.
package struct NodesReport: Sendable {
    package let nodes: [NodeView]
    /// What this node has written to its log.
    package let log: LogWork
    /// The links that have been broken for some seconds.
    package let brokenLinks: [Connectivity.Link]
    /// The outage that this node sees, and that no leader has recorded yet.
    package var outage: Range<Int64>?
    /// Whether this node leads, and has applied the entries of all earlier leaders.
    package var isLeading = false
    /// The nodes of another cluster that call this one.
    package var foreignPeers: [NodeID] = []
    package var pushes = PushHistory()

    package init(nodes: [NodeView], log: LogWork, brokenLinks: [Connectivity.Link] = []) {
        self.brokenLinks = brokenLinks
        self.nodes = nodes
        self.log = log
    }
}

/// What a node has written to its log since it started.
package struct LogWork: Hashable, Sendable {
    /// Each is one write and one `fdatasync`.
    package var appends: UInt64 = 0
    /// All that was in them.
    package var entries: UInt64 = 0

    package init() {}
}

extension NodesReport {
    /// The report about one node.
    package func view(of node: NodeID?) -> NodeView? { self.nodes.first { $0.member.id == node } }

    package func vitals(of member: Member) -> Vitals? { self.view(of: member.id)?.vitals }

    package func health(_ view: NodeView, seenFrom local: Member) -> NodeHealth {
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
            status.isMemoryLow = vitals.activity?.isMemoryLow ?? false
            status.events = vitals.activity?.events.map {
                NodeEvents(
                    storage: $0.storage,
                    isFileFailing: $0.isFileFailing,
                    isEngineFailing: $0.isEngineFailing,
                    engineWarning: $0.engineWarning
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
            snapshotReceivedBytes: snapshot?.receivedBytes ?? 0,
            version: Self.version(view),
            formatMax: view.formatMax ?? 0
        )
    }

    /// Releases before 0.4 do not say their version, but each has a format level of its own.
    private static func version(_ view: NodeView) -> String {
        guard let level = view.formatMax, level <= FormatLevel.events else {
            return view.vitals?.activity?.version ?? ""
        }
        return "0.\(max(level, FormatLevel.first))"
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
