internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Service

/// A node, as the one that lists subscribers has found it.
struct PolledNode: Sendable {
    let id: UInt64
    let region: String
    /// `nil` if it has not answered: it is down, out of reach, or of an earlier release.
    let roster: SubscriberRoster?
    /// Whether it is of a release without rosters.
    let isOlder: Bool
    /// The time since consensus last heard from it; `nil` if it is reachable.
    let silentMilliseconds: UInt64?
}

extension SubscribersRequest {
    /// Lists the subscribers, and decides whether a revision has reached them.
    func answer(
        from nodes: [PolledNode],
        kept: [SubscriberRoster],
        in store: FlagStore
    ) throws(Status) -> SubscribersResponse {
        let changed = store.lastChange(in: self.environment)
        let revision = self.lacking == .zero ? changed : min(self.lacking, changed)
        let alert = store.alert(revision).flatMap { $0.environment == self.environment ? $0 : nil }
        // Every node also counts the acknowledgements of a rollback, without names, and writes that to the log.
        let deliveries = Dictionary((alert?.deliveries ?? []).map { ($0.node, $0) }) { $1 }
        let fresh = nodes.compactMap(\.roster)
        var running = fresh.reduce(into: [String: Revision]()) { $0[$1.id] = .zero }
        let rosters = fresh + kept.filter { running[$0.id] == nil }
        let latest = rosters.latestOfNodes
        for node in nodes where node.roster == nil && node.silentMilliseconds == nil {
            guard let roster = latest[node.id] else { continue }
            let isConfirmed = deliveries[node.id].map { $0.acknowledged >= $0.watchers } ?? false
            running[roster.id] = isConfirmed ? revision : .zero
        }
        let census = Census(
            rosters,
            running: running,
            hasOlderNodes: nodes.contains(where: \.isOlder)
        )
        // A misspelled name must not pass for an application that lacks nothing.
        if self.lacking != .zero, !self.application.isEmpty,
            !census.subscribers.contains(where: { $0.application == self.application })
        {
            throw Status(
                code: .notFound,
                message: .noSuchApplication(self.application.bounded, self.environment)
            )
        }
        let unconfirmed = nodes.filter { node in
            if let roster = node.roster, !census.incomplete.contains(node.id) {
                return roster.revision < revision
            }
            return self.lacking == .zero || deliveries[node.id]?.isTimedOut ?? true
        }.map { node in
            UnconfirmedNode(
                node: node.id,
                region: node.region,
                isDown: node.silentMilliseconds ?? 0 > SubscriberLimits.leaseMilliseconds
                    && deliveries[node.id] == nil
            )
        }
        let rows = census.subscribers.filter {
            (self.lacking == .zero || $0.revision < revision)
                && ["", $0.application].contains(self.application)
        }.sorted { $0.urgency(for: revision) < $1.urgency(for: revision) }
        return SubscribersResponse(
            revision: revision,
            isComplete: unconfirmed.allSatisfy(\.isDown)
                && !rows.contains { $0.state.isAwaited && $0.revision < revision },
            subscribers: rows.prefix(SubscriberLimits.listedMax).sorted {
                ($0.application, $0.host, $0.server, $0.id) < (
                    $1.application, $1.host, $1.server, $1.id
                )
            },
            omitted: UInt32(clamping: Array(rows.dropFirst(SubscriberLimits.listedMax)).total),
            unconfirmed: unconfirmed
        )
    }
}

extension SubscriberStatus {
    /// The order in which rows get a place in a list.
    fileprivate func urgency(for revision: Revision) -> (Int, Int, String) {
        (self.revision < revision ? 0 : 1, self.state.isAwaited ? 0 : 1, self.id)
    }
}

extension FlagStore {
    /// The revision of the flag or segment that has changed last.
    fileprivate func lastChange(in environment: EnvironmentID) -> Revision {
        guard let view = self.view(of: environment) else { return .zero }
        let flags = view.unsortedFlags.reduce(Revision.zero) { max($0, $1.flag.revision) }
        return view.unsortedSegments.reduce(flags) { max($0, $1.revision) }
    }
}
