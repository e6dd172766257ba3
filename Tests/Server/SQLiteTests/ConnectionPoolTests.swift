import Dispatch
import SQLite
import Synchronization
import Testing

@Suite struct ConnectionPoolTests {
    @Test(arguments: [1, 3]) func threadsNeverShareAConnection(capacity: Int) async {
        let opened = Atomic(0)
        let committed = Atomic(0)
        let pool = ConnectionPool(capacity: capacity) {
            opened.add(1, ordering: .relaxed)
            return try Database(path: ":memory:")
        }
        let threads = DispatchGroup()
        for _ in 0..<8 {
            DispatchQueue(label: "user").async(group: threads) {
                // A second transaction on one connection would fail.
                for _ in 0..<200 {
                    _ = try? pool.use { try $0.write { _ in committed.add(1, ordering: .relaxed) } }
                }
            }
        }
        await withCheckedContinuation { done in threads.notify(queue: .global()) { done.resume() } }
        let counts = (
            opened: opened.load(ordering: .relaxed), committed: committed.load(ordering: .relaxed)
        )
        #expect(counts.opened <= capacity && counts.committed == 1_600)
        pool.close()
        #expect(throws: DatabaseError.self) { try pool.use { _ in } }
    }

    @Test func aConnectionThatFailsToOpenFreesItsPlace() {
        let pool = ConnectionPool(capacity: 1) { try Database(path: "/proc/no.sqlite") }
        for _ in 0..<2 { #expect(throws: DatabaseError.self) { try pool.use { _ in } } }
    }
}
