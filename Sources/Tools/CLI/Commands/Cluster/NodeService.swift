internal import Node
internal import ServiceLifecycle

/// Runs a node in a service group, which shuts it down on signals.
struct NodeService: Service {
    let node: Node

    func run() async throws { try await self.node.run() }
}
