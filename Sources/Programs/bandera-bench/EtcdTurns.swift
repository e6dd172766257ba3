internal import BanderaTLS
internal import LocalCluster

/// Durable writes to three etcd processes with TLS and default settings.
///
/// There are as many keys as clients, and the writes change them in turn.
final class EtcdTurns: Contestant {
    static let etcd = "/usr/bin/etcd"
    static let etcdctl = "/usr/bin/etcdctl"
    static let packages = "etcd-server etcd-client"
    static let keyPrefix = "bench-"
    /// The calls that etcd accepts at once on one connection.
    private static let streamsMax = 250

    private(set) var figures = WriteFigures()
    private let scratch: ScratchFolder
    private let certificates: ClusterCertificates
    private let plan: WritePlan
    private let writesPerTurn: Int
    private var servers: [ServerProcess] = []
    private(set) var ports: [UInt16] = []

    /// Starts the cluster, and warms it up with a turn that does not count.
    init(_ plan: WritePlan, writesPerTurn: Int) async throws {
        self.plan = plan
        self.writesPerTurn = writesPerTurn
        self.scratch = try ScratchFolder(under: BenchProcess.temporaryFolder)
        self.certificates = try ClusterCertificates(cluster: "etcd", folder: self.scratch.path)
        try self.certificates.issue(.node(1), file: "etcd")
        let ports = try LoopbackPorts.draw(6)
        let peers = ports[3...].map { "https://127.0.0.1:\($0)" }
        for index in 0..<3 { try await self.start(index, port: ports[index], peers: peers) }
        try await self.takeTurn()
        self.figures = WriteFigures()
    }

    deinit {
        self.servers = []
        self.scratch.remove()
    }

    func takeTurn() async throws {
        let before = try await self.leader()
        let request = HTTP2Load.Request(
            path: "/etcdserverpb.KV/Put",
            isGRPC: true,
            body: Self.put(valueBytes: self.plan.valueBytes),
            numbers: self.plan.clients
        )
        let load = try HTTP2Load(
            request,
            port: Int(before.port),
            authority: self.certificates.authorityPath,
            connections: max(self.plan.connectionCount, self.plan.clients / Self.streamsMax + 1)
        )
        let idle = try self.processorMicroseconds
        let outcome = try load.run(clients: self.plan.clients, calls: self.writesPerTurn)
        let spent = try self.processorMicroseconds - idle
        let written = try await self.leader().revision - before.revision
        guard written == self.writesPerTurn else {
            throw BenchError("etcd applied \(written) of \(self.writesPerTurn) writes")
        }
        self.figures.add(outcome, processorMicroseconds: spent)
    }

    /// The options with which `etcdctl` reaches a node.
    func connectionArguments(port: UInt16) -> [String] {
        ["--endpoints", "https://127.0.0.1:\(port)", "--cacert", self.certificates.authorityPath]
    }

    private func path(_ name: String) -> String { "\(self.scratch.path)/\(name)" }

    private var processorMicroseconds: UInt64 {
        get throws { try self.servers.reduce(0) { try $0 + $1.usage.processorMicroseconds } }
    }

    private func start(_ index: Int, port: UInt16, peers: [String]) async throws {
        let address = "https://127.0.0.1:\(port)"
        let certificate = self.certificates.certificatePath("etcd")
        let key = self.certificates.keyPath("etcd")
        let members = peers.enumerated().map { "node-\($0)=\($1)" }.joined(separator: ",")
        let arguments = [
            "--name", "node-\(index)", "--data-dir", self.path("node-\(index)"),
            "--listen-client-urls", address, "--advertise-client-urls", address,
            "--listen-peer-urls", peers[index], "--initial-advertise-peer-urls", peers[index],
            "--initial-cluster", members, "--cert-file", certificate, "--key-file", key,
            "--peer-cert-file", certificate, "--peer-key-file", key, "--peer-client-cert-auth",
            "--peer-trusted-ca-file", self.certificates.authorityPath,
        ]
        let log = self.path("node-\(index).log")
        self.servers.append(try await ServerProcess(Self.etcd, arguments, port: port, log: log))
        self.ports.append(port)
    }

    private func leader() async throws -> (port: UInt16, revision: Int) {
        try await Patience.wait(.seconds(30), for: "a leader of etcd") {
            for port in self.ports {
                let arguments =
                    self.connectionArguments(port: port) + [
                        "--write-out", "fields", "endpoint", "status",
                    ]
                let lines = (try? await Program.output(Self.etcdctl, arguments))?.split(
                    separator: "\n"
                )
                func field(_ name: String) -> Substring? {
                    lines?.first { $0.hasPrefix("\"\(name)\"") }?.split(separator: " ").last
                }
                if field("Leader") == field("MemberID"), let revision = Int(field("Revision") ?? "")
                {
                    return (port, revision)
                }
            }
            return nil
        }
    }

    /// A `PutRequest`.
    ///
    /// `valueBytes` MUST be from 128 to 16,383.
    private static func put(valueBytes: Int) -> [UInt8] {
        let name = Array((Self.keyPrefix + HTTP2Load.number).utf8)
        let key: [UInt8] = [0x0A, UInt8(name.count)] + name
        let value = [0x12, UInt8(valueBytes & 0x7F | 0x80), UInt8(valueBytes >> 7)]
        return key + value + LoadTenant.value(0, bytes: valueBytes).utf8
    }
}
