import FlagStore
import Flags
import Testing

struct HistoryRowIDTests {
    @Test func aRevisionHasEightRows() {
        let rows = [
            HistoryRowID(firstOf: Revision(5)), HistoryRowID(lastOf: Revision(5)),
            HistoryRowID(after: Revision(5)),
        ]
        #expect(rows.map(\.rawValue) == [40, 47, 48])
        #expect(rows.map(\.revision.rawValue) == [5, 5, 6])
    }

    @Test func aHugeRevisionComesAfterAllRows() {
        #expect(HistoryRowID(firstOf: Revision(1 << 61)).rawValue == .max)
        #expect(HistoryRowID(after: Revision(.max)).rawValue == .max)
    }
}
