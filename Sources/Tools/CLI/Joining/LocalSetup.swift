internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
internal import LocalCluster
internal import Node
internal import PeerProtocol
internal import Raft

/// The configured node of this machine.
struct LocalSetup: Sendable {
    let folder: NodeFolder
    let cluster: String
    let own: NodeFile.Member
    let client: Endpoint
    let certificates: NodeFile.Certificates
    /// The client addresses of the other nodes in the configuration.
    let others: [Endpoint]

    init(_ folder: NodeFolder) throws {
        let configuration = try NodeConfiguration.load(path: folder.configuration)
        let (local, files) = (configuration.local, configuration.credentials)
        guard let client = Endpoint(local.clientAddress) else {
            throw CommandFailure.usage(
                Texts.invalidEndpoint(local.clientAddress, from: folder.configuration)
            )
        }
        self.folder = folder
        self.cluster = configuration.cluster
        self.client = client
        self.own = NodeFile.Member(
            id: local.id.rawValue,
            name: local.name,
            region: local.region,
            peer: local.peerAddress,
            client: local.clientAddress
        )
        self.certificates = NodeFile.Certificates(
            ca: files.authority,
            certificate: files.certificate,
            key: files.key
        )
        self.others = configuration.members.filter { $0.id != local.id }.compactMap {
            Endpoint($0.clientAddress)
        }
    }

    /// Connects to `endpoints` or to this node, as the node or with the certificate of an operator.
    func connect(
        to endpoints: [Endpoint]? = nil,
        as identity: (certificate: String, key: String)? = nil
    ) throws -> AdministrationClient {
        try ClusterAccess(
            endpoints: endpoints ?? [self.client],
            credentials: .certificate(
                authority: self.certificates.ca,
                certificate: identity?.certificate ?? self.certificates.certificate,
                key: identity?.key ?? self.certificates.key
            ),
            cluster: self.cluster
        ).client()
    }

    /// Starts the node, and runs `work` beside it.
    ///
    /// Returns when the node stops or, if systemd runs it, when `work` is done.
    func run(
        at place: NodePlace,
        log: LogOptions,
        _ work: @escaping @Sendable () async throws -> Void
    ) async throws {
        let asked = place.member(self.own.id)
        if asked.client != self.own.client || asked.region != self.own.region {
            StandardStreams.warn(
                "--host, --port and --region only apply to the first run; \(self.folder.configuration) "
                    + "has \(self.own.client) in \(self.own.region)"
            )
        }
        guard !self.folder.isService else {
            try await Self.startService()
            return try await work()
        }
        let task = Task { [path = self.folder.configuration] in
            var command = try NodeCommand.parse(["--config", path])
            command.log = log
            try await command.run()
        }
        let beside = Task {
            do {
                try await work()
            } catch  where !Task.isCancelled {
                task.cancel()
                throw error
            } catch {}
        }
        let result = await task.result
        beside.cancel()
        try await beside.value
        try result.get()
    }

    private static func startService() async throws {
        let outcome = try await CommandOutcome.run(
            "/usr/bin/env",
            arguments: ["systemctl", "start", "bandera-node"]
        )
        guard outcome.code == 0 else {
            throw CommandFailure(
                .failed,
                "cannot start bandera-node: \(outcome.error.split(separator: "\n").joined(separator: " "))",
                next: "check 'journalctl -u bandera-node', and repeat the command"
            )
        }
    }

    /// Repeats `attempt` while the cluster is not ready for it, and prints each new reason.
    static func persist<Answer>(_ attempt: () async throws -> Answer) async throws -> Answer {
        var announced: ErrorReason?
        // A new node always needs a moment, which is no news.
        let quietUntil = ContinuousClock.now + .seconds(5)
        while true {
            do {
                return try await attempt()
            } catch let error as BanderaError
                where error.isOutage || error.code == .outcomeUnknown || error.code == .refused
            {
                try await Task.sleep(for: .milliseconds(250))
                guard quietUntil < .now, error.reason != announced else { continue }
                StandardStreams.error("waiting: \(error.message)\n")
                announced = error.reason
            }
        }
    }

    /// Runs a command, and converts the errors of the layers below.
    static func explaining(_ what: String, _ body: () async throws -> Void) async throws {
        do {
            try await body()
        } catch let error as BanderaError {
            throw CommandFailure(error, doing: what)
        } catch let error as NodeError {
            throw CommandFailure(.failed, "\(what): \(error.message)")
        } catch  where error is TLSError || error is TransportError || error is LocalClusterError {
            throw CommandFailure(.failed, "\(what): \(error)")
        }
    }
}
