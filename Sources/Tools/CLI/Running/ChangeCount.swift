internal import Synchronization

/// The number of printed changes, shared between tasks.
final class ChangeCount: Sendable {
    private let count = Atomic<Int>(0)

    /// Adds one and returns the new number.
    func increment() -> Int { self.count.add(1, ordering: .relaxed).newValue }

    /// The number.
    var value: Int { self.count.load(ordering: .relaxed) }
}
