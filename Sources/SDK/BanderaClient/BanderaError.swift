package import BanderaWire

/// An error in the client or in its communication with the cluster.
///
/// Two errors are equal if their codes are equal.
public struct BanderaError: Error, Sendable {
    /// The category of an error, which determines how to handle it.
    public struct Code: Hashable, Sendable, CustomStringConvertible {
        private enum Base: String {
            case unavailable
            case timedOut
            case unauthorized
            case refused
            case stale
            case notFound
            case alreadyExists
            case outcomeUnknown
            case invalidConfiguration
            case protocolViolation
            case shutDown
            case sessionExpired
            case expiring
            case invalidContext
            case cancelled
        }

        private let base: Base

        /// No node was reachable or able to serve the request.
        ///
        /// It is safe to retry later.
        public static let unavailable = Code(base: .unavailable)
        /// A wait or a read-only request timed out.
        public static let timedOut = Code(base: .timedOut)
        /// The credentials are invalid or lack the required permission.
        public static let unauthorized = Code(base: .unauthorized)
        /// The cluster rejected the request.
        ///
        /// A retry gives the same result.
        public static let refused = Code(base: .refused)
        /// The object was modified after the revision that the write was based on.
        public static let stale = Code(base: .stale)
        /// The requested object does not exist.
        public static let notFound = Code(base: .notFound)
        /// The object to create already exists.
        public static let alreadyExists = Code(base: .alreadyExists)
        /// The write may or may not have been applied.
        ///
        /// Check the current state before you retry.
        public static let outcomeUnknown = Code(base: .outcomeUnknown)
        /// The configuration is invalid.
        public static let invalidConfiguration = Code(base: .invalidConfiguration)
        /// The evaluation context is invalid.
        public static let invalidContext = Code(base: .invalidContext)
        /// The peer violated the protocol.
        public static let protocolViolation = Code(base: .protocolViolation)
        /// The waiting task was cancelled.
        public static let cancelled = Code(base: .cancelled)
        /// The client was shut down.
        public static let shutDown = Code(base: .shutDown)

        /// The client's token or certificate expires within 14 days.
        ///
        /// This is a warning. Replace the credential before it expires.
        public static let expiring = Code(base: .expiring)

        /// The cluster forgot the write session; never leaves this module.
        package static let sessionExpired = Code(base: .sessionExpired)

        /// The code's name.
        public var description: String { self.base.rawValue }
    }

    /// The category of the error.
    public let code: Code
    /// A human-readable message that describes the failure and the affected object.
    public let message: String
    /// The reason code of a node's refusal.
    package var reason = ErrorReason.unspecified
    /// The answer of the node that refused the call; `nil` if no node did.
    package var status: Status?

    /// Creates an error with a code and a message.
    public init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }
}

extension BanderaError: Hashable {
    /// Compares the codes and ignores the messages.
    public static func == (lhs: BanderaError, rhs: BanderaError) -> Bool { lhs.code == rhs.code }

    /// Hashes the code only.
    public func hash(into hasher: inout Hasher) { hasher.combine(self.code) }
}

extension BanderaError: CustomStringConvertible {
    /// The code and the message.
    public var description: String { "\(self.code): \(self.message)" }
}

extension BanderaError {
    /// Whether no node answered, so that the same call can succeed later.
    package var isOutage: Bool { self.code == .unavailable || self.code == .timedOut }
}

extension BanderaError.Code {
    /// What kind of failure a final status is.
    package init(_ status: Status) {
        if status.detail?.reason == .stale {
            self = .stale
            return
        }
        self =
            switch status.code {
            case .unauthenticated, .permissionDenied: .unauthorized
            case .notFound: .notFound
            case .alreadyExists: .alreadyExists
            case .unavailable, .cancelled, .unknown: .unavailable
            case .deadlineExceeded: .timedOut
            case .unimplemented, .dataLoss, .internal: .protocolViolation
            default: .refused
            }
    }
}
