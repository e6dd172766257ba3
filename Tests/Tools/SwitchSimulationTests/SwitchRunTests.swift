import SizeTestKit
import SwitchSimulation
import Testing

struct SwitchRunTests {
    @Test func theSwitchKeepsItsLaws() throws {
        let world = try SwitchWorld()
        // Equal shares, needless clauses, rearranged rules, and lists that are stored as rules.
        let rareForms = [
            3_009, 3_853, 9_107, 9_446, 28_665, 32_151, 41_177, 41_421, 45_121, 51_890, 52_291,
            52_469, 54_756, 60_271, 112_891, 27_160, 18_634, 12_080, 41_760, 72_281,
        ]
        let rarePromotions = [
            5_394, 8_116, 9_019, 24_337, 28_228, 41_449, 42_924, 45_039, 47_316, 65_214, 75_619,
            83_543, 86_761, 95_651, 110_437, 200_090, 24_531, 31_415, 31_479, 48_427, 67_872,
            67_981, 78_950, 16_562, 17_060, 28_507, 34_336,
        ]
        let rareSchedules = [
            3_514, 4_220, 10_647, 12_176, 16_415, 75_154, 75_606, 75_612, 75_666, 75_693,
            21_630, 23_593, 23_719, 28_811, 46_434, 53_916, 66_098, 70_846, 76_914, 77_237, 80_057,
            80_061, 84_781, 90_585, 93_804, 93_970, 52_592, 11_104, 25_576, 64_912, 102_575,
        ]
        let count = TestSize.count(3_000, small: 60)
        let seeds = Array(1...count) + rareForms + rarePromotions + rareSchedules
        let runs = try seeds.map {
            try SwitchRun(seed: UInt64($0), in: world)
        }
        let faults = zip(seeds, runs).compactMap { seed, run in
            run.violation.map { "seed \(seed): \($0)\n\(run.script.joined(separator: "\n"))" }
        }
        let broken = faults.count
        #expect(broken == 0, "\(faults.prefix(5).joined(separator: "\n\n"))")
        // The rare seeds were picked for their obstacles, so they are no sample.
        let refused = runs.prefix(count).flatMap(\.refusals).count
        let commands = runs.prefix(count).reduce(0) { $0 + $1.commands }
        #expect(refused * 20 < commands)
        let schedules = runs.compactMap(\.keptSchedules)
        #expect(schedules.count { !$0 } * 3 < schedules.count)
    }
}
