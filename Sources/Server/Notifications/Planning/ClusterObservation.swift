package import BanderaClientProtocol
package import FlagStore
package import Flags

/// The cluster as one node sees it at one moment.
package struct ClusterObservation: Sendable {
    /// The node that observes.
    package let node: UInt64
    package var now: Timestamp
    package var settings = NotificationSettings()
    package var leader: UInt64?
    package var members: [NodeStatus] = []
    package var state = NotificationState()
    package var applied = Revision.zero
    /// The certificates of this node that expire soon.
    package var certificates: [NodeIncident] = []
    /// Whether the last attempt of this node's backup schedule failed.
    package var isBackupFailing = false
    /// The id of the drill that is running; empty if there is none.
    package var drill = ""
    package var brokenLinks: [NodeLink] = []

    package init(node: UInt64, now: Timestamp) {
        self.node = node
        self.now = now
    }

    /// An incident that begins now.
    package func incident(_ kind: NodeIncident.Kind, of node: UInt64) -> NodeIncident {
        NodeIncident(kind: kind, node: node, startedAt: self.now, drill: self.drill)
    }

    /// The node that sends for a channel: the leader, or else the first usable node that has the channel.
    package func sender(for channel: String) -> UInt64? {
        var nodes = Set(self.state.senders.filter { $0.channels.contains(channel) }.map(\.node))
        if self.settings[channel] != nil { nodes.insert(self.node) }
        if let leader, nodes.contains(leader) { return leader }
        let usable = self.members.filter {
            self.leader == nil ? $0.health != .unreachable : $0.health == .healthy
        }
        return usable.map(\.id).filter(nodes.contains).min()
    }

    /// The writes that bring the replicated channels and incidents up to date.
    package func changes(_ health: inout IncidentDebounce) -> [NotificationChange] {
        let isLeader = self.leader == self.node
        if !isLeader || self.state.channels.isEmpty { health = IncidentDebounce() }
        guard self.leader != nil else { return [] }
        let names = self.settings.channels.map(\.name)
        guard self.state.channels(of: self.node) == names else {
            return [.sender(NotificationSender(node: self.node, channels: names))]
        }
        guard !self.state.channels.isEmpty else { return [] }
        return self.certificateChanges.map { .incident($0) }
            + (isLeader ? self.memberChanges(&health) : [])
    }

    /// The writes that open or resolve the incident about this node's scheduled backups.
    package func backupChanges(_ debounce: inout IncidentDebounce) -> [NotificationChange] {
        let incident = self.incident(.backupFailing, of: self.node)
        let due = debounce.changes(
            observed: self.isBackupFailing ? [incident] : [],
            open: self.state.incidents.filter { $0.key == incident.key },
            delay: self.settings.healthDelayMilliseconds,
            now: self.now
        )
        return self.leader == nil || self.state.channels.isEmpty ? [] : due.map { .incident($0) }
    }

    private var certificateChanges: [NodeIncident] {
        let open = self.state.incidents.filter {
            $0.kind == .certificateExpiring && $0.node == self.node
        }
        let news = self.certificates.filter { new in
            !open.contains {
                ($0.key, $0.cause, $0.expiresAt) == (new.key, new.cause, new.expiresAt)
                    && !new.outlasts(drillOf: $0)
            }
        }
        return news + open.resolved(unlessIn: self.certificates)
    }

    /// A broken link is the problem of the end with the higher id, unless it cuts a node off from the leader.
    private func problem(of member: NodeStatus) -> NodeIncident? {
        var incident = self.incident(.nodeUnhealthy, of: member.id)
        let links = self.brokenLinks.lazy.map { link in
            link.second == self.leader ? (link.first, link.second) : (link.second, link.first)
        }
        if member.condition == .diskFull, member.health != .unreachable {
            incident.cause = "disk_full"
        } else if let (_, peer) = links.first(where: { $0.0 == member.id }) {
            incident.cause = NodeIncident.brokenLink
            incident.peer = peer
        } else if member.health == .healthy {
            return nil
        } else {
            incident.cause = member.health == .lagging ? "lagging" : "unreachable"
        }
        return incident
    }

    private func memberChanges(_ health: inout IncidentDebounce) -> [NotificationChange] {
        let ids = Set(self.members.map(\.id))
        var incidents = health.changes(
            observed: self.members.compactMap(self.problem(of:)),
            open: self.state.incidents.filter {
                $0.kind == .nodeUnhealthy && ids.contains($0.node)
            },
            delay: self.settings.healthDelayMilliseconds,
            now: self.now
        )
        incidents += self.state.incidents.filter { !ids.contains($0.node) }.resolved(
            cause: NodeIncident.removed
        )
        let removed = self.state.senders.map(\.node).filter { !ids.contains($0) }
        return incidents.map { .incident($0) }
            + removed.map { .sender(NotificationSender(node: $0)) }
    }
}
