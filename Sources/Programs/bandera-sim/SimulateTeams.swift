internal import ArgumentParser
internal import Glibc
internal import TeamSimulation

/// Runs simulated teams.
struct SimulateTeams: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "teams",
        abstract: "Runs one simulated team per seed; exits 0 only if all promises held."
    )

    @Option(help: "The first seed.") var firstSeed: UInt64 = 1
    @Option(help: "The number of seeds.") var seeds: UInt64 = 100
    @Option(help: "Begin no seed after this many seconds.") var secondsMax: Int?
    @Option(parsing: .upToNextOption, help: "Checks to ignore.") var skip: [Check] = []
    @Option(
        parsing: .upToNextOption,
        help: "Operations that make up half of the work, such as applyFile."
    )
    var favor: [Operation] = []
    @Flag(inversion: .prefixedNo, help: "Shrink the first failure of each check to a short script.")
    var shrink = true
    @Flag(help: "Print every step with its answer.") var trace = false

    func validate() throws {
        guard self.seeds > 0 else { throw ValidationError("--seeds must be at least 1") }
    }

    func run() throws {
        let start = ContinuousClock.now
        var failures: [Check: Int] = [:]
        var actions = 0
        var servedChanges = 0
        var refused = 0
        var unused = Set(Operation.allCases)
        for offset in 0..<self.seeds {
            if let limit = self.secondsMax, ContinuousClock.now - start > .seconds(limit) { break }
            let seed = self.firstSeed &+ offset
            let run = try TeamRun(
                seed: seed,
                favoring: self.favor,
                trace: self.trace ? { print($0) } : nil
            )
            actions += run.script.count
            servedChanges += run.servedChanges
            refused += run.tallies.values.reduce(0) { $0 + $1.sent - $1.succeeded }
            unused.subtract(run.tallies.filter { $0.value.succeeded > 0 }.keys)
            for violation in run.violations where !self.skip.contains(violation.check) {
                failures[violation.check, default: 0] += 1
                if self.shrink, failures[violation.check] == 1 {
                    let short = try run.shrunk(to: violation)
                    print("seed \(seed): \(short.violation)")
                    let lines =
                        self.trace
                        ? try run.trace(of: short.script) : short.script.map(\.description)
                    for line in lines { print("  \(line)") }
                } else {
                    print("seed \(seed): \(violation)")
                }
                fflush(nil)
            }
        }
        let seconds = (ContinuousClock.now - start).components.seconds
        print(
            "\(actions) actions in \(seconds) s: \(servedChanges) changed served values, \(refused) were refused"
        )
        if !unused.isEmpty {
            print("never succeeded: \(unused.map(\.rawValue).sorted().joined(separator: ", "))")
        }
        for check in Check.allCases {
            if let count = failures[check] { print("\(check.rawValue): failed in \(count) seeds") }
        }
        if !failures.isEmpty { throw ExitCode.failure }
    }
}

extension Check: ExpressibleByArgument {}
extension Operation: ExpressibleByArgument {}
