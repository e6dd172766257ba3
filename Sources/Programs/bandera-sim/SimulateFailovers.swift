internal import ArgumentParser
internal import Glibc
internal import Simulation

/// Measures the time without writes in simulated regions.
struct SimulateFailovers: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "failovers",
        abstract: "Prints how long writes stop after each fault of a leader, at a distance."
    )

    @Option(help: "Trials of each fault.")
    var seeds: UInt64 = 200

    @Option(help: "The voters; node n is in region n modulo the number of regions.")
    var nodes = 3

    @Option(
        parsing: .upToNextOption,
        help:
            "Milliseconds from each region to a common hub; the default gives round trips of 40, 50 and 70."
    )
    var regions: [UInt64] = [15, 5, 20]

    func validate() throws {
        guard (1...1_000_000).contains(self.seeds), (3...9).contains(self.nodes),
            self.regions.allSatisfy({ $0 <= 250 })
        else {
            throw ValidationError("at most 1000000 --seeds, 3 to 9 --nodes, --regions up to 250")
        }
    }

    func run() throws {
        print(
            """
            | fault | ms without writes: median, 95 %, worst | at the slowest node | elections: most, mean \
            | failed writes | write latency over round trips |
            |---|---|---|---|---|---|
            """
        )
        for fault in FailoverTrial.Fault.allCases {
            let outcomes = (1...self.seeds).map { seed in
                let delays = self.regions.map { $0 * 1_000 }
                return FailoverTrial(fault, nodes: self.nodes, regionDelays: delays, seed: seed)
                    .run()
            }
            if let seed = outcomes.firstIndex(where: { !$0.violations.isEmpty }) {
                print("\(fault.rawValue), seed \(seed + 1): \(outcomes[seed].violations[0])")
                throw ExitCode.failure
            }
            let elections = outcomes.map(\.elections)
            let mean = Double(elections.reduce(0, +)) / Double(self.seeds)
            let ratio = outcomes.map(\.latencyRatio).sorted()[outcomes.count / 2]
            let cells = [
                fault.rawValue, Self.quantiles(outcomes.map(\.withoutWrites)),
                Self.quantiles(outcomes.map(\.withoutWritesAtOneNode)),
                "\(elections.max() ?? 0), \((mean * 1_000).rounded() / 1_000)",
                "\(outcomes.map(\.failedWrites).reduce(0, +))", "\((ratio * 100).rounded() / 100)",
            ]
            print("| \(cells.joined(separator: " | ")) |")
            fflush(nil)
        }
    }

    private static func quantiles(_ microseconds: [UInt64]) -> String {
        let sorted = microseconds.sorted()
        return [50, 95, 100].map { "\(sorted[(sorted.count - 1) * $0 / 100] / 1_000)" }
            .joined(separator: ", ")
    }
}
