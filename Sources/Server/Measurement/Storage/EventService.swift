package import BanderaClientProtocol
package import BanderaWire
internal import Events
internal import FlagStore
internal import Flags
package import PeerProtocol
package import Service
internal import Synchronization

/// Stores and queries raw events on its own threads; no flag, push or guardrail waits for them.
package final class EventService: Sendable {
    /// Sends a request to another node, and returns the response with the ID of the node that answered, or 0.
    package typealias PeerCall =
        @Sendable (ClientMethod, [UInt8], Member) async -> (end: End, node: UInt64)

    package let keeper: EventKeeper
    /// Read the file, and compute answers.
    let readers: any ThreadPool
    /// Wait for the engine: one delivers, one deletes, and the others query.
    let delivery: any ThreadPool
    let deletion: any ThreadPool
    let queries: any ThreadPool
    /// The breakdowns that are running.
    let breakdowns = Atomic(0)
    let tallies = OpenTallies()
    let askPeer: PeerCall
    let results = EngineResults()
    private let calls = ConcurrencyLimit(refusal: .tooManyEventQueries)
    private let peerCalls = ConcurrencyLimit(
        perOrganization: ServiceLimits.waitingCallsMax,
        refusal: .tooManyEventQueries
    )

    package init(keeper: EventKeeper, on runtime: any Runtime, askPeer: @escaping PeerCall) {
        let hasEngine = keeper.settings.engine != nil
        self.keeper = keeper
        self.askPeer = askPeer
        self.readers = runtime.makePool(threads: 2)
        self.delivery = hasEngine ? runtime.makePool(threads: 1) : self.readers
        self.deletion = hasEngine ? runtime.makePool(threads: 1) : self.readers
        self.queries = hasEngine ? runtime.makePool(threads: 4) : self.readers
    }

    var storage: SQLDialect { self.keeper.settings.storage }

    /// Finishes the writes, and waits for no query and no engine.
    package func stop() async {
        for pool in [self.readers, self.delivery, self.deletion, self.queries] { pool.stop {} }
        await self.keeper.stop()
    }

    /// Runs `find` on an organization's events, which are on all nodes or in an engine.
    func search<Found: Sendable>(
        of organization: String,
        in context: ServiceContext,
        _ find: @escaping @Sendable (EventSource) async throws(Status) -> Found
    ) async throws(Status) -> Found {
        try await context.call.extendDeadline(by: .seconds(EventLimits.statementSeconds))
        let members = try await context.host.nodes().nodes
        let source = EventSource(
            events: self,
            host: context.host,
            store: context.store,
            members: members
        )
        let permit = try context.enter(self.calls, for: organization)
        context.encodeAnswer(on: self.readers)
        return try await context.host.runtime.inBackground {
            defer { extendLifetime(permit) }
            return try await find(source)
        }
    }

    /// Answers another node from this node's file.
    func answer(
        _ request: LocalEventsRequest,
        in context: ServiceContext
    ) async throws(Status) -> LocalEventsResponse {
        try context.enter(self.peerCalls, for: "")
        context.encodeAnswer(on: self.readers)
        return try await self.read(request, following: context.store, on: context.host)
    }

    /// The latest delivered rows that the engine no longer has.
    func lostRows(
        following store: FlagStore,
        now: Timestamp,
        on pool: any ThreadPool
    ) async throws(EventError) -> [DeliveredRow] {
        guard let engine = self.keeper.settings.engine else { return [] }
        let rows = try await self.keeper.withFile(following: store) {
            try $0.witnesses($1, now: now)
        }
        guard let rows, !rows.isEmpty else {
            // A node without witnesses must notice a missing table too.
            try await pool.attempt { try engine.checkTable() }
            return []
        }
        return try await pool.attempt { try engine.lacking(rows, key: \.key) }
    }

    /// Reads this node's file, with all earlier writes, and without the users that `store` erases.
    func read(
        _ request: LocalEventsRequest,
        following store: FlagStore,
        on host: any FeatureHost
    ) async throws(Status) -> LocalEventsResponse {
        do throws(EventError) {
            let file = try await self.keeper.withFile(following: store) { file, policies in
                try file.erase(in: request.selection.stream, policies)
                return (origin: file.origin, heir: try file.heir)
            }
            if request.auditsEngine {
                // Tenants read the cause, and the engine's own words name addresses.
                let lost = try? await self.lostRows(
                    following: store,
                    now: host.now,
                    on: self.queries
                )
                guard lost?.isEmpty == true else { throw ReadObstacle.unconfirmed.error }
            }
            // A repair records its incident first, so a state from after the audit has it.
            let custody = EventCustody(in: (try? await host.state()) ?? store)
            var page = LocalEventsResponse()
            if let file {
                let holding = EventCustody.Holding(
                    origin: file.origin,
                    storage: self.storage.rawValue
                )
                guard custody.losses(shownBy: holding, of: host.node.id).isEmpty else {
                    throw ReadObstacle.lostFile.error
                }
                guard file.heir == nil, self.storage != .sqlite || !self.keeper.isLeaving else {
                    throw ReadObstacle.handover.error
                }
                page = try await self.readers.attempt {
                    try EventReader.read(request, in: self.keeper.folder, tallies: self.tallies)
                }
            }
            page.incidents = custody.incidents(since: Timestamp(milliseconds: 0))
            page.storage = self.keeper.settings.storage.rawValue
            return page
        } catch {
            guard !Task.isCancelled else { throw Status(code: .cancelled) }
            guard error == .damaged else {
                throw Status(code: .unavailable, message: error.message)
            }
            // A reader can find the damage before the writer does.
            _ = try? await self.keeper.withFile(following: store) { _, _ in
                throw EventError.damaged
            }
            throw .damagedEvents
        }
    }
}

/// The reasons why a working node returns no events; they name no address, so other nodes pass them on to tenants.
enum ReadObstacle: String {
    case unconfirmed = "it cannot confirm that the engine still has them"
    case lostFile = "it has lost events"
    case handover = "it is handing them over to another node"

    fileprivate var error: EventError { EventError(self.rawValue) }
}

extension ThreadPool {
    /// Runs blocking work on raw events.
    func attempt<Found: Sendable>(
        _ work: @escaping @Sendable () throws -> Found
    ) async throws(EventError) -> Found {
        let result = try? await self.run {
            Result(catching: work).mapError(EventError.init(wrapping:))
        }
        return try (result ?? .failure(EventError("the node stops"))).get()
    }
}

extension Status {
    static let damagedEvents = Status(
        code: .unavailable,
        message: "its file of events is damaged, and an operator must replace it",
        detail: ErrorDetail(reason: .unspecified, metadata: [RefusalCause.damagedEvents.field])
    )
    static let tooManyEventQueries = Status.busy(.tooManyEventQueries, retryAfter: 1_000)
}
