internal import BanderaClientProtocol
internal import BanderaWire
internal import Events
internal import FlagStore
internal import Flags
internal import Logging
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

/// The raw events of all nodes, for one call.
struct EventSource: Sendable {
    let events: EventService
    let host: any FeatureHost
    let store: FlagStore
    let members: [NodeView]

    /// The IDs of all nodes.
    var nodes: [UInt64] { self.members.map(\.member.id.rawValue) }
    /// Where this node stores events.
    var storage: SQLDialect { self.events.storage }

    /// The list of event files, with the losses that the leader has yet to record.
    var custody: EventCustody {
        var custody = EventCustody(in: self.store)
        custody.keep(self.nodes, now: self.host.now)
        return custody
    }

    /// Reads from a node's disk.
    func read(
        _ request: LocalEventsRequest,
        at id: UInt64
    ) async throws(Status) -> LocalEventsResponse {
        guard !Task.isCancelled else { throw Status(code: .cancelled) }
        guard id != self.host.node.id else {
            return try await self.events.read(request, following: self.store, on: self.host)
        }
        let silence = Status(code: .unavailable, message: "it cannot be reached")
        guard let view = self.members.first(where: { $0.member.id.rawValue == id }),
            view.isReachable
        else { throw silence }
        let (end, answering) = await self.events.askPeer(
            .localEvents,
            request.encode(),
            view.member
        )
        // Behind a load balancer, another node could answer, and its events would count twice.
        if end.status.code == .ok, answering == id,
            let page = try? LocalEventsResponse.decode(end.body)
        {
            return page
        }
        if end.status.cause == .damagedEvents { throw .damagedEvents }
        if answering == id, let obstacle = ReadObstacle(rawValue: end.status.message) {
            throw Status(code: .unavailable, message: obstacle.rawValue)
        }
        // Tenants read the cause, so it names no address.
        self.host.node.logger.warning(
            "cannot read the raw events of a node",
            metadata: [
                "node": "\(id)", "answered_by": "\(answering)", "error": "\(end.status.message)",
            ]
        )
        throw answering == 0
            ? silence : Status(code: .unavailable, message: "it cannot read its events now")
    }

    /// Asks the engine, given the erasures of a stream that it may not have finished.
    func ask<Found: Sendable>(
        about stream: UInt64,
        _ query: @escaping @Sendable (any EventEngine, ErasedEvents) throws(EventError) -> Found
    ) async throws(Status) -> Found {
        let keeper = self.events.keeper
        guard let engine = keeper.settings.engine, !Task.isCancelled else {
            throw Status(code: .cancelled)
        }
        do throws(EventError) {
            // Without its file, the node does not know which erasures are done.
            let known = try? await keeper.withFile(following: self.store) {
                $0.hidden(in: stream, $1)
            }
            return try await self.events.queries.attempt {
                try query(
                    engine,
                    try known?.get() ?? EventPolicies(self.store).hidden(in: stream, after: 0)
                )
            }
        } catch {
            guard !Task.isCancelled else { throw Status(code: .cancelled) }
            self.host.node.logger.warning(
                "cannot query the event engine",
                metadata: ["error": "\(error.message)"]
            )
            let id = self.host.node.id
            let isBroken = keeper.metrics.withLock { $0.engineProblem != nil }
            throw Status(
                code: .failedPrecondition,
                message: isBroken ? .engineUnusable(id) : .engineFailed(id),
                detail: ErrorDetail(reason: .engineFailed)
            )
        }
    }

    /// Computes on a thread that no other work of the node needs.
    func compute<Found: Sendable>(
        _ work: @escaping @Sendable () -> Found
    ) async throws(Status) -> Found {
        try await self.events.readers.run { work() }
    }

    /// Runs work that takes much memory; throws if too much of it is running.
    func reserving<Found>(_ work: () async throws(Status) -> Found) async throws(Status) -> Found {
        let running = self.events.breakdowns.add(1, ordering: .relaxed).newValue
        defer { self.events.breakdowns.subtract(1, ordering: .relaxed) }
        guard running <= MeasurementLimits.breakdownsMax else { throw .tooManyEventQueries }
        return try await work()
    }
}
