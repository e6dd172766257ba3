internal import BanderaCrypto
package import Flags

/// The caller of a connection, so that its calls are authenticated once for each state of the cluster.
///
/// It MUST be replaced when the connection shows other credentials.
package final class KnownCaller {
    /// The SHA-256 of the bearer token in hexadecimal; `nil` without one.
    package let tokenHash: String?
    private var caller: Caller?
    private var generation: UInt64?

    /// - Parameter token: empty for a connection that has only a certificate.
    package init(token: [UInt8]) { self.tokenHash = token.isEmpty ? nil : SHA256.hex(token) }

    /// Whether the credentials were accepted in this generation of the host's state.
    package func isCurrent(in generation: UInt64) -> Bool { self.generation == generation }

    /// The caller, unless the state has changed or the token has expired since.
    package func caller(in generation: UInt64, now: @autoclosure () -> Timestamp) -> Caller? {
        guard self.isCurrent(in: generation), let caller = self.caller else { return nil }
        if let end = caller.expiresAt, now() >= end { return nil }
        return caller
    }

    /// Keeps a caller whose rights depend on the time only by `expiresAt`.
    package func keep(_ caller: Caller, in generation: UInt64) {
        (self.caller, self.generation) = (caller, generation)
    }
}

@available(*, unavailable)
extension KnownCaller: Sendable {}
