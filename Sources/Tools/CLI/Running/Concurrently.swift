/// Does the same work for many items, several at a time.
enum Concurrently {
    /// What came of the work.
    struct Outcome<Output: Sendable> {
        /// The results, sorted by item.
        var results: [(index: Int, output: Output)] = []
        /// The errors, sorted by item.
        var errors: [(index: Int, error: any Error)] = []
    }

    /// Runs `body` for each index, at most `limit` at a time, in order.
    ///
    /// After an error, or when `goesOn` answers false, no more work is begun. `goesOn` is asked with
    /// the number of finished items.
    static func run<Output: Sendable>(
        _ indices: [Int],
        limit: Int,
        goesOn: (Int) -> Bool = { _ in true },
        _ body: @escaping @Sendable (Int) async throws -> Output
    ) async -> Outcome<Output> {
        await withTaskGroup(of: (Int, Result<Output, any Error>).self) { group in
            var outcome = Outcome<Output>()
            var waiting = indices[...]
            func begin() {
                guard let index = waiting.popFirst() else { return }
                group.addTask {
                    do {
                        let result = try await body(index)
                        return (index, .success(result))
                    } catch {
                        return (index, .failure(error))
                    }
                }
            }
            for _ in 0..<max(1, limit) { begin() }
            while let (index, result) = await group.next() {
                switch result {
                case .success(let output): outcome.results.append((index, output))
                case .failure(let error): outcome.errors.append((index, error))
                }
                if goesOn(outcome.results.count), outcome.errors.isEmpty { begin() }
            }
            outcome.results.sort { $0.index < $1.index }
            outcome.errors.sort { $0.index < $1.index }
            return outcome
        }
    }
}
