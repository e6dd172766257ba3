internal import Flags
internal import FoundationEssentials
internal import LocalCluster

/// Runs `wrk` against a server, and nginx as another server.
struct HTTPLoad {
    static let wrk = "/usr/bin/wrk"
    static let nginx = "/usr/sbin/nginx"
    static let curl = "/usr/bin/curl"
    static let context =
        #"{"context":{"targetingKey":"user-1234","plan":"PREMIUM","role":"ADMIN","region":"MX"}}"#
    /// The same context, for the protocols that send protobuf.
    static let evaluationContext = EvaluationContext(
        targetingKey: "user-1234",
        plan: "PREMIUM",
        role: "ADMIN",
        region: "MX"
    )

    struct Outcome {
        var perSecond: Double
        var p99Milliseconds: Double
        /// Processor time of the server for one request.
        var microseconds: Double
    }

    let folder: String
    let seconds: Int
    let connections: Int

    /// How many bytes a server answers with.
    func size(of address: String) async throws -> Int {
        let output = try await Program.output(
            Self.curl,
            [
                "-sf", "-H", "Authorization: Bearer \(BenchToken.text)", "-d", Self.context,
                address,
            ]
        )
        return output.utf8.count
    }

    /// Loads a server that evaluates.
    func run(_ address: String, _ usage: () throws -> ProcessUsage) async throws -> Outcome {
        let script = """
            wrk.method = "POST"
            wrk.body = '\(Self.context)'
            wrk.headers["Content-Type"] = "application/json"
            wrk.headers["Authorization"] = "Bearer \(BenchToken.text)"
            """
        try Data(script.utf8).write(to: URL(filePath: "\(self.folder)/post.lua"))
        return try await self.load(address, ["-s", "\(self.folder)/post.lua"], usage)
    }

    /// Loads nginx with a file of `bytes` bytes.
    func runNginx(bytes: Int) async throws -> Outcome {
        let port = try LoopbackPorts.one()
        let settings = """
            daemon off; master_process off; pid \(self.folder)/nginx.pid; error_log \(self.folder)/nginx.log;
            events { worker_connections 1024; }
            http {
              access_log off; keepalive_requests 100000000; default_type application/json;
              server { listen 127.0.0.1:\(port); root \(self.folder); }
            }
            """
        try Data(settings.utf8).write(to: URL(filePath: "\(self.folder)/nginx.conf"))
        let body = Data(repeating: UInt8(ascii: "a"), count: bytes)
        try body.write(to: URL(filePath: "\(self.folder)/file.json"))
        let server = try await ServerProcess(
            Self.nginx,
            ["-c", "\(self.folder)/nginx.conf", "-e", "\(self.folder)/nginx.log"],
            port: port,
            log: "\(self.folder)/nginx.log"
        )
        return try await self.load("http://127.0.0.1:\(port)/file.json", []) {
            try server.usage
        }
    }

    private func load(
        _ address: String,
        _ options: [String],
        _ usage: () throws -> ProcessUsage
    ) async throws -> Outcome {
        let before = try usage().processorMicroseconds
        let output = try await Program.output(
            Self.wrk,
            ["-t1", "-c\(self.connections)", "-d\(self.seconds)s", "--latency"] + options + [
                address
            ]
        )
        let spent = try usage().processorMicroseconds - before
        func word(after name: String) -> Substring? {
            output.split(separator: "\n").first { $0.contains(name) }?.split(separator: " ").last
        }
        guard let perSecond = word(after: "Requests/sec:").flatMap({ Double($0) }),
            let requests = output.split(separator: "\n").first(where: { $0.contains("requests in") }
            )?
            .split(separator: " ").first.flatMap({ Double($0) }), requests > 0
        else { throw BenchError("wrk printed: \(output)") }
        if let failed = word(after: "Non-2xx") {
            throw BenchError("\(failed) of \(requests) requests failed")
        }
        return Outcome(
            perSecond: perSecond,
            p99Milliseconds: word(after: "99%").flatMap(Self.milliseconds) ?? .nan,
            microseconds: Double(spent) / requests
        )
    }

    /// Reads times such as `1.23ms`.
    private static func milliseconds(_ text: Substring) -> Double? {
        for (unit, factor) in [("us", 0.001), ("ms", 1.0), ("s", 1_000.0)]
        where text.hasSuffix(unit) {
            return Double(text.dropLast(unit.count)).map { $0 * factor }
        }
        return nil
    }
}
