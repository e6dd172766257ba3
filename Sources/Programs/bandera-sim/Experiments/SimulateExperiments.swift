internal import ArgumentParser
internal import Raft

extension BanderaSim {
    /// Measures the error rates of the analysis and the steering that nodes run.
    struct SimulateExperiments: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "experiments",
            abstract: "Simulate experiments, guarded releases and bandits.",
            discussion:
                "Prints Markdown tables. Exits with status 1 if an error rate exceeds its limit."
        )

        enum Part: String, CaseIterable, ExpressibleByArgument {
            case aa, power, harmless, regressions, tolerances, bandits
            case lateOutcomes = "late-outcomes"
            case products
            case grossHarms = "gross-harms"
            case mildHarms = "mild-harms"
        }

        @Argument(help: "What to simulate.")
        var parts = Part.allCases

        @Option(help: "The number of A/A experiments. Other scenarios run a fraction of it.")
        var runs = 4_000

        @Option(help: "The seed of the simulated users.")
        var seed: UInt64 = 1

        @Option(help: "The seconds between two looks at a whole release.")
        var interval: Int64 = 30

        func validate() throws {
            guard (1...30).contains(self.interval) else {
                throw ValidationError("--interval must be from 1 to 30")
            }
            guard (40...1_000_000).contains(self.runs) else {
                throw ValidationError("--runs must be from 40 to 1000000")
            }
        }

        func run() throws {
            var broken: [String] = []
            for part in self.parts {
                var study = Study(
                    runs: self.runs,
                    seeds: SplitMix64(seed: self.seed),
                    interval: self.interval
                )
                switch part {
                case .aa: study.falseAlarms()
                case .power: try study.power()
                case .harmless: study.harmlessReleases()
                case .regressions: study.regressions()
                case .tolerances: study.tolerances()
                case .bandits: study.bandits()
                case .lateOutcomes: study.lateOutcomes()
                case .products: try study.harmlessProducts()
                case .grossHarms: try study.grossHarms()
                case .mildHarms: try study.mildHarms()
                }
                broken += study.broken
            }
            for line in broken { complain(line) }
            if !broken.isEmpty { throw ExitCode(1) }
        }
    }
}
