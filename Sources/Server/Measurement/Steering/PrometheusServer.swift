internal import Experiments
package import Flags
package import Service
internal import WebClient

/// A server that answers the queries of guardrails.
///
/// Only the node's configuration names one, so a tenant cannot make a node call an address.
package struct PrometheusServer: Hashable, Sendable {
    private let url: RemoteURL
    private var token: String?
    private var user: String?
    private var password = ""
    private var authorityPath: String?

    /// Reads the part `prometheus` of the configuration, and returns the server of each organization.
    package static func servers(
        in configuration: DocumentReader,
        files: some SettingFiles
    ) throws(FlagsError) -> [String: PrometheusServer] {
        var servers: [String: PrometheusServer] = [:]
        let names = [
            "organizations", "url", "token_file", "user", "password_file", "ca", "allow_plaintext",
        ]
        for (index, part) in try configuration.parts("prometheus", names).enumerated() {
            try configuration.within("prometheus[\(index)]") { () throws(FlagsError) in
                let server = try PrometheusServer(part, files)
                let organizations = try part.texts("organizations")
                guard !organizations.isEmpty,
                    organizations.allSatisfy({ (try? EnvironmentID(parsing: "\($0)/any")) != nil })
                else { throw .setting("organizations must list ids such as acme") }
                for name in organizations where servers.updateValue(server, forKey: name) != nil {
                    throw .setting("organization \(name) is listed twice")
                }
            }
        }
        return servers
    }

    private init(_ part: DocumentReader, _ files: some SettingFiles) throws(FlagsError) {
        let base = try part.text("url")
        let text = base + (base.hasSuffix("/") ? "" : "/") + "api/v1/query"
        let allowsPlaintext = try part.bool("allow_plaintext", default: false)
        guard !base.contains("?"), RemoteURL(base, allowsPlaintext: true) != nil,
            let url = RemoteURL(text, allowsPlaintext: allowsPlaintext)
        else {
            throw .setting(
                "the URL must start with https:// and contain no user or query; http:// needs allow_plaintext"
            )
        }
        self.url = url
        if let path = try part.textIfAny("ca") {
            self.authorityPath = try files.authority(at: path)
        }
        if part.has("user") || part.has("password_file") {
            guard !part.has("token_file") else {
                throw .setting("set either token_file, or user and password_file")
            }
            guard !allowsPlaintext else {
                throw .setting("a password needs TLS; remove allow_plaintext")
            }
            self.user = try part.text("user")
            self.password = try files.secret(at: part.text("password_file"))
        }
        guard let path = try part.textIfAny("token_file") else { return }
        guard !allowsPlaintext else { throw .setting("a token needs TLS; remove allow_plaintext") }
        self.token = try files.secret(at: path)
    }

    /// Runs an instant query.
    func read(
        _ query: String,
        within timeout: Int,
        over web: WebSenderFactory
    ) async throws(WebClientError) -> Signals.Reading {
        var request = OutgoingRequest(self.url)
        request.body = WebAddress.encode(query: [("query", query), ("timeout", "\(timeout)ms")])
        if let token { request.headers = [("Authorization", "Bearer \(token)")] }
        request.credentials = self.user.map { ($0, self.password) }
        let response = try await web(self.authorityPath, timeout).send(request)
        return Signals.Reading(status: response.status, body: response.body)
    }
}
