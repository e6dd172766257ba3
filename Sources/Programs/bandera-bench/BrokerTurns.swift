internal import ArgumentParser
internal import BanderaTLS
internal import CFanout
internal import LocalCluster

/// Pushes of a server that speaks the Redis protocol, to subscribers that are written in C.
@safe final class BrokerTurns: Contestant {
    enum Broker {
        case redis
        /// See `FloorCommand`.
        case floor
    }

    static let redis = "/usr/bin/redis-server"

    private(set) var figures = PushFigures()
    private let scratch: ScratchFolder
    private let server: ServerProcess
    private let clients: OpaquePointer
    private let options: PushOptions
    private let changes: Int

    /// Starts the server, and connects the subscribers.
    init(_ broker: Broker, _ options: PushOptions, changes: Int) async throws {
        self.scratch = try ScratchFolder(under: BenchProcess.temporaryFolder)
        self.options = options
        self.changes = changes
        let certificates = try ClusterCertificates(cluster: "broker", folder: self.scratch.path)
        try certificates.issue(.node(1), file: "broker")
        let authority = certificates.authorityPath
        let certificate = certificates.certificatePath("broker")
        let key = certificates.keyPath("broker")
        let port = try LoopbackPorts.one()
        let (program, arguments) =
            switch broker {
            case .floor: ("/proc/self/exe", ["floor", "\(port)", authority, certificate, key])
            case .redis:
                (
                    Self.redis,
                    [
                        "--bind", "127.0.0.1", "--port", "0", "--tls-port", "\(port)",
                        "--tls-ca-cert-file", authority, "--tls-cert-file", certificate,
                        "--tls-key-file", key, "--maxclients", "\(options.subscribers + 8)",
                        "--save", "", "--dir", self.scratch.path,
                    ]
                )
            }
        let log = "\(self.scratch.path)/log"
        self.server = try await ServerProcess(program, arguments, port: port, log: log)
        let idle = try self.server.usage
        BenchProcess.progress("connecting \(options.subscribers) subscribers to \(broker)")
        let count = Int32(options.subscribers)
        guard let clients = unsafe cfanout_connect(port, authority, certificate, key, count) else {
            throw BenchError("cannot connect \(count) subscribers to \(broker)")
        }
        unsafe self.clients = clients
        self.figures.bytes = try self.server.usage.bytes(over: idle) / Double(count)
    }

    deinit {
        unsafe cfanout_close(self.clients)
        self.scratch.remove()
    }

    func takeTurn() async throws {
        let before = try self.server.usage.processorMicroseconds
        var times = Latencies()
        for _ in 0..<self.changes {
            let time = unsafe cfanout_publish(self.clients)
            guard time >= 0 else { throw BenchError("a subscriber did not receive a message") }
            times.record(nanoseconds: UInt64(time))
            try await Task.sleep(for: .milliseconds(self.options.intervalMs))
        }
        let spent = try self.server.usage.processorMicroseconds - before
        self.figures.milliseconds.append(times.milliseconds(50) ?? .nan)
        self.figures.costs.append(Double(spent) / Double(self.changes * self.options.subscribers))
    }
}

/// The least server that can push over TLS, in a process of its own so that its cost can be read.
struct FloorCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "floor", shouldDisplay: false)

    @Argument var port: UInt16
    @Argument var authority: String
    @Argument var certificate: String
    @Argument var key: String

    func run() { unsafe cfanout_serve(self.port, self.authority, self.certificate, self.key) }
}
