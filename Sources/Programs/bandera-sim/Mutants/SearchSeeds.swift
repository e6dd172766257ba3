internal import ArgumentParser
internal import Glibc
internal import Simulation
internal import TeamSimulation

extension BanderaSim {
    /// What a child of `mutants` does: runs seeds until one fails.
    ///
    /// Says before each seed which one it is, so that a trap tells it, too.
    struct SearchSeeds: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "search-seeds",
            abstract: "Runs seeds until one fails; used by mutants.",
            shouldDisplay: false
        )

        @Option(help: "The first seed.")
        var firstSeed: UInt64 = 1

        @Option(help: "How many seeds to run.")
        var seeds: UInt64
        @Option(help: "Run teams instead of clusters, with this check.") var check: [Check] = []

        func run() throws {
            for offset in 0..<self.seeds {
                let seed = self.firstSeed &+ offset
                say("seed \(seed)")
                // Only its own check finds a team's mutant: a team with long lists can be slow.
                if self.check.isEmpty { alarm(MutantLimits.secondsPerSeed) }
                guard let violation = try self.violation(in: seed) else { continue }
                say("violation \(violation)")
                throw ExitCode.failure
            }
        }

        private func violation(in seed: UInt64) throws -> String? {
            guard !self.check.isEmpty else {
                return SimulatedWorld(SimulationParameters(seed: seed)).run().violations.first.map {
                    "\($0)"
                }
            }
            return try TeamRun(seed: seed).violations.first { self.check.contains($0.check) }?
                .description
        }

        private func say(_ line: String) {
            print(line)
            fflush(nil)
        }
    }
}
