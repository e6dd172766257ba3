import SizeTestKit
import SwitchSimulation
import Testing

struct SwitchRunTests {
    @Test func theSwitchKeepsItsLaws() throws {
        let world = try SwitchWorld()
        let runs = try (1...TestSize.count(3_000, small: 60)).map {
            try SwitchRun(seed: UInt64($0), in: world)
        }
        let faults = runs.enumerated().compactMap { index, run in
            run.violation.map { "seed \(index + 1): \($0)\n\(run.script.joined(separator: "\n"))" }
        }
        let (broken, refused) = (faults.count, runs.flatMap(\.refusals).count)
        #expect(broken == 0, "\(faults.prefix(5).joined(separator: "\n\n"))")
        let commands = runs.reduce(0) { $0 + $1.commands }
        #expect(refused * 20 < commands)
    }
}
