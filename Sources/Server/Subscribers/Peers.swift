package import BanderaClientProtocol
package import BanderaWire
internal import Flags
package import PeerProtocol
internal import Raft
internal import Replica
package import Service

/// Calls the other nodes at their client ports.
package struct Peers: Sendable {
    package typealias Call =
        @Sendable (ClientMethod, [UInt8], Member) async -> (end: End, node: UInt64)

    private let call: Call
    private let forwards = ConcurrencyLimit(
        perOrganization: SubscriberLimits.forwardsMax,
        total: SubscriberLimits.forwardsTotalMax,
        refusal: .streamOutOfReach
    )

    package init(_ call: @escaping Call) { self.call = call }

    /// Sends a request to nodes at once, except this one; the results are by their IDs.
    func ask<Request: MethodRequest>(
        _ request: Request,
        of nodes: [NodeView],
        on host: any FeatureHost
    ) async -> [UInt64: Result<Request.Answer, Status>] where Request.Answer: Sendable {
        let (method, body, runtime) = (Request.method, request.encode(), host.runtime)
        return await withTaskGroup(of: (UInt64, Result<Request.Answer, Status>).self) { group in
            for node in nodes where node.member.id.rawValue != host.node.id {
                let id = node.member.id.rawValue
                let ask: @Sendable () async throws -> Request.Answer = {
                    let (end, answerer) = await self.call(method, body, node.member)
                    guard answerer == id else { throw Status(code: .unavailable) }
                    guard end.status.code == .ok else { throw end.status }
                    return try Request.Answer.decode(end.body)
                }
                let limit =
                    node.isReachable
                    ? SubscriberLimits.callTimeout : SubscriberLimits.unreachableTimeout
                group.addTask {
                    let result = await Result(awaiting: {
                        try await runtime.within(limit) { try await runtime.inBackground(ask) }
                    })
                    return (id, result)
                }
            }
            var results: [UInt64: Result<Request.Answer, Status>] = [:]
            for await (id, result) in group { results[id] = result }
            return results
        }
    }

    /// Passes an acknowledgement to the node that has its stream, or to all if a relay has it.
    package func forward(
        _ acknowledgement: StreamAcknowledgement,
        on host: any FeatureHost
    ) async throws(Status) {
        let permit = try self.forwards.admit(acknowledgement.environment.organization)
        defer { extendLifetime(permit) }
        let nodes = try await host.nodes().nodes
        let owner = nodes.filter { $0.member.id.rawValue == acknowledgement.server }
        let results = await self.ask(
            acknowledgement,
            of: owner.isEmpty ? nodes.filter(\.isReachable) : owner,
            on: host
        )
        if case .failure(let status)? = results[acknowledgement.server], status.code == .notFound {
            throw status
        }
        guard results.values.contains(where: { (try? $0.get()) != nil }) else {
            throw .streamOutOfReach
        }
    }
}

extension Status {
    /// The server of a stream is down, or of an earlier release; a balancer may still reach it.
    package static let streamOutOfReach = Status(
        code: .failedPrecondition,
        message:
            "cannot reach the node or relay that has this stream; repeat the request on a new connection",
        detail: ErrorDetail(reason: .misdirected)
    )
}
