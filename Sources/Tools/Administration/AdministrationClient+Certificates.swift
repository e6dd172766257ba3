internal import BanderaClient
package import BanderaClientProtocol
package import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
package import Flags

extension AdministrationClient {
    /// When the certificate expires that a node presents on a new connection.
    ///
    /// - Returns: `nil` if the node accepts no connection within `milliseconds`.
    package func certificateExpiry(
        of node: NodeStatus,
        within milliseconds: Int64
    ) async -> Timestamp? {
        guard let certificate = await self.certificate(of: node, within: milliseconds) else {
            return nil
        }
        return Timestamp(milliseconds: certificate.expiresAt * 1_000)
    }

    /// The certificate that a node presents on a new connection; `nil` if it accepts none in time.
    package func certificate(
        of node: NodeStatus,
        within milliseconds: Int64
    ) async -> PeerCertificate? {
        // An open connection still has the certificate from before a renewal.
        guard let endpoint = Endpoint(node.clientAddress, region: node.region),
            let client = try? self.only(endpoint)
        else { return nil }
        defer { client.shutdown() }
        let left = max(1, client.deadline(.milliseconds(milliseconds)) - .now)
        let connection = try? await client.pool.connection(to: endpoint, within: left)
        // The nodes of a group can share a certificate.
        return connection?.peerSettings.nodeID == node.id ? connection?.certificate : nil
    }
}
