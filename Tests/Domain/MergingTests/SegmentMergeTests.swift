import Flags
import Merging
import Raft
import Testing

struct SegmentMergeTests {
    private static let ids = (0..<12).map { "u\($0)" }

    /// A segment in which each ID is included (1), excluded (2) or neither (0).
    private static func segment(_ states: [UInt64]) -> SegmentDefinition {
        var segment = SegmentDefinition(key: "beta")
        segment.included = zip(Self.ids, states).filter { $1 == 1 }.map(\.0)
        segment.excluded = zip(Self.ids, states).filter { $1 == 2 }.map(\.0)
        return segment
    }

    @Test func editsOfDifferentIDsBothApplyInEitherOrder() {
        var random = SplitMix64(seed: 1)
        var seen: Set<EditOverlap> = []
        for _ in 0..<500 {
            let base = Self.ids.map { _ in random.next(in: 0...2) }
            let (mine, theirs) = (base.edited(&random), base.edited(&random))
            // The removal of a member and its exclusion agree, and leave it excluded.
            let agreed = base.indices.filter {
                base[$0] == 1 && Set([mine[$0], theirs[$0]]) == [0, 2]
            }
            let shared = base.indices.filter {
                mine[$0] != base[$0] && theirs[$0] != base[$0] && !agreed.contains($0)
            }
            let overlap: EditOverlap =
                shared.isEmpty
                ? .none : shared.allSatisfy { mine[$0] == theirs[$0] } ? .repetition : .conflict
            let expected = Self.segment(
                base.indices.map {
                    agreed.contains($0) ? 2 : mine[$0] == base[$0] ? theirs[$0] : mine[$0]
                }
            )
            seen.insert(overlap)
            for (first, second) in [(mine, theirs), (theirs, mine)] {
                let merge = SegmentMerge(
                    mine: Self.segment(first),
                    theirs: Self.segment(second),
                    base: Self.segment(base)
                )
                #expect(merge.overlap == overlap)
                guard overlap != .conflict else { continue }
                #expect(merge.merged.included.sorted() == expected.included.sorted())
                #expect(merge.merged.excluded.sorted() == expected.excluded.sorted())
            }
        }
        #expect(seen.count == 3)
    }

    @Test func twoVersionsOfOneRuleConflict() {
        let versions = ["QA", "SUPPORT", "SALES"].map {
            var segment = SegmentDefinition(key: "beta")
            segment.rules = [[Clause(attribute: "role", .isIn, [.string($0)])]]
            return segment
        }
        #expect(
            SegmentMerge(mine: versions[0], theirs: versions[1], base: versions[2]).overlap
                == .conflict
        )
    }

    @Test func newIDsConflictWithAnotherAttribute() {
        let base = Self.segment([1])
        var theirs = base
        theirs.attribute = "company"
        #expect(
            SegmentMerge(mine: Self.segment([1, 1]), theirs: theirs, base: base).overlap
                == .conflict
        )
    }
}

extension [UInt64] {
    fileprivate func edited(_ random: inout SplitMix64) -> [UInt64] {
        self.map { random.next(in: 0...3) == 0 ? random.next(in: 0...2) : $0 }
    }
}
