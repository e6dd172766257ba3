public import Foundation

extension AppFlags {
    /// The cluster and the settings of a client.
    public struct Configuration: Sendable {
        let urls: [URL]
        let environment: String
        let token: String
        let timeout: Duration
        /// The directory for the last user's values; `nil` stores nothing.
        public var cacheDirectory: URL?
        /// Whether the client reports evaluations and events.
        public var reportsUsage = true

        /// Creates a configuration, or throws if an argument is invalid.
        ///
        /// - Parameters:
        ///   - urls: The HTTP addresses of nodes or relays.
        ///   - environment: The organization and the environment, such as `acme/production`.
        ///   - token: The secret of a `client_sdk` token.
        ///   - timeout: The time for a node to respond, before the client tries the next.
        public init(
            urls: [String],
            environment: String,
            token: String,
            timeout: Duration = .seconds(3)
        ) throws(AppFlagsError) {
            func need(_ isValid: Bool, _ what: String) throws(AppFlagsError) {
                guard isValid else { throw AppFlagsError("Bandera needs \(what)") }
            }
            self.urls = urls.compactMap { URL(string: $0) }.filter {
                ["http", "https"].contains($0.scheme?.lowercased()) && $0.host()?.isEmpty == false
            }
            self.environment = environment
            self.token = token.trimmingCharacters(in: .whitespacesAndNewlines)
            self.timeout = timeout
            // Apps without a sandbox share the directory.
            let app = Bundle.main.bundleIdentifier ?? ProcessInfo.processInfo.processName
            let caches = FileManager.default.urls(for: .cachesDirectory, in: .userDomainMask)
            self.cacheDirectory = caches.first?.appending(path: "\(app)/Bandera")

            let names = environment.split(separator: "/", omittingEmptySubsequences: false)
            try need(!urls.isEmpty && self.urls.count == urls.count, "urls (https://host)")
            try need(
                names.count == 2 && names.allSatisfy { !["", ".", ".."].contains($0) },
                "environment (organization/name)"
            )
            try need(
                self.token.hasPrefix("bandera_client_sdk_")
                    && self.token.utf8.allSatisfy { (33...126).contains($0) },
                "the secret of a client_sdk token: everybody who has the app can read it"
            )
            try need(timeout > .zero && timeout <= Limits.timeoutMax, "a timeout of up to a minute")
        }
    }
}
