internal import ArgumentParser
internal import BanderaValues
internal import Node

/// The source of a command's connection settings.
protocol ConnectionSource {
    /// What the options say, without environment variables or a profile.
    var given: GivenSettings { get }
    /// The profile that the options name.
    var profile: String? { get }
}

/// The options of every command that connects to a cluster.
struct ConnectionOptions: ParsableArguments, ConnectionSource {
    @OptionGroup var place: PlaceOptions

    @Option(
        help: ArgumentHelp(
            "The preferred region to connect to; also BANDERA_REGION.",
            valueName: "region"
        )
    )
    var region: String?

    var profile: String? { self.place.profile }

    var given: GivenSettings {
        var given = self.place.given
        given.region = self.region.map { GivenSettings.Text(text: $0, source: "--region") }
        return given
    }
}

/// The connection options except --region, which has another meaning in some commands.
struct PlaceOptions: ParsableArguments, ConnectionSource {
    @Option(
        name: [.long, .customLong("endpoint")],
        help: ArgumentHelp(
            "The nodes to connect to, in order of preference. With BANDERA_ENDPOINTS instead, "
                + "the command looks for the nearest node.",
            valueName: "host:port[,…]"
        )
    )
    var endpoints: [String] = []

    @Option(
        name: .customLong("ca"),
        help: ArgumentHelp(
            "The CA certificate to verify the nodes with; also BANDERA_CA.",
            valueName: "file"
        ),
        completion: .file(extensions: ["pem", "crt"])
    )
    var authority: String?

    @Option(
        help: ArgumentHelp(
            "Your client certificate; also BANDERA_CERTIFICATE.",
            valueName: "file"
        ),
        completion: .file(extensions: ["pem", "crt"])
    )
    var certificate: String?

    @Option(
        help: ArgumentHelp(
            "The private key of --certificate; also BANDERA_KEY.",
            valueName: "file"
        ),
        completion: .file(extensions: ["pem", "key"])
    )
    var key: String?

    @Option(
        help: ArgumentHelp(
            "The expected name of the cluster; also BANDERA_CLUSTER.",
            valueName: "name"
        )
    )
    var cluster: String?

    @Option(
        help: ArgumentHelp(
            "The command's time limit, such as 500ms or 5s; also BANDERA_TIMEOUT.",
            valueName: "duration"
        )
    )
    var timeout: String?

    @Option(
        name: [.short, .long],
        help: ArgumentHelp(
            "The environment, such as acme/production, or staging in the same organization; also BANDERA_ENVIRONMENT.",
            valueName: "organization/environment"
        ),
        completion: .environments
    )
    var environment: String?

    @Option(
        help: ArgumentHelp(
            "The profile with connection settings; also BANDERA_PROFILE.",
            valueName: "name"
        )
    )
    var profile: String?

    @Option(
        name: [.short, .long],
        help: ArgumentHelp(
            "The output format: table, wide (a table with all details) or json (default: table on a "
                + "terminal, otherwise json); also BANDERA_OUTPUT.",
            valueName: "format"
        ),
        completion: .list(OutputFormat.allCases.map(\.rawValue) + [OutputFormat.wide])
    )
    var output: String?
}

extension PlaceOptions {
    var given: GivenSettings {
        func text(_ value: String?, _ option: String) -> GivenSettings.Text? {
            value.map { GivenSettings.Text(text: $0, source: option) }
        }
        var given = GivenSettings()
        given.endpoints = self.endpoints.flatMap { endpoints in
            GivenSettings.list(
                GivenSettings.Text(text: endpoints, source: GivenSettings.endpointsOption)
            )
        }
        given.authority = text(self.authority, "--ca")
        given.certificate = text(self.certificate, "--certificate")
        given.key = text(self.key, "--key")
        given.cluster = text(self.cluster, "--cluster")
        given.timeout = text(self.timeout, "--timeout")
        given.environment = text(self.environment, "--environment")
        given.output = text(self.output, "--output")
        return given
    }
}

extension ConnectionSource {
    /// The environment to which --environment narrows a list of an organization; a default one does not.
    ///
    /// - Parameter organization: the organization that is listed; empty for any.
    func narrowing(_ organization: String, in settings: ConnectionSettings) -> EnvironmentID? {
        guard self.given.environment != nil, let chosen = settings.environment,
            organization.isEmpty || organization == chosen.organization
        else { return nil }
        return chosen
    }

    /// The settings in force: options, a profile that they name, environment variables, any other profile.
    ///
    /// - Parameter read: gives the bytes of a file, `nil` when it does not exist.
    func settings(
        environment: [String: String],
        read: (String) throws(CommandFailure) -> [UInt8]?
    ) throws(CommandFailure) -> ConnectionSettings {
        try ConnectionSettings(
            self.merged(environment: environment, read: read) { SecretWarnings.check($0, at: $1) }
        )
    }

    /// The settings in force, unchecked; `found` receives the profile that is used, and its path.
    func merged(
        environment: [String: String],
        read: (String) throws(CommandFailure) -> [UInt8]?,
        found: (Profile, String) -> Void = { _, _ in }
    ) throws(CommandFailure) -> GivenSettings {
        let variables = GivenSettings.variables(environment)
        var given = variables.overridden(by: self.given)
        let named = self.profile ?? environment["BANDERA_PROFILE"].flatMap { $0.isEmpty ? nil : $0 }
        let name = named ?? Profile.defaultName
        let path = try Profile.path(of: name, environment: environment)
        if let bytes = try read(path) {
            let profile = try Profile.parse(bytes, path: path)
            found(profile, path)
            let saved = GivenSettings.profile(profile.withKnownMembers(at: path, read), path: path)
            if named != nil, self.profile == nil, saved.isForOtherCluster(than: variables) {
                StandardStreams.warnOnce(
                    "BANDERA_ENDPOINTS overrides the cluster of BANDERA_PROFILE: unset it, or use --profile"
                )
            }
            if named != nil, self.profile == nil, self.given.environment == nil,
                let own = saved.environment?.text,
                let other = variables.environment?.text, own != other
            {
                StandardStreams.warnOnce(
                    "BANDERA_ENVIRONMENT selects \(other), not \(own) as BANDERA_PROFILE does: unset it, or use --profile"
                )
            }
            given =
                self.profile == nil
                ? saved.overridden(by: given)
                : saved.completed(by: variables).overridden(by: self.given)
        } else if named != nil {
            throw .setting("profile '\(name)' does not exist: cannot find \(path)")
        } else if given.endpoints.isEmpty {
            // Only without endpoints: the local administrator's identity is not for other clusters.
            let standalone = StandaloneNode.dataFolder(environment)
                .map { "\($0)/\(StandaloneSetup.profileName)" }
            for path in [Profile.systemPath, standalone].compactMap(\.self) {
                guard let bytes = try? read(path) else { continue }
                let profile = try Profile.parse(bytes, path: path)
                found(profile, path)
                given = GivenSettings.profile(profile.withKnownMembers(at: path, read), path: path)
                    .overridden(by: given)
                break
            }
        }
        return given
    }
}
