internal import BanderaClientProtocol
package import BanderaWire
internal import Events
internal import FlagStore
package import Flags
internal import PeerProtocol
internal import Raft
internal import Replica
package import Service
internal import Synchronization

/// The calls by which a node gives up its events before it is removed.
extension EventService {
    private static let pollInterval = Duration.milliseconds(200)

    /// Returns once a node can be removed without losing events that could be saved.
    ///
    /// - Returns: a warning if its events stay behind.
    /// - Throws: if that takes longer than `limit`; the node goes on for a while, so repeat the call.
    package func release(
        _ node: UInt64,
        for successor: UInt64?,
        on host: any FeatureHost,
        within limit: Duration
    ) async throws(Status) -> Phrase? {
        let deadline = host.runtime.uptime + limit
        while true {
            let store = try await host.state()
            let report = try await host.nodes()
            if store.losesEvents(without: node, of: report) { return .eventsLeftBehind(node) }
            // Without such a node, the leader refuses the change.
            let others = report.nodes.filter(\.isReachable).map(\.member.id.rawValue).filter {
                $0 != node
            }
            guard store.hasEventCustody, store.keepsEvents,
                successor.map(others.contains) ?? !others.isEmpty,
                let view = report.nodes.first(where: { $0.member.id.rawValue == node }),
                view.isReachable
            else { return nil }
            let response =
                node == host.node.id
                ? await self.leave(node, store)
                : try? await host.runtime.within(limit / 2) {
                    try await self.ask(HandoverRequest(), of: view.member)
                }
            if response?.isDone == true { return nil }
            guard host.runtime.uptime < deadline else {
                throw Status(
                    code: .failedPrecondition,
                    message: .handsOverEvents(node),
                    detail: ErrorDetail(reason: .nodeBehind)
                )
            }
            try? await host.runtime.sleep(for: Self.pollInterval)
        }
    }

    func answer(
        _ request: HandoverRequest,
        in context: ServiceContext
    ) async throws(Status) -> HandoverResponse {
        guard let parcel = request.parcel else {
            return await self.leave(context.node.id, context.store)
        }
        guard !self.keeper.isLeaving, self.keeper.hasSpace else {
            throw Status(code: .unavailable, message: "this node cannot take events now")
        }
        let now = context.now
        do throws(EventError) {
            try await self.keeper.withFile(following: context.store) {
                try $0.adopt(parcel, $1, now: now)
            }
        } catch { throw Status(code: .unavailable, message: error.message) }
        return HandoverResponse(heldBytes: self.keeper.metrics.withLock { $0.bytes })
    }

    private func leave(_ node: UInt64, _ store: FlagStore) async -> HandoverResponse {
        self.keeper.leave()
        // A node that has not caught up since it was added has never had a file.
        let isUnused = await self.keeper.isUnused()
        return HandoverResponse(
            isDone: isUnused
                || self.keeper.hasSettledForLeaving
                    && EventCustody(in: store).holdings[node]?.isHandedOver == true
        )
    }

    func ask(_ request: HandoverRequest, of member: Member) async throws -> HandoverResponse {
        let (end, answering) = await self.askPeer(.handOverEvents, request.encode(), member)
        guard answering == member.id.rawValue, end.status.code == .ok else {
            throw Status(code: .unavailable)
        }
        return try HandoverResponse.decode(end.body)
    }
}

extension FlagStore {
    fileprivate var keepsEvents: Bool {
        !self.organizations(withResources: EventKind.settings).isEmpty
    }

    /// Whether a member may have raw events that it cannot hand over; a new file is not in the custody's list yet.
    func losesEvents(without node: UInt64, of report: NodesReport) -> Bool {
        self.keepsEvents
            && report.nodes.contains { $0.member.id.rawValue == node && !$0.isReachable }
            && EventCustody(in: self).holdings[node]?.isHandedOver != true
    }
}
