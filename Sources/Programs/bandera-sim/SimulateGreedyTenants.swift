internal import ArgumentParser
internal import TeamSimulation

/// Runs greedy tenants.
struct SimulateGreedyTenants: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "greedy",
        abstract: "Runs one greedy tenant per seed; exits 0 only if all promises held."
    )

    @Option(help: "The first seed.") var firstSeed: UInt64 = 1
    @Option(help: "The number of seeds.") var seeds: UInt64 = 1
    @Flag(help: "Print every request with its status.") var trace = false

    func validate() throws {
        guard self.seeds > 0 else { throw ValidationError("--seeds must be at least 1") }
    }

    func run() throws {
        var hasFailed = false
        for seed in (0..<self.seeds).lazy.map({ self.firstSeed &+ $0 }) {
            let run = try GreedyRun(seed: seed, trace: self.trace ? { print($0) } : nil)
            let refused = run.tallies.filter { $0.value.succeeded == 0 }.keys.sorted()
            let sent = run.tallies.values.reduce(0) { $0 + $1.sent }
            print(
                "seed \(seed): \(sent) requests; never succeeded: \(refused.joined(separator: ", "))"
            )
            for violation in run.violations { print("seed \(seed): \(violation)") }
            hasFailed = hasFailed || !run.violations.isEmpty
        }
        if hasFailed { throw ExitCode.failure }
    }
}
