import SizeTestKit
import SwitchSimulation
import Testing

struct SwitchRunTests {
    @Test func theSwitchKeepsItsLaws() throws {
        let world = try SwitchWorld()
        // The last seeds reach rare forms: equal shares, needless clauses and rearranged rules.
        let seeds =
            Array(1...TestSize.count(3_000, small: 60)) + [
                3_009, 3_853, 9_107, 9_446, 28_665, 32_151, 41_177, 41_421, 51_890, 52_291, 52_469,
                54_756, 60_271,
            ]
        let runs = try seeds.map {
            try SwitchRun(seed: UInt64($0), in: world)
        }
        let faults = zip(seeds, runs).compactMap { seed, run in
            run.violation.map { "seed \(seed): \($0)\n\(run.script.joined(separator: "\n"))" }
        }
        let (broken, refused) = (faults.count, runs.flatMap(\.refusals).count)
        #expect(broken == 0, "\(faults.prefix(5).joined(separator: "\n\n"))")
        let commands = runs.reduce(0) { $0 + $1.commands }
        #expect(refused * 20 < commands)
    }
}
