internal import BanderaTLS
internal import BanderaTransport
package import Flags
internal import LocalCluster
internal import NIOCore
internal import Node
internal import Relay

/// A relay of a virtual cluster, which ends with it.
package final class VirtualRelay {
    package let name: String
    /// The client addresses of its upstreams, from its next start on.
    package var endpoints: [String]
    private unowned let cluster: VirtualCluster
    /// The other members of its configuration, as JSON.
    private let settings: String
    private(set) var core: RelayCore?

    fileprivate init(
        _ name: String,
        of cluster: VirtualCluster,
        endpoints: [String],
        settings: String
    ) {
        self.name = name
        self.cluster = cluster
        self.endpoints = endpoints
        self.settings = settings
    }

    package var clientAddress: String { "\(self.host):2" }
    package var dataFolder: String { "\(self.cluster.folder.path)/\(self.name)" }
    var host: String { "\(self.name).invalid" }

    /// Whether its upstreams are silent; clients still reach it.
    package var isCutOff = false {
        didSet {
            if self.isCutOff {
                self.cluster.ports.cutOff.insert(self.host)
            } else {
                self.cluster.ports.cutOff.remove(self.host)
            }
        }
    }

    /// The text of `/readyz`.
    package func readiness() throws -> String {
        try self.cluster.response(of: self.cluster.open("GET", "/readyz", via: self)).text.trimmed
    }

    /// Starts it from its data folder, and waits until its readiness begins with a word.
    package func start(until state: String = "ok") throws {
        let text = #"{"endpoints": \#(self.endpoints), \#(self.settings)}"#
        let configuration = try RelayConfiguration.load(
            path: self.cluster.write(text, to: "\(self.name).json"),
            variables: [:]
        )
        var environment = self.cluster.environment
        environment.connector = self.cluster.ports.connector(of: self.host)
        let core = try self.cluster.run { [environment, logger = self.cluster.log.logger] in
            try await RelayCore(configuration, in: environment, logger: logger)
        }
        self.core = core
        self.cluster.ports.listeners[self.host] = core.clientTLS.map {
            TransportServer.acceptor(
                on: core.doors.eventLoop,
                tls: $0,
                hello: core.hello,
                service: core.doors.value.binary
            )
        }
        try self.cluster.run { try await core.start() }
        try self.cluster.wait(for: "the relay to be \(state)") {
            try self.readiness().hasPrefix(state)
        }
    }

    /// Stops it after it has told the cluster, and has passed on its usage.
    package func stop() throws {
        guard let core = self.core.take() else { return }
        try self.cluster.run {
            await core.leave()
            await core.stop()
        }
        self.cluster.ports.close(self.host)
        self.cluster.stoppedRelays.append(core)
    }

    /// Stops it without notice.
    package func kill() throws {
        self.isCutOff = true
        defer { self.isCutOff = false }
        self.cluster.ports.close(self.host)
        try self.stop()
    }
}

extension VirtualCluster {
    /// Starts a relay of one environment.
    ///
    /// - Parameters:
    ///   - isAnnounced: whether it has a certificate and a client port, so that SDKs and other relays can use it.
    ///   - upstream: `nil` for the nodes.
    package func startRelay(
        _ name: String,
        of environment: EnvironmentID,
        token: String,
        region: String = "",
        isAnnounced: Bool = false,
        upstream: VirtualRelay? = nil
    ) throws -> VirtualRelay {
        var settings = """
            "name": "\(name)", "data": "\(name)", "ca": "ca.crt", "web": {"address": "\(Self.host)"},
            "environments": [{"environment": "\(environment)", "token": "\(token)"}]
            """
        if !region.isEmpty { settings += #", "region": "\#(region)""# }
        if isAnnounced {
            try self.certificates.issue(.relay(name), file: name)
            settings +=
                #", "client": "\#(name).invalid:2", "tls": {"certificate": "\#(name).crt", "key": "\#(name).key"}"#
        }
        let endpoints =
            upstream.map { [$0.clientAddress] } ?? self.nodeIDs.map { "\(Self.host(of: $0)):2" }
        let relay = VirtualRelay(name, of: self, endpoints: endpoints, settings: settings)
        self.relays.append(relay)
        try relay.start()
        return relay
    }
}
