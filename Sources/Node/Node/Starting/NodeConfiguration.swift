package import Backups
package import BanderaClientProtocol
package import Events
internal import FoundationEssentials
internal import Measurement
package import Notifications
package import OpenID
package import PeerProtocol
package import Raft
package import Replica
package import Service

/// What a node's configuration file says.
///
/// JSON; every key is listed in `Key`, others are refused.
package struct NodeConfiguration: Sendable {
    /// Where certificates and the key lie, in PEM.
    package struct Credentials: Sendable, Equatable {
        package var authority: String
        package var certificate: String
        package var key: String

        package init(authority: String, certificate: String, key: String) {
            self.authority = authority
            self.certificate = certificate
            self.key = key
        }
    }

    /// A bearer token that the client port accepts in place of a certificate.
    package typealias Token = AccessPolicy.Token

    /// How quickly a dead leader is noticed, in milliseconds.
    package struct Timing: Sendable, Equatable {
        package var heartbeat: UInt64 = 30
        package var electionMin: UInt64 = 150
        package var electionMax: UInt64 = 300
        /// Whether these are the least values, which grow with the measured round trips.
        package var adapts = true

        package init() {}
    }

    /// How linearizable reads find out what is newest.
    package struct Reads: Sendable, Equatable {
        /// How long a node that answered a heartbeat elects nobody else, in milliseconds; 0 asks a
        /// majority for each round of reads instead.
        ///
        /// The same on all nodes. A dead leader is replaced only after it.
        package var leaseMilliseconds: UInt64 = 0
        /// By how many thousandths the clocks of two nodes may differ in speed.
        package var clockDriftPermille: UInt64 = 50

        package init() {}
    }

    /// Where the listeners are, when that is not where the others reach them: behind an address
    /// translation, in a container, or in a test that puts something in between.
    package struct Listen: Sendable, Equatable {
        package var peer: String?
        package var client: String?

        package init(peer: String? = nil, client: String? = nil) {
            self.peer = peer
            self.client = client
        }
    }

    /// Where HTTP clients are served.
    package struct Web: Sendable, Equatable {
        /// As `host:port`.
        package var address: String
        /// The paths of a public certificate with its intermediates, and of its key; `nil` serves without
        /// TLS, for a proxy.
        package var certificate: Certificate?
        /// Whether HTTP without TLS may be served on a private network.
        var allowsPlaintext = false
        /// The addresses and networks whose `X-Forwarded` headers count.
        var trustedProxies = ["127.0.0.0/8", "::1"]
        /// Where browsers reach the node, if not at `address`: `https://flags.example.com`.
        package var url: String?
        /// Where clients reach this node alone, if several nodes share `url`.
        package var nodeURL: String?
        /// The folder of the drill reports that the panel shows to operators.
        package var drillReports: String?
        /// The SHA-256 of a token that may only read `/metrics`, in lowercase hexadecimal.
        package var metricsTokenHash: String?
        /// The OpenID Connect providers, by organization.
        package var providers: [String: ProviderSettings] = [:]

        package struct Certificate: Sendable, Equatable {
            package var path: String
            package var key: String

            package init(path: String, key: String) {
                self.path = path
                self.key = key
            }
        }

        package init(address: String, certificate: Certificate? = nil) {
            self.address = address
            self.certificate = certificate
        }
    }

    package var cluster: String
    package var node: NodeID
    /// Whether the node waits to be added to a cluster that runs, instead of founding one.
    package var join = false
    /// Where raw events are stored.
    package var events = EventSettings()
    /// `nil` if `members` lists the nodes, each with a fixed id.
    package var group: NodeGroup?
    /// `nil` unless the settings name no cluster.
    package var standalone: StandaloneNode?
    /// `nil` unless the node has waited with an empty data folder.
    var admission: Admission?
    /// The folder of the log and the record store.
    package var data: String
    /// Who founds the cluster, or where one that runs is found.
    ///
    /// It counts until the log says who belongs to the cluster.
    package var members: [Member]
    /// `nil` without a file, and in a group, whose pattern has the addresses of all members.
    var knownMembers: KnownMembers?
    package var credentials: Credentials
    package var tokens: [Token]
    package var timing: Timing
    package var reads = Reads()
    /// How much of the log is kept for nodes that are behind.
    package var compaction = CompactionPolicy()
    /// Whether operators may inject faults into the node, to rehearse failures.
    package var allowsDrills = false
    /// The milliseconds that the node adds to round trips with peers and clients, by their region in upper case.
    package var simulatedRoundTrips: [String: UInt32] = [:]
    /// How many bytes of snapshots the node makes and sends in a second.
    package var snapshotBytesPerSecond = ReplicaLimits.snapshotBytesPerSecond
    /// `nil` schedules no backups.
    package var backup: BackupSettings?
    package var listen = Listen()
    /// Where alerts are sent.
    package var notifications = NotificationSettings()
    /// The server that the guardrails of each organization query.
    var prometheus: [String: PrometheusServer] = [:]
    /// `nil` serves no HTTP.
    package var web: Web?
    /// Where probes and metrics are served without TLS, as `host:port`.
    package var probesAddress: String?
    /// Regions whose clients use the nodes of another region.
    package var regionMap: [RegionMapping] = []
    /// Threads that serve clients.
    ///
    /// With 0 the consensus loop serves them: the shortest way for a write on a small machine, but a
    /// fan-out to many thousands of watches then delays heartbeats.
    package var clientThreads: Int

    package init(
        cluster: String,
        node: NodeID,
        data: String,
        members: [Member],
        credentials: Credentials,
        tokens: [Token] = [],
        timing: Timing = Timing(),
        clientThreads: Int = 1
    ) {
        self.cluster = cluster
        self.node = node
        self.data = data
        self.members = members
        self.credentials = credentials
        self.tokens = tokens
        self.timing = timing
        self.clientThreads = clientThreads
    }

    /// Where clients reach this node.
    package var clientAddress: String { self.local.clientAddress }

    /// This node's own entry.
    ///
    /// The configuration must have been validated.
    package var local: Member {
        guard let member = self.members.first(where: { $0.id == self.node }) else {
            preconditionFailure("the configuration was not validated")
        }
        return member
    }
}

// MARK: - Validation

extension NodeConfiguration {
    /// The same configuration, or an error that names the first thing wrong with it.
    package func validated() throws(NodeError) -> NodeConfiguration {
        try Self.require(!self.cluster.isEmpty, "\"cluster\" must not be empty")
        try Self.require(!self.data.isEmpty, "\"data\" must name a folder")
        try Self.require(
            (1...NodeLimits.membersMax).contains(self.members.count),
            "\"members\" must list between 1 and \(NodeLimits.membersMax) nodes"
        )
        let ids = self.members.map(\.id)
        try Self.require(!ids.contains(NodeID(0)), "a member's \"id\" must not be 0")
        for id in ids where ids.count(where: { $0 == id }) > 1 {
            throw NodeError(
                .configuration,
                "\"members\" lists the id \(id.rawValue) twice: ids are unique"
            )
        }
        try Self.require(
            ids.contains(self.node),
            "\"node\" is \(self.node.rawValue), but no member has that id"
        )
        let addresses = self.members.flatMap { [$0.peerAddress, $0.clientAddress] }
        for address in addresses {
            try Self.require(
                SocketEndpoint(address) != nil,
                "\"\(address)\" is not an address: write host:port with a port from 1 to 65535"
            )
            try Self.require(
                addresses.count(where: { $0 == address }) == 1,
                "the address \(address) is used twice: every listener needs its own"
            )
        }
        for address in [self.listen.peer, self.listen.client].compactMap(\.self) {
            try Self.require(
                SocketEndpoint(address) != nil,
                "\"listen\": \"\(address)\" is not an address: write host:port"
            )
        }
        if let web = self.web { try Self.validate(web, beside: addresses) }
        try self.validateProbes(beside: addresses)
        try Self.require(
            (0...64).contains(self.clientThreads),
            "\"client_threads\" must be from 0 to 64"
        )
        try self.validateTiming()
        try Self.require(
            self.snapshotBytesPerSecond >= NodeLimits.snapshotBytesPerSecondMin,
            "\"snapshots.bytes_per_second\" must be at least "
                + "\(NodeLimits.snapshotBytesPerSecondMin)"
        )
        for token in self.tokens {
            try Self.require(
                token.sha256.count == 64 && token.sha256.allSatisfy(\.isHexDigit),
                "a token's \"sha256\" must be 64 hexadecimal digits"
            )
        }
        return self
    }

    private func validateTiming() throws(NodeError) {
        let timing = self.timing
        try Self.require(timing.heartbeat > 0, "\"timing.heartbeat_ms\" must be at least 1")
        try Self.require(
            !timing.adapts || self.reads.leaseMilliseconds <= NodeLimits.leaseMillisecondsMax,
            "\"reads.lease_ms\" must be at most \(NodeLimits.leaseMillisecondsMax): "
                + "no leader is elected while a lease lasts"
        )
        try Self.require(
            timing.electionMin / 2 >= timing.heartbeat,
            "\"timing.election_ms_min\" must be at least twice \"timing.heartbeat_ms\", better five times"
        )
        try Self.require(
            timing.electionMax > timing.electionMin && timing.electionMax <= 3_600_000,
            "\"timing.election_ms_max\" must exceed \"timing.election_ms_min\", and be at most an hour"
        )
        try Self.require(
            self.reads.leaseMilliseconds < self.timing.electionMin,
            "\"reads.lease_ms\" must be less than \"timing.election_ms_min\""
        )
        try Self.require(
            self.reads.clockDriftPermille < 1_000,
            "\"reads.clock_drift_permille\" must be less than 1000"
        )
    }

    package static func validate(_ web: Web, beside addresses: [String]) throws(NodeError) {
        guard let endpoint = SocketEndpoint(web.address) else {
            throw NodeError(
                .configuration,
                "configuration: \"web.address\": \"\(web.address)\" is not an address: write host:port"
            )
        }
        try self.require(
            !addresses.contains(web.address),
            "the address \(web.address) is used twice: every listener needs its own"
        )
        try self.validatePlaintext(of: web, at: endpoint.host)
    }

    package static func require(_ holds: Bool, _ message: String) throws(NodeError) {
        guard holds else { throw NodeError(.configuration, "configuration: \(message)") }
    }
}

/// A `host:port` pair.
package struct SocketEndpoint: Hashable, Sendable, CustomStringConvertible {
    package let host: String
    package let port: Int

    /// `nil` unless the text is `host:port` with a port from 1 to 65535.
    ///
    /// IPv6 hosts are bracketed.
    package init?(_ text: String) {
        guard let colon = text.lastIndex(of: ":"),
            let port = Int(text[text.index(after: colon)...]), (1...65_535).contains(port)
        else { return nil }
        var host = text[..<colon]
        if host.first == "[", host.last == "]" { host = host.dropFirst().dropLast() }
        guard !host.isEmpty else { return nil }
        self.host = String(host)
        self.port = port
    }

    package var description: String {
        self.host.contains(":") ? "[\(self.host)]:\(self.port)" : "\(self.host):\(self.port)"
    }
}
