internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import Events
internal import FlagStore
internal import Flags
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

/// Calls that read raw events.
extension ClientLoop {
    /// Hands `proceed` the work that `find` prepares with the events of all nodes; sends an answer itself.
    func search(
        _ call: any ServiceCall,
        of organization: String,
        _ find: @escaping @Sendable (any EventSource) async throws(Status) -> NodeWork,
        then proceed: @escaping (NodeWork) -> Void
    ) {
        (call as? any HoldableCall)?.hold(for: .seconds(Int64(EventLimits.statementSeconds)))
        let (node, store) = (self.surroundings, self.store)
        let pending = PendingCall.nodes(call) { report in
            self.run(call, about: organization, among: node.events.calls, then: proceed) {
                ticket throws(Status) in
                try await find(
                    ClusterEvents(node: node, store: store, members: report.nodes, ticket: ticket)
                )
            }
        }
        self.ask(pending) { .nodes($0) }
    }

    /// Answers another node from this node's file.
    func read(_ request: LocalEventsRequest, for call: any ServiceCall) {
        let (events, store) = (self.surroundings.events, self.store)
        self.run(call, about: "", among: events.localCalls, then: nil) { _ throws(Status) in
            let page = try await events.read(request, following: store)
            return .reply(page)
        }
    }

    /// Packs answers on the threads of events, so that a large one delays no other.
    private func run(
        _ call: any ServiceCall,
        about organization: String,
        among calls: WaitingCalls,
        then proceed: ((NodeWork) -> Void)?,
        _ find: @escaping @Sendable (WaitingTicket) async throws(Status) -> NodeWork
    ) {
        let answer: AwaitedAnswer<Finding>? = self.awaitAnswer(
            to: call,
            about: organization,
            among: calls,
            otherwise: .tooManyEventQueries
        ) {
            switch $0 {
            case .answer(let packed): call.answer(packed)
            case .work(let work): proceed?(work)
            }
        }
        guard let answer else { return }
        let (packer, readers) = (call.packer, self.surroundings.events.readers)
        Task {
            do throws(Status) {
                let work = try await find(answer.ticket)
                guard case .reply(let found) = work else { return answer.fulfil { .work(work) } }
                let packed = try await readers.compute { packer.pack(found) }
                answer.fulfil { .answer(packed) }
            } catch {
                answer.fulfil { () throws(Status) in throw error }
            }
        }
    }

    private enum Finding {
        case answer(PackedAnswer)
        case work(NodeWork)
    }
}

/// The raw events of all nodes, for one call.
private struct ClusterEvents: EventSource {
    let node: ClientLoop.Surroundings
    let store: FlagStore
    let members: [NodeView]
    let ticket: WaitingTicket

    var nodes: [UInt64] { self.members.map(\.member.id.rawValue) }
    var storage: SQLDialect { self.node.events.keeper.settings.storage }
    var results: EngineResults { self.node.events.results }
    var detached: Self {
        Self(node: self.node, store: self.store, members: self.members, ticket: WaitingTicket())
    }

    func read(
        _ request: LocalEventsRequest,
        at id: UInt64
    ) async throws(Status) -> LocalEventsResponse {
        guard self.ticket.isWaitedFor else { throw Status(code: .cancelled) }
        guard id != self.node.local.id.rawValue else {
            return try await self.node.events.read(request, following: self.store)
        }
        let silence = Status(code: .unavailable, message: "it cannot be reached")
        guard let view = self.members.first(where: { $0.member.id.rawValue == id }),
            view.isReachable
        else { throw silence }
        let (end, answering) = await self.node.events.caller.call(
            ClientMethod.localEvents.rawValue,
            request.encode(),
            at: view.member.clientAddress,
            timeout: NodeLimits.eventReadTimeout
        )
        // Behind a load balancer, another node could answer, and its events would count twice.
        if end.status.code == .ok, answering == id,
            let page = try? LocalEventsResponse.decode(end.body)
        {
            return page
        }
        if end.status.message == Status.damagedEvents.message { throw .damagedEvents }
        // Tenants read the cause, so it names no address.
        self.node.logger.warning(
            "cannot read the raw events of a node",
            metadata: [
                "node": "\(id)", "answered_by": "\(answering)", "error": "\(end.status.message)",
            ]
        )
        throw answering == 0
            ? silence : Status(code: .unavailable, message: "it cannot read its events now")
    }

    func ask<Found: Sendable>(
        about stream: UInt64,
        _ query: @escaping @Sendable (any EventEngine, [Erasure]) throws(EventError) -> Found
    ) async throws(Status) -> Found {
        let (keeper, now) = (self.node.events.keeper, self.node.time.now)
        guard let engine = keeper.settings.engine, self.ticket.isWaitedFor else {
            throw Status(code: .cancelled)
        }
        do throws(EventError) {
            let erasures = try await keeper.withFile(following: self.store) { _, policies in
                policies.recentErasures(of: stream, now: now)
            }
            return try await self.node.events.queries.attempt { [ticket] in
                guard ticket.isWaitedFor else { throw EventError("the caller stopped waiting") }
                return try query(engine, erasures ?? [])
            }
        } catch {
            self.node.logger.warning(
                "cannot query the event engine",
                metadata: ["error": "\(error.message)"]
            )
            let (id, isBroken) = (
                self.node.local.id.rawValue, keeper.metrics.withLock { $0.engineProblem != nil }
            )
            throw Status(
                code: .failedPrecondition,
                message: isBroken ? .engineUnusable(id) : .engineFailed(id),
                detail: ErrorDetail(reason: "ENGINE_FAILED")
            )
        }
    }

    func compute<Found: Sendable>(
        _ work: @escaping @Sendable () -> Found
    ) async throws(Status) -> Found {
        try await self.node.events.readers.compute(work)
    }

    func reserving<Found>(_ work: () async throws(Status) -> Found) async throws(Status) -> Found {
        let running = self.node.events.breakdowns.add(1, ordering: .relaxed).newValue
        defer { self.node.events.breakdowns.subtract(1, ordering: .relaxed) }
        guard running <= NodeLimits.breakdownsMax else { throw .tooManyEventQueries }
        return try await work()
    }
}

extension EventThreads {
    /// Reads this node's file, with all earlier writes, and without the users that `store` erases.
    fileprivate func read(
        _ request: LocalEventsRequest,
        following store: FlagStore
    ) async throws(Status) -> LocalEventsResponse {
        do throws(EventError) {
            let exists: Void? = try await self.keeper.withFile(following: store) { file, policies in
                try file.erase(in: request.selection.stream, policies)
            }
            var page = LocalEventsResponse()
            if exists != nil {
                page = try await self.readers.attempt {
                    try EventReader.read(request, in: self.keeper.folder)
                }
            }
            page.storage = self.keeper.settings.storage.rawValue
            return page
        } catch {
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

extension NIOThreadPool {
    fileprivate func compute<Found: Sendable>(
        _ work: @escaping @Sendable () -> Found
    ) async throws(Status) -> Found {
        guard let found = try? await self.runIfActive(work) else { throw .answersStopped }
        return found
    }
}

extension Status {
    fileprivate static let damagedEvents = Status(
        code: .unavailable,
        message: "its file of events is damaged, and an operator must replace it"
    )

    fileprivate static let tooManyEventQueries = Status(
        code: .unavailable,
        message: .tooManyEventQueries,
        detail: ErrorDetail(reason: "OVERLOADED", retryAfterMilliseconds: 1_000)
    )
}
