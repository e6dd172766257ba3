internal import BanderaClient
internal import BanderaTLS
internal import BanderaTransport
internal import Certificates
internal import LocalCluster
internal import NIOCore

/// The host, ports and region of a node that `cluster create` or `cluster join` sets up.
struct NodePlace: Sendable {
    /// The ports, by their distance from the client port.
    enum Port: Int {
        case client = 0
        case peer = 100
        case web = 200
        case join = 300
    }

    /// Nothing renews these certificates automatically, so they last as long as the CA.
    static let certificateDays = 3_650
    private static let hostBytesMax = 253
    private static let regionBytesMax = 64

    private let client: Endpoint
    private let region: String

    init(host: String, port: Int, region: String) throws(CommandFailure) {
        func isPlain(_ text: String, _ signs: String, _ bytesMax: Int) -> Bool {
            (1...bytesMax).contains(text.utf8.count)
                && text.allSatisfy {
                    $0.isASCII && ($0.isLetter || $0.isNumber || signs.contains($0))
                }
        }
        guard isPlain(host, ".-:", Self.hostBytesMax), host.count(where: { $0 == ":" }) != 1,
            !["0.0.0.0", "::"].contains(host)
        else {
            throw .usage(
                "--host must be the name or IP address at which other machines reach this one, "
                    + "without a port"
            )
        }
        let portMax = 65_535 - Port.join.rawValue
        guard (1...portMax).contains(port) else {
            throw .usage("--port must be from 1 to \(portMax)")
        }
        guard isPlain(region, ".-_", Self.regionBytesMax) else {
            throw .usage(
                "--region must be 1 to \(Self.regionBytesMax) letters, digits, '.', '-' or '_'"
            )
        }
        self.client = Endpoint(host: host, port: port)
        self.region = region
    }

    static func endpoint(_ port: Port, beside client: Endpoint) -> Endpoint {
        Endpoint(host: client.host, port: min(client.port + port.rawValue, 65_535))
    }

    func endpoint(_ port: Port) -> Endpoint { Self.endpoint(port, beside: self.client) }

    func member(_ id: UInt64) -> NodeFile.Member {
        NodeFile.Member(
            id: id,
            name: "node-\(id)",
            region: self.region,
            peer: self.endpoint(.peer).address,
            client: self.client.address
        )
    }

    /// Issues the certificate of the node at this place.
    func certify(_ publicKey: String, as id: UInt64, by issuer: CertificateIssuer) throws -> String
    {
        let host = self.client.host
        let isAddress = CertificatesIssueCommand.isAddress(host)
        return try issuer.authority.certify(
            publicKey: publicKey,
            as: try PeerIdentity(cluster: issuer.cluster, name: .node(id)),
            dnsNames: isAddress ? [] : [host],
            ipAddresses: isAddress ? [host] : [],
            validity: try CertificateFiles.validity(days: Self.certificateDays)
        )
    }

    /// Adds the listeners to a configuration, which has no `timing`, so that it adapts to distance.
    func addListeners(to file: inout NodeFile) {
        func listener(_ port: Port) -> String {
            Endpoint(host: self.client.listeningHost, port: self.endpoint(port).port).address
        }
        file.web = NodeFile.Web(address: listener(.web))
        guard !self.client.isLoopback else { return }
        file.listen = NodeFile.Listen(peer: listener(.peer), client: listener(.client))
        file.web?.certificate = file.tls.certificate
        file.web?.key = file.tls.key
    }

    /// Occupies the node's ports during `body`, so that a conflict appears before the configuration is written.
    func holdPorts(as files: NodeFile.Certificates, _ body: () async throws -> Void) async throws {
        var servers: [TransportServer] = []
        var failure: (any Error)?
        do {
            for port in [Port.client, .peer, .web] {
                servers.append(try await JoinWire.listen(at: self.endpoint(port), as: files))
            }
            try await body()
        } catch let error as TransportError {
            failure = CommandFailure(
                .failed,
                "\(error)",
                next: "free the port, or use another --port"
            )
        } catch {
            failure = error
        }
        for server in servers { await server.shutdown(grace: .zero) }
        if let failure { throw failure }
    }
}
