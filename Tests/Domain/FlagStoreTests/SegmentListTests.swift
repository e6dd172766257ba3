import FlagStore
import Flags
import PropertyTestKit
import SizeTestKit
import Testing

/// Edits, abridged rows and parts of long lists.
struct SegmentListTests {
    private static func stored(_ definition: SegmentDefinition) -> Segment {
        Segment(
            definition: definition,
            createdAt: Timestamp(milliseconds: 0),
            createdBy: "test",
            updatedAt: Timestamp(milliseconds: 0),
            updatedBy: "test",
            revision: Revision(3)
        )
    }

    private static func edited(_ list: [String], _ random: inout SeededGenerator) -> [String] {
        var list = list
        for _ in 0..<Int.random(in: 0..<4, using: &random) {
            let index = Int.random(in: 0...list.count, using: &random)
            switch Int.random(in: 0..<8, using: &random) {
            case 0..<3 where index < list.count: list.remove(at: index)
            case 3: list.insert(list.randomElement(using: &random) ?? "first", at: index)
            case 4: list.insert(Bool.random(using: &random) ? "é" : "e\u{301}", at: index)
            default: list.insert("new-\(random.next())", at: index)
            }
        }
        return list
    }

    private static func bytes(_ list: [String]) -> Set<[UInt8]> { Set(list.map { Array($0.utf8) }) }

    @Test func anEditAndAnAbridgedRowLoseNothing() throws {
        var random = SeededGenerator(seed: PropertyCases.seed("segment edits"))
        var (cases, edits) = (0, 0)
        for _ in 0..<max(PropertyCases.count(300), 60) {
            var before = SegmentDefinition(key: "beta", included: (0..<300).map { "user-\($0)" })
            before.included = Self.edited(before.included, &random)
            before.excluded = Self.edited([], &random)
            var after = before
            after.included = Self.edited(before.included, &random)
            after.excluded = Self.edited(before.excluded, &random)
            cases += 1
            guard let edit = SegmentEdit(from: Self.stored(before), to: after) else { continue }
            edits += 1
            let whole = try #require(edit.completing(Self.stored(after), from: Self.stored(before)))
            #expect(Self.bytes(whole.definition.included) == Self.bytes(after.included))
            #expect(Self.bytes(whole.definition.excluded) == Self.bytes(after.excluded))
            let row = SegmentRow(before: before.document, after: after.document)
            let abridged = row.abridged(to: edit)
            #expect(abridged.before.json.count < 600)
            let restored = try SegmentDefinition(document: abridged.whole(given: row.after).before)
            #expect(restored == before)
        }
        #expect(edits > cases / 3)
    }

    @Test(arguments: TestSize.sample([0, 16_384, 16_385, 100_000], step: 2))
    func partsJoinToTheList(count: Int) throws {
        let whole = SegmentDefinition(key: "beta", included: (0..<count).map { "user-\($0)" })
        let parts = try whole.divided().map(Self.stored)
        #expect(parts.count == (count > 16_384 ? 17 : 1))
        let joined = parts.joined
        #expect(joined.map(\.key) == ["beta"] && joined[0].definition.rules.isEmpty)
        #expect(joined[0].definition.included.sorted() == whole.included.sorted())

        var longer = joined[0].definition
        let place = EnvironmentID(organization: "acme", environment: "production")
        #expect(try longer.changes(in: place, parts.lookup).isEmpty)
        guard count == 16_385 else { return }
        longer.included.append("ana")
        #expect(try longer.changes(in: place, parts.lookup).count == 1)
        longer.included = ["ana"]
        #expect(try longer.changes(in: place, parts.lookup).count == 17)
    }
}
