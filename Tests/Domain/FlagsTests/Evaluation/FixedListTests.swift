import Testing

@testable import Flags

@Suite struct FixedListTests {
    private final class Item: Sendable {}

    @Test func keepsItsElementsInOrder() {
        let list = FixedList([3, 1, 2]) { $0 * 10 }
        #expect(list.indices.map { list[$0] } == [30, 10, 20])
        let empty = FixedList([Int]()) { $0 }
        #expect(empty.indices.count == 0)
    }

    @Test func releasesItsElements() {
        var item = Item()
        let list = FixedList([1, 2]) { [item] _ in item }
        let isShared = !isKnownUniquelyReferenced(&item)
        _ = consume list
        let isReleased = isKnownUniquelyReferenced(&item)
        #expect(isShared && isReleased)
    }

    @Test func checksItsBounds() async {
        await #expect(processExitsWith: .failure) { _ = FixedList([1]) { $0 }[1] }
    }
}
