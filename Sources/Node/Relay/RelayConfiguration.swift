internal import BanderaClient
internal import BanderaTLS
internal import BanderaUsage
internal import Flags
internal import FoundationEssentials
package import Node
internal import Relaying
internal import Service

/// The settings of a relay.
package struct RelayConfiguration: Sendable {
    /// An environment, and the token with which the relay gets it.
    struct Source: Sendable {
        let environment: EnvironmentID
        let token: TokenSource
    }

    /// The port of OFREP in other OpenFeature servers.
    private static let sidecarAddress = "127.0.0.1:8016"
    private static let sourcesMax = 1_000
    private static let names = [
        "name", "region", "data", "endpoints", "ca", "environments", "tls", "client", "listen",
        "web",
    ]

    package let name: String
    let region: String
    /// The folder of the last flags and credentials.
    let data: String
    let endpoints: [Endpoint]
    let authority: String
    let sources: [Source]
    /// The relay certificate, and the cluster that it names; `nil` for a sidecar.
    let identity: (credentials: NodeConfiguration.Credentials, cluster: String)?
    /// Where SDKs reach the binary protocol, and where it listens; `nil` for a sidecar.
    let client: (address: String, listen: String)?
    let web: NodeConfiguration.Web?

    /// Above the IDs that people give nodes, and exact in JavaScript.
    var id: UInt64 { HyperLogLog.hash(self.name) >> 17 | 1 << 47 }

    /// Reads and validates the settings of a file, if there is one, and of variables.
    ///
    /// The variables of SDKs fill in what is missing, so that a sidecar needs no other settings.
    package static func load(
        path: String?,
        variables: [String: String] = ProcessInfo.processInfo.environment
    ) throws(NodeError) -> RelayConfiguration {
        var contents = Array("{}".utf8)
        if let path { contents = try NodeConfiguration.read(path) }
        let folder = path.flatMap { path in path.lastIndex(of: "/").map { String(path[..<$0]) } }
        let source = path ?? "the variables"
        do {
            var settings = SettingsDocument(try JSONReader.settings(contents))
            try settings.apply(variables)
            settings.suggestRelay(variables.filter { !$0.value.isEmpty })
            return try RelayConfiguration(settings.value, in: folder ?? ".")
        } catch let error as FlagsError {
            throw NodeError(.configuration, "\(source): \(error.message)")
        } catch let error as NodeError {
            throw NodeError(error.code, "\(source): \(error.message)")
        } catch let error as TLSError {
            throw NodeError(.identity, "\(source): \(error.message)")
        } catch {
            throw NodeError(.configuration, "\(source): \(error)")
        }
    }

    private init(_ file: Value, in folder: String) throws {
        func resolve(_ path: String) -> String { path.hasPrefix("/") ? path : "\(folder)/\(path)" }
        let reader = try DocumentReader(file, "the configuration", Self.names)
        let required = [
            ("endpoints", "BANDERA_ENDPOINTS"), ("ca", "BANDERA_CA"),
            ("environments", "BANDERA_ENVIRONMENT and BANDERA_TOKEN"),
        ]
        for (name, variable) in required {
            try NodeConfiguration.require(reader.has(name), "set \"\(name)\", or \(variable)")
        }
        self.region = try reader.text("region", default: "")
        self.data = resolve(try reader.text("data", default: "bandera-relay"))
        self.authority = resolve(try reader.text("ca"))
        self.endpoints = try reader.texts("endpoints").map { text in
            guard let endpoint = Endpoint(text) else { throw Self.noAddress(text, "endpoints") }
            return endpoint
        }
        self.sources = try Self.sources(reader, resolve: resolve)
        let web = try reader.partIfAny("web", NodeConfiguration.Web.names).map {
            try NodeConfiguration.Web($0, resolve: resolve)
        }
        if let tls = try reader.partIfAny("tls", ["certificate", "key"]) {
            let credentials = NodeConfiguration.Credentials(
                authority: self.authority,
                certificate: resolve(try tls.text("certificate")),
                key: resolve(try tls.text("key"))
            )
            let holder = try Self.holder(of: credentials.certificate)
            let address = try reader.text("client")
            let listen = try reader.partIfAny("listen", ["client"])?.text("client")
            self.identity = (credentials, holder.cluster)
            self.client = (address, listen ?? address)
            self.web = web
            self.name = try reader.text("name", default: holder.name)
        } else {
            try NodeConfiguration.require(
                !reader.has("client") && !reader.has("listen"),
                "\"client\" needs \"tls\": issue a certificate with 'bandera certificates issue relay NAME'"
            )
            let web = web ?? NodeConfiguration.Web(address: Self.sidecarAddress)
            self.identity = nil
            self.client = nil
            self.web = web
            let port = SocketEndpoint(web.address)?.port ?? 0
            self.name = try reader.text("name", default: "\(NodeGroup.hostName):\(port)")
        }
        try self.validate()
    }

    private static func sources(
        _ reader: DocumentReader,
        resolve: (String) -> String
    ) throws -> [Source] {
        let parts = try reader.parts("environments", ["environment", "token", "token_file"])
        try NodeConfiguration.require(
            (1...self.sourcesMax).contains(parts.count),
            "\"environments\" must have 1 to \(self.sourcesMax) entries"
        )
        var seen: Set<EnvironmentID> = []
        return try parts.map { part in
            let environment = try EnvironmentID(parsing: try part.text("environment"))
            try NodeConfiguration.require(
                seen.insert(environment).inserted,
                "\"environments\" lists \(environment) twice"
            )
            try NodeConfiguration.require(
                part.has("token") != part.has("token_file"),
                "\(environment) needs either \"token\" or \"token_file\", with a server_sdk token"
            )
            if let path = try part.textIfAny("token_file") {
                return Source(environment: environment, token: .file(resolve(path)))
            }
            let token = try part.text("token")
            return Source(environment: environment, token: .fixed(token))
        }
    }

    private static func holder(of path: String) throws -> (name: String, cluster: String) {
        let identity = try CertificateDescription.load(path: path).identity
        guard let identity, case .relay(let name) = identity.name else {
            throw NodeError(
                .identity,
                "\(path) is no relay certificate: issue one with 'bandera certificates issue relay NAME'"
            )
        }
        return (name, identity.cluster)
    }

    private func validate() throws(NodeError) {
        try NodeConfiguration.require(!self.endpoints.isEmpty, "\"endpoints\" is empty")
        for text in [
            self.name, self.region, self.client?.address ?? "",
            self.web?.nodeURL ?? self.web?.url ?? "",
        ] {
            try NodeConfiguration.require(
                RelayLimits.isWellFormed(text),
                "\"\(text.prefix(80))\" must be at most \(RelayLimits.textBytesMax) printable ASCII characters"
            )
        }
        try NodeConfiguration.require(
            self.client == nil || !self.region.isEmpty,
            "a relay with \"tls\" needs \"region\": SDKs find it by that"
        )
        let addresses = self.client.map { [$0.address, $0.listen] } ?? []
        for address in addresses where SocketEndpoint(address) == nil {
            throw Self.noAddress(address, "client")
        }
        try NodeConfiguration.require(
            !["0.0.0.0", "::"].contains(self.client.flatMap { SocketEndpoint($0.address) }?.host),
            "\"client\" is the address that SDKs connect to: put \(self.client?.address ?? "") into \"listen.client\""
        )
        guard let web = self.web else { return }
        try NodeConfiguration.validate(web, beside: addresses)
        try NodeConfiguration.require(
            web.providers.isEmpty && web.drillReports == nil,
            "a relay has no panel: remove \"web.identity_providers\" and \"web.drill_reports\""
        )
    }

    private static func noAddress(_ text: String, _ name: String) -> NodeError {
        NodeError(
            .configuration,
            "configuration: \"\(name)\": \"\(text)\" is not an address: write host:port"
        )
    }
}

extension SettingsDocument {
    fileprivate mutating func suggestRelay(_ variables: [String: String]) {
        let here = FileManager.default.currentDirectoryPath
        if let region = variables["BANDERA_REGION"] { self.suggest("region", region) }
        if let path = variables["BANDERA_CA"] {
            self.suggest("ca", path.hasPrefix("/") ? path : "\(here)/\(path)")
        }
        if self["endpoints"] == .null, let list = variables["BANDERA_ENDPOINTS"] {
            self["endpoints"] = .string(list)
        }
        if case .string(let list) = self["endpoints"] {
            self["endpoints"] = .array(
                list.split { $0 == "," || $0.isWhitespace }.map { .string(String($0)) }
            )
        }
        if self["environments"] == .null, let environment = variables["BANDERA_ENVIRONMENT"],
            let token = variables["BANDERA_TOKEN"]
        {
            self["environments"] = .array([
                .document(["environment": .string(environment), "token": .string(token)])
            ])
        }
    }
}
