internal import BanderaClientProtocol
internal import BanderaWire
internal import DrillRunner
internal import Flags
internal import FoundationEssentials
internal import LocalCluster
internal import NIOCore

/// The figures of single evaluations, turn by turn.
struct CallFigures: Figures {
    var rates: [Double] = []
    /// Processor time of the node for one call, in microseconds.
    var costs: [Double] = []

    var report: Report {
        var report = Report()
        report.add("calls_per_second", self.rates.median, digits: 0)
        report.add("cpu_us_per_call", self.costs.median)
        report.add("per_second_and_core", 1e6 / self.costs.median, digits: 0)
        return report
    }

    func ratios(over others: CallFigures) -> Report {
        var report = Report()
        report.add("calls_per_second", self.rates, over: others.rates)
        report.add("cpu_per_call", self.costs, over: others.costs)
        return report
    }
}

/// Evaluations of one flag on the first node, over TLS with a token, by one protocol.
///
/// Each connection has one call in flight. `h2load` makes the calls to the web port.
final class CallTurns: Contestant {
    enum Door: String, CaseIterable {
        case grpc, binary
        case ofrep = "ofrep_http1"
        case ofrepHTTP2 = "ofrep_http2"
    }

    private(set) var figures = CallFigures()
    private let cluster: LocalCluster
    private let seconds: Int
    /// Makes calls for so many seconds, and returns their number.
    private let load: (Int) async throws -> Int

    /// Warms the node up with calls that do not count.
    init(
        _ door: Door,
        _ cluster: LocalCluster,
        _ request: EvaluateRequest,
        connections: Int,
        seconds: Int,
        folder: String
    ) async throws {
        self.cluster = cluster
        self.seconds = seconds
        if door == .binary {
            let eventLoop = BenchProcess.eventLoop
            let load = try await ReadLoad.make(
                connections: LoadDialer(cluster.tokenAccess, on: eventLoop)
                    .dial(cluster.nodes[0].client, count: connections),
                clients: connections,
                on: eventLoop
            )
            self.load = { try await load.run(request, for: .seconds(Int64($0))).latencies.count }
        } else {
            let call = try Self.arguments(door, cluster, request, body: "\(folder)/\(door)")
            let size = try await Self.h2load(["--requests=1"] + call).bytes
            self.load = {
                let done = try await Self.h2load(
                    ["--clients=\(connections)", "--duration=\($0)"] + call
                )
                // A gRPC call that fails has status 200 too, but no message.
                guard size > 0, done.bytes >= done.calls * size else {
                    throw BenchError("calls of \(door.rawValue) were answered without a result")
                }
                return done.calls
            }
        }
        _ = try await self.load(1)
    }

    func takeTurn() async throws {
        let node = self.cluster.nodes[0].id
        let before = try self.cluster.usage(of: node).processorMicroseconds
        let calls = Double(try await self.load(self.seconds))
        let spent = try self.cluster.usage(of: node).processorMicroseconds - before
        self.figures.rates.append(calls / Double(self.seconds))
        self.figures.costs.append(Double(spent) / calls)
    }

    /// Writes the request to the file `body`, and returns the arguments with which `h2load` sends it.
    private static func arguments(
        _ door: Door,
        _ cluster: LocalCluster,
        _ request: EvaluateRequest,
        body: String
    ) throws -> [String] {
        let origin = "https://127.0.0.1:\(try cluster.webPort(of: cluster.nodes[0].id))"
        let common = ["--data=\(body)", "--header=authorization: Bearer \(BenchToken.text)"]
        guard door != .grpc else {
            try Data(GRPCWatch.prefixed(request.encode())).write(to: URL(filePath: body))
            return common + [
                "--header=content-type: application/grpc", "--header=te: trailers",
                "\(origin)/\(ClientMethod.evaluate.rawValue)",
            ]
        }
        try Data(HTTPLoad.context.utf8).write(to: URL(filePath: body))
        return common + (door == .ofrep ? ["--h1"] : []) + [
            "--header=content-type: application/json",
            "\(origin)/ofrep/v1/evaluate/flags/\(request.key)",
        ]
    }

    /// Runs `h2load`, and returns the number of answers and the size of their bodies.
    private static func h2load(_ arguments: [String]) async throws -> (calls: Int, bytes: Int) {
        let output = try await Program.output(EtcdTurns.h2load, arguments)
        let words = output.split { $0.isWhitespace || "(),".contains($0) }
        func number(before word: Substring) -> Int? {
            words.lastIndex(of: word).flatMap { Int(words[$0 - 1]) }
        }
        guard let calls = number(before: "succeeded"), calls > 0, number(before: "failed") == 0,
            let bytes = number(before: "data")
        else { throw BenchError("h2load printed: \(output)") }
        return (calls, bytes)
    }
}
