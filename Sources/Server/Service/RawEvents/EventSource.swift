package import BanderaClientProtocol
package import BanderaWire
package import Events

/// The raw events of a cluster, as one node reaches them for one call.
package protocol EventSource: Sendable {
    /// The IDs of all nodes.
    var nodes: [UInt64] { get }
    /// Where this node stores events.
    var storage: SQLDialect { get }
    /// The results of experiments that this node has from the engine.
    var results: EngineResults { get }
    /// The same source for work that goes on after the call has ended.
    var detached: Self { get }

    /// Reads from a node's disk; the code `cancelled` says that nobody waits for the answer any more.
    func read(
        _ request: LocalEventsRequest,
        at node: UInt64
    ) async throws(Status) -> LocalEventsResponse

    /// Asks the engine, given the erasures of a stream that it may not have finished.
    func ask<Found: Sendable>(
        about stream: UInt64,
        _ query: @escaping @Sendable (any EventEngine, [Erasure]) throws(EventError) -> Found
    ) async throws(Status) -> Found

    /// Computes on a thread that no other work of the node needs.
    func compute<Found: Sendable>(
        _ work: @escaping @Sendable () -> Found
    ) async throws(Status) -> Found

    /// Runs work that takes much memory; throws if too much of it is running.
    func reserving<Found>(_ work: () async throws(Status) -> Found) async throws(Status) -> Found
}

extension AnswerSource where Answer: WireMessage {
    /// An answer from an organization's raw events.
    static func events(
        of organization: String,
        _ find: @escaping @Sendable (any EventSource) async throws(Status) -> Answer
    ) -> Self {
        .node(
            .events(of: organization) { source throws(Status) in
                let answer = try await find(source)
                return .reply(answer)
            }
        )
    }
}
