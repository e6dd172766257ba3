package import BanderaClientProtocol
package import Flags

/// The subscribers of an environment, from the rosters of all servers: one row for each, wherever it has been.
package struct Census {
    /// In no order, and without those that have stopped.
    package private(set) var subscribers: [SubscriberStatus] = []
    /// The nodes that feed a relay whose subscribers are unknown.
    package private(set) var incomplete: Set<UInt64> = []

    /// - Parameters:
    ///   - hasOlderNodes: whether a running node is of a release without rosters.
    ///   - running: the rosters of the running nodes, each with a revision that all its subscribers have.
    package init(
        _ rosters: [SubscriberRoster],
        running: [String: Revision],
        hasOlderNodes: Bool = false
    ) {
        let relays = Dictionary(rosters.filter { $0.node == 0 }.map { ($0.id, $0) }) { $1 }
        var running = running
        // Whether a running server only counts subscribers: it has too many, or is of an earlier release.
        var hasUnnamed = hasOlderNodes
        // A relay runs if it is connected to a server that does.
        var open = rosters.filter { running[$0.id] != nil }.map { (roster: $0, node: $0.node) }
        while let (roster, node) = open.popLast() {
            hasUnnamed = hasUnnamed || roster.isGrouped
            for row in roster.subscribers where row.state == .connected && running[row.id] == nil {
                if let relay = relays[row.id] {
                    running[row.id] = running[roster.id]
                    open.append((relay, node))
                } else if row.isRelay {
                    self.incomplete.insert(node)
                }
            }
        }
        let goodbyes = rosters.flatMap { $0.subscribers.filter { $0.state == .stopped } }
        let stopped = Dictionary(goodbyes.map { ($0.id, $0.host) }) { $1 }
        var named: [String: SubscriberStatus] = [:]
        for roster in rosters {
            for var row in roster.subscribers where row.state != .stopped {
                row.server = roster.server
                // The roster says which of a relay's subscribers have a change, so it must be as new.
                if let relay = relays[row.id] {
                    (row.isRelay, row.revision) = (true, relay.revision)
                }
                if let confirmed = running[roster.id] {
                    if row.state == .connected { row.revision = max(row.revision, confirmed) }
                } else {
                    // A sidecar that shuts down leaves its application no way to say that it does too.
                    let isOrphan = row.state.isAwaited && stopped[roster.id] != row.host
                    row.state = isOrphan ? .lost : .disconnected
                }
                // Only a subscriber that would be recognized at another server can be missed.
                let isTraceable = !row.id.isEmpty && !row.isRelay && !hasUnnamed
                if row.state == .lost, !isTraceable { row.state = .disconnected }
                if row.id.isEmpty {
                    // Web pages come and go, and nobody could look for one.
                    if running[roster.id] != nil || !row.host.isEmpty || roster.isGrouped {
                        self.subscribers.append(row)
                    }
                } else if stopped[row.id] == nil {
                    named[row.id] = named[row.id]?.merged(with: row) ?? row
                }
            }
        }
        self.subscribers += named.values
        // Names of relays are unique, so only the last process of each can run.
        let name = { (relay: SubscriberStatus) in
            [relay.application, relay.id.isEmpty ? relay.host : ""]
        }
        let latest = Dictionary(self.subscribers.filter(\.isRelay).map { (name($0), $0) }) {
            $0.merged(with: $1)
        }
        self.subscribers.removeAll {
            $0.isRelay && $0.state != .connected && latest[name($0)]?.heardAt != $0.heardAt
        }
    }
}

extension SubscriberStatus {
    /// Joins two rows of one subscriber: an open connection counts before a closed one, and then the later.
    fileprivate func merged(with other: SubscriberStatus) -> SubscriberStatus {
        func rank(_ row: SubscriberStatus) -> (Int, Timestamp, String) {
            (row.state == .connected ? 1 : 0, row.heardAt, row.state.rawValue)
        }
        var row = rank(self) < rank(other) ? other : self
        row.revision = max(self.revision, other.revision)
        return row
    }
}

extension [SubscriberRoster] {
    /// The roster of the last process of each node.
    var latestOfNodes: [UInt64: SubscriberRoster] {
        Dictionary(self.filter { $0.node != 0 }.map { ($0.node, $0) }) {
            $0.madeAt > $1.madeAt ? $0 : $1
        }
    }
}
