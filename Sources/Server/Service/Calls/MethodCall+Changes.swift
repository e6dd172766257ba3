package import BanderaClientProtocol
internal import Flags

extension MethodCall {
    /// Whether it writes to the log in the caller's name.
    package var isChange: Bool {
        switch self {
        // The casts below would cost more than an evaluation.
        case .evaluate, .evaluateAll: false
        case .write(let request): !request.isDryRun
        case .administer, .inject, .testNotification, .testChannel: false
        case .apply(let request) where request.comparesOnly: false
        default: self.method.isWrite && !self.request.isDryRun
        }
    }

    package var method: ClientMethod { type(of: self.request).method }

    /// The organization that the request names, as the caller wrote it; may be empty.
    package var namedOrganization: String { self.question(own: .platform).organization }
}
