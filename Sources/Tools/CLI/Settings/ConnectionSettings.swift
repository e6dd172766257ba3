internal import Administration
internal import BanderaClient
internal import Flags

/// How output is written.
enum OutputFormat: String, CaseIterable, Sendable {
    case table
    case json

    /// The name of a table with all details.
    static let wide = "wide"
}

/// The subject of a command's answer.
enum CommandSubject: Sendable {
    /// Every node gives the same answer.
    case cluster
    /// The node that answers, or its view of the cluster: a single endpoint selects it.
    case node
}

/// Checked settings: endpoints, credentials, environment and output format.
struct ConnectionSettings: Equatable, Sendable {
    /// May be empty: commands that need an endpoint call ``administration()``.
    var endpoints: [Endpoint] = []
    /// Whether the endpoints select nodes; otherwise they only lead to the cluster.
    var selectsNodes = false
    var credentials: ClientConfiguration.Credentials?
    var region = ""
    var cluster = ""
    var timeout = Duration.seconds(10)
    var environment: EnvironmentID?
    /// `nil` means a table on a terminal and JSON otherwise.
    var output: OutputFormat?
    /// Whether a table has all details.
    var isWide = false

    /// Checks `given`, naming the source of what is wrong.
    init(_ given: GivenSettings) throws(CommandFailure) {
        for text in given.endpoints {
            guard let endpoint = Endpoint(text.text) else {
                throw .setting(Texts.invalidEndpoint(text.text, from: text.source))
            }
            self.endpoints.append(endpoint)
        }
        self.selectsNodes = given.endpoints.first?.source == GivenSettings.endpointsOption
        self.credentials = try Self.credentials(given)
        self.region = given.region?.text ?? ""
        self.cluster = given.cluster?.text ?? ""
        if let text = given.timeout {
            guard let timeout = DurationText.duration(text.text) else {
                throw .setting(Texts.invalidDuration(text.text, from: text.source))
            }
            self.timeout = timeout
        }
        if let text = given.environment {
            do throws(FlagsError) {
                self.environment = try EnvironmentID(parsing: text.text)
            } catch {
                throw .setting("invalid environment (\(text.source)): \(error.message)")
            }
        }
        if let text = given.output {
            self.isWide = text.text == OutputFormat.wide
            guard let output = self.isWide ? .table : OutputFormat(rawValue: text.text) else {
                throw .setting(
                    "'\(text.text)' (\(text.source)) is not an output format: expected table, wide "
                        + "or json"
                )
            }
            self.output = output
        }
    }

    /// How a command chooses its node.
    var choice: AdministrationConfiguration.NodeChoice {
        if self.selectsNodes { return self.region.isEmpty ? .asGiven : .byRegion }
        return self.endpoints.first?.isLoopback == true ? .byRegion : .nearest
    }

    /// The settings for a command about `subject`.
    func about(_ subject: CommandSubject) -> ConnectionSettings {
        var settings = self
        if subject == .node, self.endpoints.count == 1 { settings.selectsNodes = true }
        return settings
    }

    /// The environment; throws if none is set.
    func requiredEnvironment() throws(CommandFailure) -> EnvironmentID {
        guard let environment = self.environment else {
            throw .setting(Texts.noEnvironment, next: Texts.nextNoEnvironment)
        }
        return environment
    }

    /// An environment, which needs no organization if it has that of these settings.
    func environment(named text: String) throws(FlagsError) -> EnvironmentID {
        let owner = text.contains("/") ? nil : self.environment?.organization
        return try EnvironmentID(parsing: owner.map { "\($0)/\(text)" } ?? text)
    }

    /// The configuration of an administration client; throws if a required setting is missing.
    func administration() throws(CommandFailure) -> AdministrationConfiguration {
        guard !self.endpoints.isEmpty else {
            throw .setting(Texts.noEndpoint, next: Texts.nextNoEndpoint)
        }
        guard let credentials = self.credentials else {
            throw .setting(Texts.noCredentials, next: Texts.nextNoCredentials)
        }
        return AdministrationConfiguration(
            endpoints: self.endpoints,
            region: self.region,
            credentials: credentials,
            cluster: self.cluster,
            timeout: self.timeout
        )
    }

    private static func credentials(
        _ given: GivenSettings
    ) throws(CommandFailure) -> ClientConfiguration.Credentials? {
        guard (given.certificate == nil) == (given.key == nil) else {
            throw .setting(
                "--certificate and --key must be set together",
                next: Texts.nextNoCredentials
            )
        }
        guard let authority = given.authority?.text else { return nil }
        if let token = given.token?.text {
            // Copied from a message or a file, it may come with blanks or a line end.
            return .token(token.trimmed, authority: authority)
        }
        guard let certificate = given.certificate?.text, let key = given.key?.text else {
            return nil
        }
        return .certificate(authority: authority, certificate: certificate, key: key)
    }
}
