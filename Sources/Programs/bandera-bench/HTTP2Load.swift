internal import CCallLoad

/// Requests over HTTP/2 and TLS, each with another number in its body.
@safe final class HTTP2Load {
    /// The place of the number in a body.
    static let number = CCALLLOAD_NUMBER

    struct Request {
        var path: String
        var isGRPC: Bool
        var token: String?
        var body: [UInt8]
        /// The count of different numbers.
        var numbers: Int
        /// A text that every response must contain.
        var expected = ""
    }

    private let request: Request
    private let connections: OpaquePointer

    init(_ request: Request, port: Int, authority: String, connections: Int) throws {
        var fields = [
            (":method", "POST"), (":scheme", "https"), (":authority", "127.0.0.1:\(port)"),
            (":path", request.path),
            ("content-type", request.isGRPC ? "application/grpc" : "application/json"),
        ]
        if request.isGRPC { fields.append(("te", "trailers")) }
        if let token = request.token { fields.append(("authorization", "Bearer \(token)")) }
        let lines = fields.map { "\($0)\n\($1)\n" }.joined()
        guard
            let open = unsafe ccallload_connect(UInt16(port), authority, lines, Int32(connections))
        else { throw BenchError("cannot connect to port \(port) with HTTP/2") }
        self.request = request
        unsafe self.connections = open
    }

    deinit { unsafe ccallload_close(self.connections) }

    /// Keeps a request of each client in flight, until the calls are made or the time is over.
    func run(
        clients: Int,
        calls: Int = .max,
        seconds: Int = Int(BenchLimits.programSecondsMax)
    ) throws -> WriteOutcome {
        let request = self.request
        let body = request.isGRPC ? GRPCWatch.prefixed(request.body) : request.body
        let start = BenchProcess.nanoseconds()
        let count = unsafe ccallload_run(
            self.connections,
            body,
            body.count,
            Int32(request.numbers),
            request.expected,
            Int32(clients),
            Int64(calls),
            Double(seconds)
        )
        let elapsed = BenchProcess.nanoseconds() - start
        guard count > 0 else { throw BenchError("a request to \(request.path) failed") }
        var outcome = WriteOutcome(seconds: Double(elapsed) / 1e9)
        for index in 0..<count {
            outcome.latencies.record(nanoseconds: unsafe ccallload_latency(self.connections, index))
        }
        return outcome
    }
}
