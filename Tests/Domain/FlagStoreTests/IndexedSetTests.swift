import FlagStore
import Testing

@Suite struct IndexedSetTests {
    @Test("Elements keep their first index in small and large sets", arguments: [0, 1, 16, 17, 40])
    func indices(count: Int) {
        let names = (0..<count).map { "name \($0)" }
        var set = IndexedSet(names + names.reversed())
        #expect(set.elements == names)
        #expect(names.allSatisfy { set.contains($0) })
        #expect(!set.contains("other"))
        let indices = (names + ["other", "other"]).map { set.insert($0) }
        #expect(indices == Array(0...count) + [count])
    }
}
