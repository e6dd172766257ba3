/// One side of a comparison.
protocol Contestant: AnyObject {
    associatedtype Measured: Figures

    var figures: Measured { get }
    /// Does one portion of the load, and notes its figures.
    func takeTurn() async throws
}

/// Compares programs on one machine.
///
/// Its speed varies over time, so they take turns.
enum Turns {
    /// Gives each contestant `count` turns.
    ///
    /// The first place rotates, because a later one finds a busier disk.
    static func alternate(_ contestants: [any Contestant], count: Int) async throws {
        for turn in 0..<count {
            BenchProcess.progress("turn \(turn + 1) of \(count)")
            for place in contestants.indices {
                try await contestants[(turn + place) % contestants.count].takeTurn()
            }
        }
    }
}

extension Report {
    /// Adds the median of the ratios of each turn, and their quartiles, which show the noise.
    mutating func add(_ name: String, _ own: [Double], over others: [Double]) {
        let ratios = zip(own, others).map { $0 / $1 }.sorted()
        self.add(name, ratios.median)
        var quartiles = Report()
        quartiles.add("lower", ratios.dropFirst(ratios.count / 4).first)
        quartiles.add("upper", ratios.dropLast(ratios.count / 4).last)
        self.add("\(name)_quartiles", .object(quartiles))
    }
}

/// What a contestant has measured, turn by turn.
protocol Figures {
    /// Processor time for one operation, in microseconds.
    var costs: [Double] { get }
    var report: Report { get }
}

/// The figures of writes, turn by turn.
struct WriteFigures: Figures {
    private(set) var rates: [Double] = []
    private(set) var milliseconds: [Double] = []
    /// Processor time of all servers for one write, in microseconds.
    private(set) var costs: [Double] = []

    mutating func add(_ outcome: WriteOutcome, processorMicroseconds: UInt64) {
        let writes = Double(outcome.latencies.count)
        self.rates.append(writes / outcome.seconds)
        self.milliseconds.append(outcome.latencies.milliseconds(50) ?? .nan)
        self.costs.append(Double(processorMicroseconds) / writes)
    }

    var report: Report {
        var report = Report()
        report.add("writes_per_second", self.rates.median, digits: 1)
        report.add("p50_ms", self.milliseconds.median)
        report.add("server_cpu_us_per_write", self.costs.median)
        return report
    }

    func ratios(over others: WriteFigures) -> Report {
        var report = Report()
        report.add("writes_per_second", self.rates, over: others.rates)
        report.add("p50", self.milliseconds, over: others.milliseconds)
        report.add("server_cpu_per_write", self.costs, over: others.costs)
        return report
    }
}

/// The figures of pushes, turn by turn.
struct PushFigures: Figures {
    /// From sending a change until the last subscriber has it.
    var milliseconds: [Double] = []
    /// Processor time of the server for one delivery, in microseconds.
    var costs: [Double] = []
    /// Growth of the server's memory for each subscriber.
    var bytes = Double.nan
    /// `nil` for a server that is not a node of the bench's own cluster.
    var usesIOURing: Bool?

    var report: Report {
        var report = Report()
        report.add("last_subscriber_ms_median", self.milliseconds.median)
        report.add("cpu_us_per_delivery", self.costs.median)
        report.add("bytes_per_subscriber", self.bytes, digits: 0)
        if let usesIOURing { report.add("io_uring", .bool(usesIOURing)) }
        return report
    }

    func ratios(over others: PushFigures) -> Report {
        var report = Report()
        report.add("last_subscriber", self.milliseconds, over: others.milliseconds)
        report.add("cpu_per_delivery", self.costs, over: others.costs)
        report.add("memory_per_subscriber", self.bytes / others.bytes)
        return report
    }
}
