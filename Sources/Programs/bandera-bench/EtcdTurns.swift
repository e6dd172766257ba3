internal import BanderaTLS
internal import FoundationEssentials
internal import LocalCluster

/// Durable writes to three etcd processes with TLS and default settings.
///
/// `h2load` sends the gRPC calls. It costs less than etcd's own client, which would take processor time from
/// the servers. It repeats one request, so all writes have the same key.
final class EtcdTurns: Contestant {
    static let etcd = "/usr/bin/etcd"
    static let etcdctl = "/usr/bin/etcdctl"
    static let h2load = "/usr/bin/h2load"

    private(set) var figures = WriteFigures()
    private let scratch: ScratchFolder
    private let certificates: ClusterCertificates
    private let plan: WritePlan
    private let writesPerTurn: Int
    private var servers: [ServerProcess] = []
    private var addresses: [String] = []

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
        try Data(Self.put(valueBytes: plan.valueBytes)).write(to: URL(filePath: self.path("put")))
        try await self.takeTurn()
        self.figures = WriteFigures()
    }

    deinit {
        self.servers = []
        self.scratch.remove()
    }

    func takeTurn() async throws {
        let before = try await self.leader()
        let idle = try self.processorMicroseconds
        let outcome = try await self.write(to: before.address)
        let spent = try self.processorMicroseconds - idle
        // gRPC answers a failed call with status 200, too.
        let written = try await self.leader().revision - before.revision
        guard written == self.writesPerTurn else {
            throw BenchError("etcd applied \(written) of \(self.writesPerTurn) writes")
        }
        self.figures.add(outcome, processorMicroseconds: spent)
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
        self.addresses.append(address)
    }

    private func leader() async throws -> (address: String, revision: Int) {
        try await Patience.wait(.seconds(30), for: "a leader of etcd") {
            for address in self.addresses {
                let arguments = [
                    "--endpoints", address, "--cacert", self.certificates.authorityPath,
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
                    return (address, revision)
                }
            }
            return nil
        }
    }

    private func write(to address: String) async throws -> WriteOutcome {
        let log = self.path("requests")
        try? FileManager.default.removeItem(atPath: log)
        let connections = self.plan.connectionCount
        let arguments = [
            "--requests=\(self.writesPerTurn)", "--clients=\(connections)",
            "--max-concurrent-streams=\((self.plan.clients + connections - 1) / connections)",
            "--data=\(self.path("put"))", "--header=content-type: application/grpc",
            "--header=te: trailers", "--log-file=\(log)", "\(address)/etcdserverpb.KV/Put",
        ]
        try await Program.output(Self.h2load, arguments)
        var outcome = WriteOutcome()
        var (first, last) = (UInt64.max, UInt64.min)
        // Each line has a request's start, its status and its duration, in microseconds.
        for line in try String(contentsOfFile: log, encoding: .utf8).split(separator: "\n") {
            let numbers = line.split(separator: "\t").compactMap { UInt64($0) }
            guard numbers.count == 3 else { throw BenchError("a write to etcd failed: \(line)") }
            outcome.latencies.record(nanoseconds: numbers[2] * 1_000)
            (first, last) = (min(first, numbers[0]), max(last, numbers[0] + numbers[2]))
        }
        outcome.seconds = Double(last - min(first, last)) / 1e6
        return outcome
    }

    /// A `PutRequest` with its gRPC prefix.
    ///
    /// `valueBytes` MUST be from 128 to 16,383.
    private static func put(valueBytes: Int) -> [UInt8] {
        let key: [UInt8] = [0x0A, 5] + Array("bench".utf8)
        let value = [0x12, UInt8(valueBytes & 0x7F | 0x80), UInt8(valueBytes >> 7)]
        let message = key + value + LoadTenant.value(0, bytes: valueBytes).utf8
        return [0, 0, 0, UInt8(message.count >> 8), UInt8(message.count & 0xFF)] + message
    }
}
