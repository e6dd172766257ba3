internal import Raft

/// Repeats simulated experiments, prints tables, and collects broken promises.
struct Study {
    /// The number of runs of the cheapest scenarios.
    let runs: Int
    var seeds: SplitMix64
    /// The seconds between two looks at a whole release.
    let interval: Int64
    var broken: [String] = []

    /// How often something happened.
    struct Frequency: CustomStringConvertible {
        let share: Double
        let runs: Double

        init<Run>(_ runs: [Run], _ happened: (Run) -> Bool) {
            self.runs = Double(runs.count)
            self.share = Double(runs.count(where: happened)) / self.runs
        }

        var description: String { Study.percent(self.share) }
    }

    static func percent(_ share: Double) -> String { "\((share * 1_000).rounded() / 10) %" }

    static func quantile(_ level: Double, of values: [Int]) -> String {
        values.isEmpty ? "-" : "\(values.sorted()[Int(level * Double(values.count))])"
    }

    /// Allows for two standard errors of the simulation itself.
    mutating func expect(_ frequency: Frequency, in range: ClosedRange<Double>, _ what: String) {
        let limit = min(max(frequency.share, range.lowerBound), range.upperBound)
        if abs(frequency.share - limit) > 2 * (limit * (1 - limit) / frequency.runs).squareRoot() {
            self.broken.append("\(what): \(frequency), but the limit is \(Self.percent(limit))")
        }
    }

    func table(_ columns: String...) { self.table(columns) }

    func table(_ columns: [String]) {
        print("\n| \(columns.joined(separator: " | ")) |")
        print(String(repeating: "|---", count: columns.count) + "|")
    }

    func row(_ cells: any CustomStringConvertible...) { self.row(cells.map(\.description)) }

    func row(_ cells: [String]) { print("| \(cells.joined(separator: " | ")) |") }
}
