package import BanderaClientProtocol
package import Flags
internal import Synchronization

/// The subscribers of this node or relay, and the last rosters of other servers; all its loops share it.
///
/// Rosters travel from relays to their node and between nodes, so a server's subscribers are known after it has failed.
package final class SubscriberDirectory: Sendable {
    private struct Own {
        var connected: [ObjectIdentifier: Subscription] = [:]
        /// Oldest first.
        var departed: [(status: SubscriberStatus, at: Timestamp)] = []
        var membership: UInt64 = 0
        var sharedAt = Timestamp(milliseconds: 0)
        /// One row for the departed that had no room.
        var forgotten: (status: SubscriberStatus, at: Timestamp)?

        mutating func forgetOldest() {
            var (row, time) = self.departed.removeFirst()
            guard row.state != .stopped else { return }
            row.state = .disconnected
            row.joinOthers()
            self.forgotten = (row.joined(to: self.forgotten?.status), time)
        }
    }

    private struct Kept {
        var roster: SubscriberRoster
        var sharedAt: Timestamp
    }

    private struct State {
        var sequence: UInt64 = 0
        var own: [EnvironmentID: Own] = [:]
        var kept: [EnvironmentID: [String: Kept]] = [:]
        /// The IDs of the rosters that are to be passed on.
        var unshared: [EnvironmentID: Set<String>] = [:]
        /// The nodes that were unreachable when rosters were last sent.
        var absent: Set<UInt64> = []
        var departedRows = RowBudget(
            perOrganization: 10 * SubscriberLimits.departedMax,
            total: SubscriberLimits.departedTotalMax
        )
        var keptRows = RowBudget(
            perOrganization: SubscriberLimits.keptRowsMax,
            total: SubscriberLimits.keptRowsTotalMax
        )
    }

    /// Identifies this process.
    package let id = SubscriberIdentity.id(.random(in: 0 ... .max))
    private let node: UInt64
    private let server: String
    private let region: String
    private let state = Mutex(State())

    package init(node: UInt64, region: String) {
        (self.node, self.server, self.region) = (node, "node \(node)", region)
    }

    package init(relay: String, region: String) {
        (self.node, self.server, self.region) = (0, "relay \(relay)", region)
    }

    // MARK: This server

    package func add(_ subscription: Subscription) {
        self.changeMembers(of: subscription.environment) { own, _ in
            own.connected[ObjectIdentifier(subscription)] = subscription
        }
    }

    /// Ends a subscription, and remembers a relay, or a client that can be recognized elsewhere.
    package func remove(_ subscription: Subscription, as end: SubscriberState, now: Timestamp) {
        var status = subscription.status(applied: .zero, now: now)
        if status.state != .stopped { status.state = status.state == .silent ? .disconnected : end }
        self.changeMembers(of: subscription.environment) { own, budget in
            own.connected[ObjectIdentifier(subscription)] = nil
            guard !status.id.isEmpty || status.isRelay else { return }
            own.departed.append((status, now))
            if own.departed.count > SubscriberLimits.departedMax
                || !budget.add(1, for: subscription.environment)
            {
                own.forgetOldest()
            }
        }
    }

    /// Notes that the cluster was restored, so that the revisions of the departed are of another history.
    package func forgetRevisions(of environment: EnvironmentID) {
        self.changeMembers(of: environment) { own, _ in
            for index in own.departed.indices { own.departed[index].status.revision = .zero }
            own.forgotten?.status.revision = .zero
        }
    }

    private func changeMembers(
        of environment: EnvironmentID,
        _ change: (inout Own, inout RowBudget) -> Void
    ) {
        self.state.withLock { state in
            change(&state.own[environment, default: Own()], &state.departedRows)
            state.sequence += 1
            state.own[environment]?.membership = state.sequence
            state.unshared[environment, default: []].insert(self.id)
        }
    }

    /// This server's roster; it takes time in proportion to the subscribers, so keep it off the event loops.
    package func roster(
        of environment: EnvironmentID,
        applied: Revision,
        now: Timestamp
    ) -> SubscriberRoster {
        let (own, sequence) = self.state.withLock { state in
            state.sequence += 1
            return (state.own[environment] ?? Own(), state.sequence)
        }
        var roster = SubscriberRoster(
            environment: environment,
            id: self.id,
            sequence: sequence,
            membership: own.membership,
            node: self.node,
            server: self.server,
            revision: applied,
            madeAt: now
        )
        roster.fill(
            connected: own.connected.values.map { $0.status(applied: applied, now: now) },
            departed: own.departed.map(\.status) + [own.forgotten?.status].compactMap(\.self)
        )
        for index in roster.subscribers.indices where roster.subscribers[index].region.isEmpty {
            roster.subscribers[index].region = self.region
        }
        return roster
    }

    // MARK: Other servers

    /// Keeps a roster unless a later one is known.
    ///
    /// - Parameter isFed: whether a relay has sent it, so that this server must pass it on.
    package func keep(_ roster: SubscriberRoster, isFed: Bool) {
        let environment = roster.environment
        guard roster.id != self.id, !roster.id.isEmpty else { return }
        self.state.withLock { state in
            let old = state.kept[environment]?[roster.id]
            guard roster.sequence > old?.roster.sequence ?? 0 else { return }
            guard state.keptRows.add(roster.weight - (old?.roster.weight ?? 0), for: environment)
            else {
                // The old one would pass for current.
                state.keptRows.add(-(old?.roster.weight ?? 0), for: environment)
                state.kept[environment]?[roster.id] = nil
                return
            }
            var kept = Kept(roster: roster, sharedAt: old?.sharedAt ?? roster.madeAt)
            // Nodes ask each other for the revisions when they need them, but nobody can call a relay.
            let isNews =
                self.node == 0 || roster.membership != old?.roster.membership
                || roster.madeAt.milliseconds(since: kept.sharedAt)
                    >= SubscriberLimits.refreshMilliseconds
            if isFed, isNews {
                kept.sharedAt = roster.madeAt
                state.unshared[environment, default: []].insert(roster.id)
            }
            state.kept[environment, default: [:]][roster.id] = kept
        }
    }

    /// The last rosters of other servers.
    func kept(of environment: EnvironmentID) -> [SubscriberRoster] {
        self.state.withLock { $0.kept[environment] ?? [:] }.values.map(\.roster)
    }

    /// The connected subscribers with a token, and those of relays with it, as far as other servers have reported them.
    func users(
        of token: String,
        in environment: EnvironmentID,
        now: Timestamp
    ) -> [SubscriberStatus] {
        let rosters =
            self.kept(of: environment) + [self.roster(of: environment, applied: .zero, now: now)]
        let current = rosters.latestOfNodes.values.filter {
            now.milliseconds(since: $0.madeAt) < SubscriberLimits.silenceMilliseconds
        }
        let census = Census(
            rosters,
            running: current.reduce(into: [:]) { $0[$1.id] = .zero }
        )
        let open = census.subscribers.filter(\.state.isOpen)
        let relays = Set(open.filter { $0.isRelay && $0.token == token }.map(\.application))
        return open.filter { $0.token == token || relays.contains($0.server) }
    }

    // MARK: Sharing

    /// The environments with rosters to pass on.
    package var unshared: [EnvironmentID] { self.state.withLock { Array($0.unshared.keys) } }

    /// Has this server's roster passed on again; with `includingKept`, also those of others.
    package func reshare(_ environment: EnvironmentID, includingKept: Bool = false) {
        let ids = [self.id] + (includingKept ? self.kept(of: environment).map(\.id) : [])
        self.state.withLock { $0.unshared[environment, default: []].formUnion(ids) }
    }

    /// Has every roster passed on again, for a node that has lost its memory.
    func reshareAll() {
        for environment in self.state.withLock({ Set($0.own.keys).union($0.kept.keys) }) {
            self.reshare(environment, includingKept: true)
        }
    }

    /// Whether rosters are to be passed on, now or when a node returns.
    var owesRosters: Bool { self.state.withLock { !$0.unshared.isEmpty || !$0.absent.isEmpty } }

    /// Notes the nodes that are unreachable now; one that has returned gets every roster again.
    func note(absent: Set<UInt64>) {
        let before = self.state.withLock { exchange(&$0.absent, with: absent) }
        if !before.isSubset(of: absent) { self.reshareAll() }
    }

    /// The rosters of an environment that are to be passed on now.
    package func takeUnshared(
        of environment: EnvironmentID,
        applied: Revision,
        now: Timestamp
    ) -> [SubscriberRoster] {
        let (kept, hasOwn) = self.state.withLock { state in
            let ids = state.unshared.removeValue(forKey: environment) ?? []
            // A relay without subscribers must go on saying so.
            if ids.contains(self.id) { state.own[environment, default: Own()].sharedAt = now }
            return (ids.compactMap { state.kept[environment]?[$0]?.roster }, ids.contains(self.id))
        }
        return kept + (hasOwn ? [self.roster(of: environment, applied: applied, now: now)] : [])
    }

    /// Forgets what is too old, and has the rosters passed on that others would soon forget.
    package func expire(now: Timestamp) {
        func isOld(_ time: Timestamp) -> Bool {
            now.milliseconds(since: time) > SubscriberLimits.memoryMilliseconds
        }
        self.state.withLock { state in
            for (environment, own) in state.own {
                let count = own.departed.prefix { isOld($0.at) }.count
                state.own[environment]?.departed.removeFirst(count)
                state.departedRows.add(-count, for: environment)
                if let time = own.forgotten?.at, isOld(time) {
                    state.own[environment]?.forgotten = nil
                }
                if self.node != 0, own.connected.isEmpty, own.departed.isEmpty {
                    state.own[environment] = nil
                } else if count > 0
                    || now.milliseconds(since: own.sharedAt).magnitude
                        >= SubscriberLimits.refreshMilliseconds
                {
                    state.unshared[environment, default: []].insert(self.id)
                }
            }
            for (environment, rosters) in state.kept {
                for (id, kept) in rosters where isOld(kept.roster.madeAt) {
                    state.keptRows.add(-kept.roster.weight, for: environment)
                    state.kept[environment]?[id] = nil
                }
                if state.kept[environment]?.isEmpty == true { state.kept[environment] = nil }
            }
        }
    }
}
