internal import BanderaClientProtocol
internal import BanderaWire
internal import Service

/// Writes the topology for a public token, without the names and addresses of the operator's network.
///
/// The addresses are those of the binary protocol, which a page cannot use. A URL without TLS is
/// that of a proxy's upstream.
struct PublicTopologyPacker: AnswerPacker {
    let base: any AnswerPacker

    func pack(_ message: some WireMessage) -> PackedAnswer {
        guard var topology = message as? TopologyResponse else { return self.base.pack(message) }
        topology.nodes = topology.nodes.map { node in
            var node = node
            (node.name, node.zone, node.clientAddress) = ("", "", "")
            if !node.webURL.hasPrefix("https://") { node.webURL = "" }
            return node
        }
        return self.base.pack(topology)
    }
}
