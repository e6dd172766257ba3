import BanderaClientProtocol
import BanderaWire
import Flags
import SizeTestKit
import Testing
import WireTestKit

/// Lists are cut into frames by what their elements take at most: a frame that is larger than that
/// would never leave for a client that takes small ones.
@Suite struct PackedSizeTests {
    @Test func nothingIsLargerThanItSays() throws {
        let seed = Chance.printedSeed()
        var chance = Chance(seed: seed)
        let arena = Arena()
        for _ in 0..<TestSize.count(500) {
            let flag = chance.flag()
            let answer = GetFlagResponse(flag: flag, revision: .zero).encode(using: arena)
            #expect(answer.count <= flag.packedBytesMax + 32, "seed \(seed)")
        }
    }

    @Test func everyPartOfAFlagCounts() throws {
        let arena = Arena()
        func growth(_ change: (inout Flag) -> Void) -> (packed: Int, said: Int) {
            let small = Flag(
                creating: FlagDefinition(key: FlagKey("k")),
                time: Timestamp(milliseconds: 0),
                actor: "ana",
                revision: Revision(1)
            )
            var large = small
            change(&large)
            func size(_ flag: Flag) -> Int {
                GetFlagResponse(flag: flag, revision: .zero).encode(using: arena).count
            }
            return (size(large) - size(small), large.packedBytesMax - small.packedBytesMax)
        }
        let text = String(repeating: "x", count: 10_000)
        let changes: [(inout Flag) -> Void] = [
            { $0.labels.tags = [text] }, { $0.labels.owner = text }, { $0.salt = text },
            { $0.updatedBy = text },
            { $0.targeting.rules = [Rule(id: text, clauses: [], serve: .variation(""))] },
            {
                $0.targeting.rules = [
                    Rule(id: "", clauses: [], serve: .split(Split(weights: [], bucketBy: text)))
                ]
            },
        ]
        for change in changes {
            let (packed, said) = growth(change)
            #expect(packed > 9_000)
            // Lengths take a byte more; the allowance for each field covers that.
            #expect(said + 12 >= packed)
        }
    }
}
