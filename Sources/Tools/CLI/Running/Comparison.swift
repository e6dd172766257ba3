internal import BanderaClient
internal import Flags

/// Runs commands that compare, whose exit status 1 means differences.
enum Comparison {
    /// Prints the document that `body` returns; ends with status 1 if there are differences.
    ///
    /// A failure never has that status.
    static func run(
        _ options: some ConnectionSource,
        doing what: String,
        in format: OutputFormat? = nil,
        _ body: (ClusterSession) async throws -> (document: Document, isDifferent: Bool)
    ) async throws {
        do {
            var isDifferent = false
            try await ClusterSession.run(options, doing: what, limiting: .bulk) { session in
                let result = try await body(session)
                session.answer(result.document, in: format)
                isDifferent = result.isDifferent
            }
            if isDifferent { throw SilentExit() }
        } catch let failure as CommandFailure where failure.status == .failed {
            throw CommandFailure(
                .comparisonFailed,
                code: failure.code,
                failure.what,
                next: failure.next
            )
        }
    }
}
