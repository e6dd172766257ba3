internal import FoundationEssentials
internal import LocalCluster

/// OFREP requests over HTTP/1.1, which `wrk` sends.
struct HTTPLoad {
    static let wrk = "/usr/bin/wrk"
    static let nginx = "/usr/sbin/nginx"
    static let curl = "/usr/bin/curl"

    let folder: String
    let connections: Int
    /// Whether each request has a user that no request had before.
    var hasNewUsers = false

    /// Makes one request, and returns the body of the response.
    static func fetch(_ address: String, token: String, body: String? = nil) async throws -> String
    {
        let data = body.map { ["-d", $0] } ?? []
        return try await Program.output(
            Self.curl,
            ["-sSf", "-H", "Authorization: Bearer \(token)", address] + data
        )
    }

    func run(_ address: String, token: String, seconds: Int) async throws -> CallOutcome {
        // No two runs start in the same millisecond, and none makes 1,000 requests in one.
        let first = self.hasNewUsers ? BenchProcess.wallMilliseconds() * 1_000 : 0
        let digits = self.hasNewUsers ? String(first).count : HTTP2Load.number.count
        let mark = String(repeating: "@", count: digits)
        let script = """
            local count, template = 0
            function init()
              local headers = {["Content-Type"] = "application/json", Authorization = "Bearer \(token)"}
              template = wrk.format("POST", nil, headers, '\(EvaluationSite.body(user: mark))'):gsub("\(mark)", "%%0\(digits)d")
            end
            function request()
              count = count + 1
              return template:format(\(self.hasNewUsers ? "\(first) + count" : "count % \(EvaluationSite.users)"))
            end
            function done(summary, latency)
              local errors = summary.errors
              print(summary.requests, summary.duration, latency:percentile(99), errors.status + errors.connect + errors.read + errors.write)
            end
            """
        let path = "\(self.folder)/post.lua"
        try Data(script.utf8).write(to: URL(filePath: path))
        let output = try await Program.output(
            Self.wrk,
            ["-t1", "-c\(self.connections)", "-d\(seconds)s", "-s", path, address]
        )
        let numbers = output.split(whereSeparator: \.isWhitespace).suffix(4).compactMap {
            Double($0)
        }
        guard numbers.count == 4, numbers[0] > 0, numbers[3] == 0 else {
            throw BenchError("wrk printed: \(output)")
        }
        return CallOutcome(
            calls: numbers[0],
            seconds: numbers[1] / 1e6,
            p99Milliseconds: numbers[2] / 1e3
        )
    }

    /// Starts nginx, which answers every request with `text` from its memory.
    func startNginx(port: UInt16, text: String) async throws -> ServerProcess {
        // A parameter of the configuration has at most 4 KiB, so a longer text is joined from variables.
        let bytes = Array(text.utf8)
        let parts = stride(from: 0, to: bytes.count, by: 4_000).map {
            String(decoding: bytes[$0...].prefix(4_000), as: UTF8.self)
        }
        let variables = parts.indices.dropFirst().map { "geo $p\($0) { default '\(parts[$0])'; }" }
        let names = parts.indices.dropFirst().map { "$p\($0)" }
        let log = "\(self.folder)/nginx.log"
        let settings = """
            daemon off; master_process off; pid \(self.folder)/nginx.pid; error_log \(log);
            events { worker_connections 2048; }
            http {
              access_log off; keepalive_requests 100000000; default_type application/json;
              \(variables.joined(separator: "\n"))
              \(names.isEmpty ? "" : "map '' $rest { default \(names.joined()); }")
              server { listen 127.0.0.1:\(port); return 200 '\(parts[0])\(names.isEmpty ? "" : "$rest")'; }
            }
            """
        let path = "\(self.folder)/nginx.conf"
        try Data(settings.utf8).write(to: URL(filePath: path))
        return try await ServerProcess(Self.nginx, ["-c", path, "-e", log], port: port, log: log)
    }
}
