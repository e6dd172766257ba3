internal import Administration
package import BanderaClient
internal import BanderaCrypto
internal import BanderaTLS
package import Certificates
internal import Flags
internal import FoundationEssentials
internal import Glibc
internal import Logging
internal import Synchronization

/// A real `bandera relay` process with a certificate, on the loopback interface.
///
/// It ends with `destroy()`, and at the latest with this process.
package final class LocalRelay: Sendable {
    /// What the relays of one environment have in common.
    package struct Source: Sendable {
        /// The way of an application, or of a relay, to the nodes.
        package var access: ClusterAccess
        let environment: EnvironmentID
        let authority: CertificateAuthority
        let executable: String
        let token: String
        let authorityPath: String

        /// Creates a `server_sdk` token of the environment, as the operator of `access`.
        package init(
            _ access: ClusterAccess,
            _ environment: EnvironmentID,
            authority: CertificateAuthority,
            executable: String
        ) async throws {
            let secret = TokenSecret.random(for: Role.serverSDK.rawValue)
            let token = AccessToken(
                id: "relays-\(secret.sha256.prefix(8))",
                organization: environment.organization,
                environment: environment.environment,
                role: .serverSDK,
                sha256: secret.sha256
            )
            let client = try access.client()
            defer { client.shutdown() }
            _ = try await client.write(.createToken(token))
            self.access = access
            self.access.credentials = .token(secret.text, authority: access.authorityPath)
            self.environment = environment
            self.authority = authority
            self.executable = executable
            self.token = secret.text
            self.authorityPath = URL(filePath: access.authorityPath).absoluteURL.path
        }
    }

    /// Its client port, with its region.
    package let endpoint: Endpoint
    private let source: Source
    private let folder: ScratchFolder
    private let process = Mutex<ChildProcess?>(nil)

    /// Lays out a relay; starting it is the next step.
    package init(_ source: Source, region: String, port: UInt16, under parent: String) throws {
        self.source = source
        self.endpoint = Endpoint(host: "127.0.0.1", port: Int(port), region: region)
        self.folder = try ScratchFolder(under: parent)
        // It holds a key that SDKs trust.
        _ = unsafe chmod(self.folder.path, 0o700)
        let issued = try source.authority.issue(
            PeerIdentity(cluster: source.access.cluster, name: .relay("local-\(port)")),
            ipAddresses: [self.endpoint.host],
            validity: ClusterCertificates.validity(untilDays: 1)
        )
        try issued.write(certificatePath: self.path("relay.crt"), keyPath: self.path("relay.key"))
        let file = Value.document([
            "region": .string(region),
            "client": .string(self.endpoint.address),
            "data": "data",
            "ca": .string(source.authorityPath),
            "endpoints": .array(source.access.endpoints.map { .string($0.address) }),
            "tls": .document(["certificate": "relay.crt", "key": "relay.key"]),
            "environments": .array([
                .document([
                    "environment": .string(source.environment.description),
                    "token": .string(source.token),
                ])
            ]),
        ])
        var json = JSONWriter()
        json.value(file)
        try Data(json.bytes).write(to: URL(filePath: self.path("relay.json")))
    }

    /// Starts a relay for each of `regions`, and returns when all of them serve.
    package static func start(
        _ source: Source,
        regions: [String],
        under parent: String
    ) async throws -> [LocalRelay] {
        var relays: [LocalRelay] = []
        do {
            for region in regions {
                let port = try LoopbackPorts.one()
                let relay = try LocalRelay(source, region: region, port: port, under: parent)
                relays.append(relay)
                try relay.start()
                try await relay.serving()
            }
        } catch {
            for relay in relays { await relay.destroy() }
            throw error
        }
        return relays
    }

    /// Starts the process, unless it runs.
    package func start() throws(LocalClusterError) {
        guard self.running == nil else { return }
        let process = try ChildProcess.spawn(
            self.source.executable,
            arguments: ["relay", "--config", self.path("relay.json")],
            environment: ["PATH=/usr/bin:/bin", "SWIFT_BACKTRACE=enable=no"],
            name: "relay \(self.endpoint)",
            output: self.path("log"),
            error: self.path("log")
        )
        self.process.withLock { $0 = process }
    }

    /// Ends the process at once, and waits until it is gone.
    package func kill() async {
        guard let process = self.running else { return }
        process.signal(SIGKILL)
        _ = try? await process.exit(within: LocalClusterLimits.killTimeout)
    }

    /// What the process has used; `nil` if it does not run.
    package var usage: ProcessUsage? { self.running.flatMap { ProcessUsage.read(pid: $0.pid) } }

    /// Stops the process, so that the cluster forgets it at once, and removes its folder.
    package func destroy() async {
        if let process = self.running {
            process.signal(SIGTERM)
            _ = try? await process.exit(within: .seconds(1))
        }
        await self.kill()
        self.folder.remove()
    }

    /// Waits until an application gets its flags from the relay.
    private func serving() async throws {
        var configuration = ClientConfiguration(
            endpoints: [self.endpoint],
            environment: self.source.environment,
            credentials: self.source.access.credentials,
            cluster: self.source.access.cluster,
            usage: .off
        )
        configuration.logger.logLevel = .critical
        configuration.timing.backoffMax = .milliseconds(100)
        let client = try BanderaClient(configuration)
        let freshness = try? await client.waitUntilReady(timeout: LocalClusterLimits.catchUpTimeout)
        await client.shutdown()
        guard freshness == nil else { return }
        let log = (try? Data(contentsOf: URL(filePath: self.path("log")))) ?? Data()
        let tail = String(decoding: log.suffix(LocalClusterLimits.logTailBytes), as: UTF8.self)
        throw LocalClusterError(.process, "the relay at \(self.endpoint) does not serve: \(tail)")
    }

    private var running: ChildProcess? {
        guard let process = self.process.withLock({ $0 }), process.exit == nil else { return nil }
        return process
    }

    private func path(_ name: String) -> String { "\(self.folder.path)/\(name)" }
}
