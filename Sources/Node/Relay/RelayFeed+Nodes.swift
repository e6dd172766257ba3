internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import Node
internal import Service

/// The file of node addresses, with which a restarted relay does not depend on its configured endpoints.
extension RelayFeed {
    func saveNodes(_ addresses: [String]) {
        guard !addresses.isEmpty else { return }
        let path = self.relay.configuration.path(of: self.environment, "nodes")
        let bytes = Array(addresses.joined(separator: "\n").utf8)
        // A folder that cannot be written is reported for the flags.
        _ = self.relay.files.submit { try? SmallFile.replace(path, by: bytes) }
    }
}

extension RelayConfiguration {
    /// The nodes of the last run; blocks.
    func savedNodes(of environment: EnvironmentID) -> [Endpoint] {
        let path = self.path(of: environment, "nodes")
        let bytes = try? SmallFile.bytes(of: path, bytesMax: NodeLimits.configurationBytesMax)
        let saved = String(decoding: bytes ?? [], as: UTF8.self).split(separator: "\n").compactMap {
            Endpoint(String($0))
        }
        return Array(saved.prefix(max(0, ClientLimits.endpointsMax - self.endpoints.count)))
    }
}

extension TopologyResponse {
    /// The client addresses of the nodes.
    var nodeAddresses: [String] { self.nodes.filter { !$0.isRelay }.map(\.clientAddress) }
}
