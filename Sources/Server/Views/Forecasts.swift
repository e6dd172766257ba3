internal import BanderaValues
internal import Flags
internal import Synchronization

/// The obstacles that a view has found, by organization: many parts of a page show them.
final class Forecasts: Sendable {
    private let found = Mutex<[String: [Revision: Phrase]]>([:])

    /// The obstacles of an organization; `find` runs only the first time.
    func problems(of organization: String, _ find: () -> [Revision: Phrase]) -> [Revision: Phrase] {
        if let known = self.found.withLock({ $0[organization] }) { return known }
        let problems = find()
        self.found.withLock { $0[organization] = problems }
        return problems
    }
}
