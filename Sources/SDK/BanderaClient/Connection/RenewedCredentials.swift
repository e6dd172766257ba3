internal import BanderaTLS
internal import Synchronization

/// The TLS context of a client, which follows its files, and who is told when they cannot be used.
final class RenewedCredentials: Sendable {
    private let tls: RenewableTLSContext
    /// Why the changed files could not be used, as it was last told.
    private let trouble = Mutex<String?>(nil)
    private let report: @Sendable (BanderaError) -> Void

    /// Reads the files; `report` is called once for each cause why changed ones cannot be used.
    init(
        _ configuration: TLSConfiguration,
        report: @escaping @Sendable (BanderaError) -> Void
    ) throws(TLSError) {
        self.tls = try RenewableTLSContext(configuration)
        self.report = report
    }

    /// When the client's own certificate expires, in seconds since 1970; `nil` without one.
    var certificateExpiresAt: Int64? { self.tls.current.certificate?.validity.notAfterSeconds }

    /// The context for a new connection, from the files as they are now.
    ///
    /// Files that cannot be used leave the last context in force: a certificate may be replaced before
    /// its key.
    func context() -> TLSContext {
        var trouble: String?
        if case .failed(let error) = self.tls.refresh() { trouble = error.description }
        let isNews = self.trouble.withLock { known in
            defer { known = trouble }
            return trouble != known
        }
        if isNews, let trouble {
            let message =
                "the changed certificate files cannot be used, the client keeps the old ones"
            self.report(BanderaError(.invalidConfiguration, "\(message): \(trouble)"))
        }
        return self.tls.current
    }
}
