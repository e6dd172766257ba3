internal import BanderaClientProtocol
internal import BanderaWire
internal import Events
internal import Experiments
internal import FlagStore
internal import Flags
internal import Service
internal import Synchronization

/// Asks the nodes or the engine about one stream, and notes the events that the answers lack.
struct EventSearch {
    private let source: EventSource
    private let stream: KeptStream
    /// The nodes must know all erasures up to it.
    private let revision: Revision
    private var custody: EventCustody
    /// The start of the period; `nil` for a tail, which no incident concerns.
    private var start: Timestamp?
    private var silent: [UInt64: String] = [:]
    private var counts: [UInt64: (lost: UInt64, undelivered: UInt64)] = [:]

    init(_ source: EventSource, of stream: KeptStream, at revision: Revision) {
        self.source = source
        self.stream = stream
        self.revision = revision
        self.custody = source.custody
    }

    var gaps: EventGaps {
        EventGaps(
            silentNodes: self.silent.sorted { $0.key < $1.key }.map {
                SilentNode(node: $0, problem: $1)
            },
            lost: self.counts.values.reduce(0) { $0 &+ $1.lost },
            undelivered: self.counts.values.reduce(0) { $0 &+ $1.undelivered },
            incidents: self.start.map { self.custody.incidents(since: max($0, self.stream.since)) }
                ?? []
        )
    }

    /// A page of events in the order of their times, and whether more follow.
    mutating func page(
        _ request: LocalEventsRequest
    ) async throws(Status) -> (events: [RawEvent], hasMore: Bool) {
        self.start = request.selection.from
        let pages: [LocalEventsResponse]
        if self.source.storage == .sqlite {
            pages = Array(try await self.readAll { _ in request }.values)
        } else {
            pages = [
                try await self.askEngine(about: request.selection) {
                    engine,
                    erasures throws(EventError) in try engine.read(request, without: erasures)
                }
            ]
        }
        return try await self.source.compute {
            let precedes: (EventPosition, EventPosition) -> Bool =
                request.reading == .newest ? (>) : (<)
            // Beyond the end of one node's page, the events of that node would be skipped.
            let end = pages.compactMap { EventPosition($0.next) }.min(by: precedes)
            let merged = pages.flatMap(\.events).map { ($0.position, $0) }.sorted {
                precedes($0.0, $1.0)
            }
            .prefix { position, _ in end.map { !precedes($0, position) } ?? true }
            let page = AnswerPage(
                merged.lazy.map(\.1),
                countMax: Int(request.limit),
                bytesMax: EventLimits.pageBytesMax,
                size: \.pageBytes
            )
            return (page.elements, page.hasMore || end != nil)
        }
    }

    /// The events that each node has received after its position; an unknown node starts at its end.
    mutating func arrivals(
        _ request: LocalEventsRequest,
        after positions: inout [UInt64: String]
    ) async throws(Status) -> [RawEvent] {
        let known = positions
        let pages = try await self.readAll { node in
            var own = request
            own.after = known[node] ?? ""
            return own
        }
        var events = [RawEvent]()
        var room = EventLimits.pageBytesMax
        // In a random order, so that a busy node does not hide the others.
        for (node, page) in pages.shuffled() {
            let part = AnswerPage(
                page.events,
                countMax: Int(request.limit) - events.count,
                bytesMax: room,
                size: \.pageBytes
            )
            guard part.elements.isEmpty || room > 0 else { continue }
            events += part.elements
            room -= part.elements.reduce(0) { $0 + $1.pageBytes }
            positions[node] =
                part.hasMore
                ? part.elements.last.map { "\($0.position.sequence)" } ?? known[node] : page.next
        }
        return events.map { ($0.position, $0) }.sorted { $0.0 < $1.0 }.map(\.1)
    }

    /// The values of a metric in a cohort.
    mutating func values(of query: CohortQuery) async throws(Status) -> CohortValues {
        self.start = query.members.from
        guard self.source.storage == .sqlite else {
            return try await self.askEngine(about: query.members) {
                engine,
                erased throws(EventError) in try engine.values(of: query, without: erased)
            }
        }
        let join = SharedJoin(query)
        var request = LocalEventsRequest(
            selection: query.members,
            reading: .members,
            isByCompany: query.isByCompany,
            dimension: query.dimension,
            outcomes: query.tallied
        )
        let untallied = try await self.scan(request, at: self.source.nodes, into: join) {
            $0.add(members: $1)
        }
        (request.selection, request.outcomes) = (query.candidates, nil)
        // Only here is it known when the window of a unit begins.
        for (position, name) in query.events.enumerated() where !name.isEmpty {
            request.selection.names = [name]
            let nodes = query.tallied.names[position].isEmpty ? self.source.nodes : untallied
            _ = try await self.scan(request, at: nodes, into: join) {
                $0.add(outcomes: $1, of: position)
            }
        }
        return try await self.source.compute { join.state.withLock { $0.finish() } }
    }

    /// Adds all pages of some nodes to a join, and returns the nodes that have sent single events.
    private mutating func scan(
        _ request: LocalEventsRequest,
        at nodes: [UInt64],
        into join: SharedJoin,
        _ add: @escaping @Sendable (inout CohortJoin, LocalEventsResponse) -> Void
    ) async throws(Status) -> [UInt64] {
        var requests = Dictionary(nodes.map { ($0, request) }) { $1 }
        var untallied: Set<UInt64> = []
        while !requests.isEmpty {
            let pages = try await self.readAll { [requests] in requests[$0] }
            let isFull = try await self.source.compute {
                join.state.withLock { join in
                    for page in pages.values { add(&join, page) }
                    return join.isFull
                }
            }
            guard !isFull else {
                throw Status(
                    Refusal(
                        code: .limitExceeded,
                        message: .tooManyJoinedUnits(EventLimits.joinedUnitsMax)
                    )
                )
            }
            untallied.formUnion(pages.filter { !$1.isTallied }.keys)
            requests = pages.compactMapValues { page in
                var next = request
                next.after = page.next
                return page.next.isEmpty ? nil : next
            }
        }
        return Array(untallied)
    }

    /// The nodes say before the query which events the engine has not got, and after it whether it has kept the others.
    private mutating func askEngine<Found: Sendable>(
        about selection: EventSelection,
        _ query: @escaping @Sendable (any EventEngine, ErasedEvents) throws(EventError) -> Found
    ) async throws(Status) -> Found {
        var request = LocalEventsRequest(selection: selection, reading: .gaps)
        if self.counts.isEmpty { _ = try await self.readAll { [request] _ in request } }
        let found = try await self.source.ask(about: self.stream.id, query)
        // They count again: for the next metric, and because a repair makes delivered events wait anew.
        request.auditsEngine = true
        _ = try await self.readAll { [request] _ in request }
        return found
    }

    /// Asks the nodes side by side; one that fails is not asked again.
    private mutating func readAll(
        _ request: (UInt64) -> LocalEventsRequest?
    ) async throws(Status) -> [UInt64: LocalEventsResponse] {
        let source = self.source
        let revision = self.revision
        let requests = source.nodes.compactMap { node in
            self.silent[node] == nil ? request(node).map { (node, $0) } : nil
        }
        let results = await withTaskGroup(of: (UInt64, Result<LocalEventsResponse, Status>).self) {
            group in
            for (node, request) in requests {
                group.addTask {
                    var fresh = request
                    fresh.atLeast = revision
                    do throws(Status) {
                        // Optimized, Swift 6.3 corrupts a task's tuple that is half built at a suspension.
                        let page = try await source.read(fresh, at: node)
                        return (node, .success(page))
                    } catch { return (node, .failure(error)) }
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
        var pages: [UInt64: LocalEventsResponse] = [:]
        for (node, result) in results {
            switch result {
            case .success(let page) where page.storage == source.storage.rawValue:
                pages[node] = page
                let undelivered = max(page.undelivered, self.counts[node]?.undelivered ?? 0)
                self.counts[node] = (page.lost, undelivered)
                self.custody.learn(page.incidents)
            case .success(let page):
                self.silent[node] =
                    "its storage is \(page.storage), not \(source.storage.rawValue); "
                    + "an operator must give all nodes the same setting events.engine"
            case .failure(let status) where status.code == .cancelled: throw status
            case .failure(let status): self.silent[node] = status.message
            }
        }
        return pages
    }
}

/// Lets one page after the other change a join in place, on another thread.
private final class SharedJoin: Sendable {
    let state: Mutex<CohortJoin>

    init(_ query: CohortQuery) { self.state = Mutex(CohortJoin(query)) }
}

extension RawEvent {
    /// About its bytes in an answer.
    fileprivate var pageBytes: Int { self.size + 2 * (self.metadata?.json.utf8.count ?? 0) }
}
