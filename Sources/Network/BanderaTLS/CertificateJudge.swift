internal import Synchronization

/// Judges certificates that are valid by themselves: whether they were revoked, and, on connections
/// that are open already, whether they still would be accepted.
///
/// One judge serves all contexts of a process. Connections ask it again and again.
package final class CertificateJudge: Sendable {
    /// Why a certificate no longer suffices.
    package enum Lapse: Hashable, Sendable {
        case revoked
        case expired
        /// Its authority is no longer trusted.
        case untrusted
    }

    /// Why a certificate no longer suffices; `nil` when it does.
    ///
    /// Need not look whether it has expired.
    package typealias Judgement = @Sendable (PeerCertificate) -> Lapse?

    /// A function that is a lock's value itself is wrapped once more each time it is looked at.
    private struct State {
        var judgement: Judgement = { _ in nil }
    }

    private let state = Mutex(State())
    /// Grows with each change of the judgement.
    private let changes = Atomic<UInt32>(0)
    private let now: @Sendable () -> Int64

    /// - Parameter now: the time in seconds since 1970 by which certificates expire.
    package init(now: @escaping @Sendable () -> Int64) { self.now = now }

    /// Judges in another way from now on, also those that were accepted before.
    package func follow(_ judgement: @escaping Judgement) {
        self.state.withLock { $0.judgement = judgement }
        self.changes.add(1, ordering: .releasing)
    }

    /// The judgement on a certificate as it is now.
    package func judgement(on certificate: PeerCertificate) -> Lapse? {
        let judgement = self.state.withLock { $0.judgement }
        return judgement(certificate)
    }

    /// Why a certificate that was accepted no longer suffices; `nil` while it does.
    ///
    /// `seen` says which judgement the caller knows: a certificate is looked up only for a later one.
    func lapse(of certificate: PeerCertificate, seen: inout UInt32) -> Lapse? {
        if self.now() > certificate.expiresAt { return .expired }
        let changes = self.changes.load(ordering: .acquiring)
        guard changes != seen else { return nil }
        seen = changes
        return self.judgement(on: certificate)
    }
}
