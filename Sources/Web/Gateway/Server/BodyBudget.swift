/// Limits the memory that the large bodies of one HTTP/2 connection take together.
///
/// A small body always fits, so that some clients of a proxy cannot block all others.
final class BodyBudget {
    /// The part of one stream.
    struct Share {
        private let budget: BodyBudget
        private var bytes = 0

        init(of budget: BodyBudget) { self.budget = budget }

        /// Takes room for a body that now has `count` bytes; `false` if there is none.
        mutating func reserve(_ count: Int) -> Bool {
            guard count > self.budget.smallBytesMax else { return true }
            guard count - self.bytes <= self.budget.freeBytes else { return false }
            self.budget.freeBytes -= count - self.bytes
            self.bytes = count
            return true
        }

        mutating func release() {
            self.budget.freeBytes += self.bytes
            self.bytes = 0
        }
    }

    private let smallBytesMax: Int
    private var freeBytes: Int

    init(_ limits: (smallBytesMax: Int, totalBytesMax: Int)) {
        self.smallBytesMax = limits.smallBytesMax
        self.freeBytes = limits.totalBytesMax
    }
}
