internal import BanderaClientProtocol
internal import BanderaWire
internal import Service

/// Writes the topology for a public token, without the names and addresses of the operator's network.
///
/// The addresses are those of the binary protocol, which a page cannot use.
struct PublicTopologyPacker: AnswerPacker {
    let base: any AnswerPacker

    func pack(_ message: some WireMessage) -> PackedAnswer {
        guard var topology = message as? TopologyResponse else { return self.base.pack(message) }
        topology.nodes = topology.nodes.map { node in
            var node = node
            (node.name, node.zone, node.clientAddress) = ("", "", "")
            return node
        }
        return self.base.pack(topology)
    }
}
