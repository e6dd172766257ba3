package import Flags
internal import FoundationEssentials
internal import OpenID
package import PeerProtocol
internal import WebClient

extension NodeConfiguration.Web {
    package static let names = [
        "address", "certificate", "key", "drill_reports", "url", "identity_providers",
        "metrics_token_sha256", "node_url", "allow_plaintext", "trusted_proxies",
    ]

    /// The scheme, host, port and prefix of links to the panel.
    ///
    /// A node that listens on all interfaces is reached at the host of its client address.
    package func origin(of local: Member) -> String {
        if let url = self.url ?? self.nodeURL { return url }
        let scheme = self.certificate == nil ? "http" : "https"
        guard let endpoint = SocketEndpoint(self.address),
            ["0.0.0.0", "::"].contains(endpoint.host),
            let colon = local.clientAddress.lastIndex(of: ":")
        else { return "\(scheme)://\(self.address)" }
        let isDefaultPort = endpoint.port == (self.certificate == nil ? 80 : 443)
        let port = isDefaultPort ? "" : ":\(endpoint.port)"
        return "\(scheme)://\(local.clientAddress[..<colon])\(port)"
    }

    /// The same without the prefix, as in the header `Origin`.
    func site(of local: Member) -> String {
        String(self.origin(of: local).dropLast(self.prefix.count))
    }

    /// The URL of this node in the topology; empty if it is too long for its peers.
    package func ownURL(of local: Member) -> String {
        let url = self.nodeURL ?? self.origin(of: local)
        return url.utf8.count <= PeerProtocolLimits.webURLBytesMax ? url : ""
    }

    /// Reads the part `web` of the configuration file.
    ///
    /// - Parameter resolve: completes a relative path.
    package init(_ web: DocumentReader, resolve: (String) -> String) throws {
        self.init(address: try web.text("address"))
        self.drillReports = try web.textIfAny("drill_reports").map(resolve)
        if web.has("certificate") || web.has("key") {
            self.certificate = Certificate(
                path: resolve(try web.text("certificate")),
                key: resolve(try web.text("key"))
            )
        }
        self.metricsTokenHash = try web.textIfAny("metrics_token_sha256")?.lowercased()
        try NodeConfiguration.require(
            self.metricsTokenHash.map { $0.utf8.count == 64 && $0.allSatisfy(\.isHexDigit) }
                ?? true,
            "\"web.metrics_token_sha256\" must be the SHA-256 of the token: 64 hexadecimal digits"
        )
        try self.readProxy(web)
        let names = [
            "organization", "issuer", "client_id", "client_secret_file", "claim", "ca",
            "assume_recent_sign_in", "assume_verified_email",
        ]
        for part in try web.parts("identity_providers", names) {
            let provider = try ProviderSettings(part, resolve: resolve)
            try NodeConfiguration.require(
                self.providers.updateValue(provider, forKey: provider.organization) == nil,
                "\"web.identity_providers\" lists the organization \(provider.organization) twice"
            )
        }
    }
}

extension ProviderSettings {
    fileprivate init(_ reader: DocumentReader, resolve: (String) -> String) throws {
        let organization = try reader.text("organization")
        let place = "configuration: the identity provider of \(organization)"
        guard let issuer = RemoteURL(try reader.text("issuer")) else {
            throw NodeError(.configuration, "\(place): \"issuer\" must be an HTTPS URL")
        }
        self.init(
            organization: organization,
            issuer: issuer,
            clientID: try reader.text("client_id")
        )
        self.claim = try reader.text("claim", default: self.claim)
        self.assumesRecentSignIn = try reader.bool("assume_recent_sign_in", default: false)
        self.assumesVerifiedEmail = try reader.bool("assume_verified_email", default: false)
        self.authorityPath = try reader.textIfAny("ca").map(resolve)
        guard let path = try reader.textIfAny("client_secret_file").map(resolve) else { return }
        guard let contents = try? Data(contentsOf: URL(filePath: path)),
            let secret = String(decoding: contents, as: UTF8.self).split(
                whereSeparator: \.isNewline
            ).first
        else { throw NodeError(.configuration, "\(place): \(path) is empty or cannot be read") }
        self.clientSecret = String(secret)
    }
}
