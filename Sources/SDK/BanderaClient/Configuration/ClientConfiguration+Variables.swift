internal import BanderaPlatform
internal import Flags

extension ClientConfiguration {
    /// Creates a configuration from the environment variables that the `bandera` command uses.
    ///
    /// `cluster/up` writes these variables to `.bandera/env`.
    ///
    /// - Required: `BANDERA_ENDPOINTS`, `BANDERA_ENVIRONMENT`, `BANDERA_CA`, and either
    ///   `BANDERA_TOKEN` or both `BANDERA_CERTIFICATE` and `BANDERA_KEY`.
    /// - Optional: `BANDERA_APPLICATION`, `BANDERA_REGION`, `BANDERA_CLUSTER`, `HTTPS_PROXY` and `NO_PROXY`.
    ///
    /// If `BANDERA_FLAG_FILE` is set, the client reads flags from that file and needs no other
    /// variable. See ``file(_:environment:)``.
    ///
    /// - Throws: ``BanderaError/Code/invalidConfiguration``, with a message that names the missing
    ///   or invalid variable.
    public static func fromEnvironment() throws(BanderaError) -> ClientConfiguration {
        try self.from(variables: { name in unsafe getenv(name).map { unsafe String(cString: $0) } })
    }

    /// The same for any variables.
    package static func from(
        variables: (String) -> String?
    ) throws(BanderaError) -> ClientConfiguration {
        func value(_ name: String) -> String? {
            variables(name).flatMap { $0.isEmpty ? nil : $0 }
        }
        func required(_ name: String) throws(BanderaError) -> String {
            if let text = value(name) { return text }
            throw BanderaError(.invalidConfiguration, "the variable \(name) is not set")
        }
        func environment(_ name: String) throws(BanderaError) -> EnvironmentID {
            do throws(FlagsError) {
                return try EnvironmentID(parsing: name)
            } catch {
                throw BanderaError(.invalidConfiguration, "BANDERA_ENVIRONMENT: \(error.message)")
            }
        }
        if let path = value("BANDERA_FLAG_FILE") {
            guard let name = value("BANDERA_ENVIRONMENT") else { return .file(path) }
            return .file(path, environment: try environment(name))
        }
        var endpoints: [Endpoint] = []
        for text in try required("BANDERA_ENDPOINTS").split(separator: ",") {
            let trimmed = text.filter { !$0.isWhitespace }
            guard let endpoint = Endpoint(trimmed) else {
                let message = "BANDERA_ENDPOINTS: '\(text)' is not host:port"
                throw BanderaError(.invalidConfiguration, message)
            }
            endpoints.append(endpoint)
        }
        let name = try required("BANDERA_ENVIRONMENT")
        let authority = try required("BANDERA_CA")
        let credentials: Credentials
        if let token = value("BANDERA_TOKEN") {
            credentials = .token(token, authority: authority)
        } else {
            credentials = .certificate(
                authority: authority,
                certificate: try required("BANDERA_CERTIFICATE"),
                key: try required("BANDERA_KEY")
            )
        }
        var configuration = ClientConfiguration(
            endpoints: endpoints,
            region: value("BANDERA_REGION") ?? "",
            environment: try environment(name),
            credentials: credentials,
            cluster: value("BANDERA_CLUSTER") ?? ""
        )
        configuration.application = value("BANDERA_APPLICATION") ?? value("OTEL_SERVICE_NAME") ?? ""
        if let url = value("HTTPS_PROXY") ?? value("https_proxy") {
            guard var proxy = HTTPProxy(url: url) else {
                let message = "HTTPS_PROXY is not http://host:port"
                throw BanderaError(.invalidConfiguration, message)
            }
            let exceptions = value("NO_PROXY") ?? value("no_proxy") ?? ""
            proxy.exceptions = exceptions.split(separator: ",").map { exception in
                String(exception.filter { !$0.isWhitespace })
            }
            configuration.proxy = proxy
        }
        return configuration
    }
}
