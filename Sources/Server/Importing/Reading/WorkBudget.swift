internal import Flags

/// Keeps the work in proportion to the files, although references can make a small file stand for a huge one.
final class WorkBudget {
    private var steps: Int

    init(bytes: Int) { self.steps = 1_000_000 + 4 * bytes }

    /// Counts steps; the next ``spend(_:)`` throws if they were too many.
    func count(_ steps: Int) { self.steps -= steps }

    func spend(_ steps: Int) throws {
        self.count(steps)
        guard self.steps >= 0 else { throw ImportFailure(.tooMuchRepetition) }
    }
}
