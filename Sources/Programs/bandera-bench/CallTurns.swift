internal import LocalCluster

/// The result of one turn of evaluations.
struct CallOutcome {
    var calls: Double
    var seconds: Double
    var p99Milliseconds: Double
}

extension CallOutcome {
    init(_ outcome: WriteOutcome) {
        self.calls = Double(outcome.latencies.count)
        self.seconds = outcome.seconds
        self.p99Milliseconds = outcome.latencies.milliseconds(99) ?? .nan
    }
}

/// The figures of evaluations, turn by turn.
struct CallFigures: Figures {
    var outcomes: [CallOutcome] = []
    /// Processor time of the server for one call, in microseconds.
    var costs: [Double] = []

    private var rates: [Double] { self.outcomes.map { $0.calls / $0.seconds } }

    var report: Report {
        var report = Report()
        report.add("calls_per_second", self.rates.median, digits: 0)
        report.add("p99_ms", self.outcomes.map(\.p99Milliseconds).median)
        report.add("cpu_us_per_call", self.costs.median)
        report.add("per_second_and_core", 1e6 / self.costs.median, digits: 0)
        return report
    }

    func ratios(over others: CallFigures) -> Report {
        var report = Report()
        report.add("calls_per_second", self.rates, over: others.rates)
        report.add("cpu_per_call", self.costs, over: others.costs)
        report.add("per_second_and_core", others.costs, over: self.costs)
        return report
    }
}

/// The evaluations of one server, by one protocol.
final class CallTurns: Contestant {
    /// Makes calls for so many seconds.
    typealias Load = (Int) async throws -> CallOutcome

    private static let quietMicroseconds: UInt64 = 300_000

    private(set) var figures = CallFigures()
    /// All calls, with those of the warm-up.
    private(set) var calls = 0.0
    private let seconds: Int
    private let usage: () throws -> ProcessUsage
    private let connect: () async throws -> Load

    /// Warms the server up with calls that do not count.
    ///
    /// - Parameter connect: prepares a turn, outside the measured time.
    init(
        seconds: Int,
        usage: @escaping () throws -> ProcessUsage,
        connect: @escaping () async throws -> Load
    ) async throws {
        self.seconds = seconds
        self.usage = usage
        self.connect = connect
        self.calls = try await connect()(1).calls
        _ = try await self.settle()
    }

    func takeTurn() async throws {
        let load = try await self.connect()
        let before = try self.usage().processorMicroseconds
        let outcome = try await load(self.seconds)
        let spent = try await self.settle() - before
        self.calls += outcome.calls
        self.figures.outcomes.append(outcome)
        self.figures.costs.append(Double(spent) / outcome.calls)
    }

    /// Waits until the server has worked off its queues, so that their cost counts; returns its CPU time.
    private func settle() async throws -> UInt64 {
        let deadline = ContinuousClock.now + .seconds(BenchLimits.stallSeconds)
        while ContinuousClock.now < deadline {
            let before = try self.usage().processorMicroseconds
            try await Task.sleep(for: .microseconds(Self.quietMicroseconds))
            let after = try self.usage().processorMicroseconds
            if after - before < Self.quietMicroseconds / 10 { return after }
        }
        throw BenchError("the server is still busy \(BenchLimits.stallSeconds) s after the load")
    }
}
