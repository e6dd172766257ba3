internal import Synchronization

/// The length of a ledger's write-ahead log, as SQLite reports it after every commit.
final class LogLength: Sendable {
    private let count = Atomic<Int>(0)
    private let countAtLastLook = Atomic<Int>(0)

    /// Pages that the log holds, those that were already moved into the file included.
    var pages: Int { self.count.load(ordering: .relaxed) }

    func update(pages: Int) { self.count.store(pages, ordering: .relaxed) }

    /// Whether the log has passed another multiple of `step` pages since this was last asked.
    func hasPassed(step: Int) -> Bool {
        let pages = self.pages
        let before = self.countAtLastLook.exchange(pages, ordering: .relaxed)
        return pages / step > before / step
    }
}
