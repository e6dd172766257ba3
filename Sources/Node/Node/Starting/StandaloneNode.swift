internal import Flags

/// The cluster of one node that runs when the settings name no members and no certificates.
package struct StandaloneNode: Sendable, Equatable {
    /// The folder of the certificates, in the data folder.
    package static let certificateFolder = "pki"

    /// The name under which other machines reach the node; `nil` serves only this machine.
    package let host: String?

    /// The data folder if no file configures one.
    package static func dataFolder(_ variables: [String: String]) -> String? {
        func path(_ name: String) -> String? { variables[name].flatMap { $0.isEmpty ? nil : $0 } }
        let state = path("XDG_STATE_HOME") ?? path("HOME").map { "\($0)/.local/state" }
        return path(SettingsDocument.variablePrefix + "DATA")
            ?? state.map { "\($0)/bandera/single" }
    }

    /// Adds the defaults to the settings; `nil` if these describe a cluster.
    init?(completing settings: inout SettingsDocument, variables: [String: String]) throws {
        guard ["members", "node", "tls", "join"].allSatisfy({ settings[$0] == .null }) else {
            try NodeConfiguration.require(
                settings["host"] == .null,
                "\"host\" is for a single node without \"members\", \"group\" and \"tls\": remove it"
            )
            return nil
        }
        if let folder = Self.dataFolder(variables) { settings.suggest("data", folder) }
        try NodeConfiguration.require(
            settings["data"] != .null,
            "there is no home folder for the data: set BANDERA__DATA"
        )
        let reader = try DocumentReader(opening: settings.value, "the configuration")
        let host = try reader.textIfAny("host")
        try NodeConfiguration.require(
            host?.allSatisfy { $0.isLetter || $0.isNumber || ".-".contains($0) } ?? true,
            "\"host\" must be a host name or an IPv4 address, without a scheme or port"
        )
        self.host = host
        settings["host"] = .null
        let folder = "\(try reader.text("data"))/\(Self.certificateFolder)"
        let interface = host == nil ? "127.0.0.1" : "0.0.0.0"
        settings.suggest("cluster", "bandera")
        settings.suggest("listen.peer", "127.0.0.1:7101")
        settings.suggest("listen.client", "\(interface):7001")
        settings.suggest("web.address", "\(interface):7201")
        if host != nil, settings["web.allow_plaintext"] != .bool(true) {
            settings.suggest("web.certificate", "\(folder)/web.pem")
            settings.suggest("web.key", "\(folder)/web-key.pem")
        }
        settings.suggest("tls.ca", "\(folder)/ca.pem")
        settings.suggest("tls.certificate", "\(folder)/node-1.pem")
        settings.suggest("tls.key", "\(folder)/node-1-key.pem")
        settings.suggest("node", "1")
        var member = SettingsDocument()
        member.suggest("id", "1")
        member.suggest("region", "local")
        member["peer"] = settings["listen.peer"]
        member["client"] = settings["listen.client"]
        if let host, case .string(let address) = member["client"],
            let endpoint = SocketEndpoint(address)
        {
            member["client"] = .string("\(host):\(endpoint.port)")
        }
        settings["members"] = .array([member.value])
    }
}
