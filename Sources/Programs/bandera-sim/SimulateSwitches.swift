internal import ArgumentParser
internal import SwitchSimulation

/// Runs sequences of `flag on` and `flag off`.
struct SimulateSwitches: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "switches",
        abstract:
            "Runs one sequence of flag on and flag off per seed; exits 0 only if all laws held."
    )

    @Option(help: "The first seed.") var firstSeed: UInt64 = 1
    @Option(help: "The number of seeds.") var seeds: UInt64 = 10_000
    @Flag(help: "Print every step with its answer.") var trace = false

    func run() throws {
        let world = try SwitchWorld()
        var (commands, refused, broken) = (0, 0, 0)
        var schedules: [Bool] = []
        for seed in (0..<self.seeds).lazy.map({ self.firstSeed &+ $0 }) {
            let run = try SwitchRun(seed: seed, in: world)
            commands += run.commands
            refused += run.refusals.count
            if let isKept = run.keptSchedules { schedules.append(isKept) }
            if run.violation != nil { broken += 1 }
            guard self.trace || run.violation != nil else { continue }
            print("seed \(seed): \(run.violation ?? "the laws held")")
            for step in run.script { print("  \(step)") }
        }
        print(
            "\(broken) of \(self.seeds) sequences broke a law; \(refused) of \(commands) commands were refused"
        )
        print(
            "\(schedules.count { !$0 }) of \(schedules.count) schedules conflicted with another command"
        )
        if broken > 0 { throw ExitCode.failure }
    }
}
