internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import LocalCluster

/// Which cluster is measured.
struct ClusterOptions: ParsableArguments {
    static let binaryHelp: ArgumentHelp =
        "The bandera executable to start; otherwise BANDERA_BINARY, or the one beside."
    static let againstHelp: ArgumentHelp =
        "Another bandera executable: both are measured in turns, side by side."

    @Option(help: "Measure a running cluster: client addresses, host:port[,…].")
    var endpoints: String?

    @Option(name: .customLong("ca"), help: "The authority of that cluster, PEM.")
    var authority: String?

    @Option(help: "An operator's certificate of that cluster, PEM.")
    var certificate: String?

    @Option(help: "The key of --certificate, PEM.")
    var key: String?

    @Option(help: "The name of that cluster.")
    var cluster: String?

    @Option(help: ClusterOptions.binaryHelp)
    var binary: String?

    func validate() throws {
        guard let endpoints = self.endpoints else { return }
        guard self.authority != nil, self.certificate != nil, self.key != nil else {
            throw ValidationError("--endpoints needs --ca, --certificate and --key")
        }
        for text in endpoints.split(separator: ",") where Endpoint(String(text)) == nil {
            throw ValidationError("--endpoints: '\(text)' is not host:port")
        }
    }

    /// Hands the cluster to `body`; one that was started for it is gone afterwards.
    func withCluster<Success>(
        _ configuration: LocalClusterConfiguration = LocalClusterConfiguration(cluster: "bench"),
        _ body: (LocalCluster) async throws -> Success
    ) async throws -> Success {
        if let access = self.access { return try await body(LocalCluster.attach(to: access)) }
        return try await Self.withCluster(of: self.binary, configuration, body)
    }

    /// Hands a new cluster of the executable to `body`.
    static func withCluster<Success>(
        of binary: String?,
        _ configuration: LocalClusterConfiguration = LocalClusterConfiguration(cluster: "bench"),
        _ body: (LocalCluster) async throws -> Success
    ) async throws -> Success {
        try await Program.requireBandera(BanderaExecutable.locate(binary))
        var configuration = configuration
        configuration.executable = binary
        configuration.parentFolder = BenchProcess.temporaryFolder
        BenchProcess.progress("starting \(configuration.regions.count) node processes")
        return try await withLocalCluster(configuration, body)
    }

    private var access: ClusterAccess? {
        guard let endpoints = self.endpoints, let authority = self.authority,
            let certificate = self.certificate, let key = self.key
        else { return nil }
        return ClusterAccess(
            endpoints: endpoints.split(separator: ",").compactMap { Endpoint(String($0)) },
            credentials: .certificate(authority: authority, certificate: certificate, key: key),
            cluster: self.cluster ?? ""
        )
    }
}

extension LocalCluster {
    /// The access with the bench's token, in a cluster that the bench started.
    var tokenAccess: ClusterAccess {
        var access = self.access
        if let authority = self.certificates?.authorityPath {
            access.credentials = .token(BenchToken.text, authority: authority)
        }
        return access
    }

    /// The port at which a node serves HTTP.
    func webPort(of id: UInt64) throws -> Int {
        guard let port = try self.node(id).webPort else {
            throw BenchError("the node serves no HTTP")
        }
        return port
    }

    /// The options with which the command line reaches the first node.
    var connectionArguments: [String] {
        get throws {
            guard
                case .certificate(let authority, let certificate, let key) = self.access.credentials
            else { throw BenchError("the cluster has no operator's certificate") }
            return [
                "--endpoint", try self.node(1).client.address, "--cluster", self.access.cluster,
                "--ca", authority, "--certificate", certificate, "--key", key,
            ]
        }
    }
}
