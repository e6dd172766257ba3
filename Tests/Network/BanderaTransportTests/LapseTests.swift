import BanderaTLS
import BanderaTransport
import BanderaWire
import Glibc
import NIOCore
import Synchronization
import Testing

/// Connections whose certificate no longer suffices, over real TLS.
@Suite(.timeLimit(.minutes(1))) struct LapseTests {
    private static var limits: TransportLimits {
        var limits = TransportLimits()
        limits.tickInterval = .milliseconds(10)
        return limits
    }

    /// How the call ends that is open when `change` makes the certificate lapse, and the connection.
    private static func end(
        _ judge: CertificateJudge,
        of server: LoopbackServer,
        when change: () -> Void
    ) async throws -> (call: Status?, connection: TransportError) {
        let connection = try await server.connect()
        let call = Task { try await connection.unary("hold", body: []) }
        try await server.sees("request hold")
        change()
        let status = await #expect(throws: Status.self) { try await call.value }
        return (status, try await connection.closeFuture.get())
    }

    @Test func aRevokedCertificateEndsItsCallsAndConnectionAndOpensNoOther() async throws {
        let judge = CertificateJudge { Int64(time(nil)) }
        try await LoopbackServer.run(limits: Self.limits, judge: judge) { server in
            let end = try await Self.end(judge, of: server) {
                judge.follow { $0.identity.path == "operator/ana" ? .revoked : nil }
            }
            #expect(end.call?.code == .unauthenticated)
            #expect(end.call?.detail?.reason == .certificateRevoked)
            #expect(end.call?.message.contains("operator/ana was revoked") == true)
            try await server.sees("cancelled hold")
            let refused = await #expect(throws: TransportError.self) { try await server.connect() }
            #expect(refused?.code == .handshake)
            #expect((refused?.cause as? TLSError)?.code == .ownRevoked)
        }
    }

    @Test func aConnectionDoesNotOutliveItsCertificate() async throws {
        let ahead = Ahead()
        let judge = CertificateJudge { Int64(time(nil)) + ahead.seconds.load(ordering: .relaxed) }
        try await LoopbackServer.run(limits: Self.limits, judge: judge) { server in
            let end = try await Self.end(judge, of: server) {
                ahead.seconds.store(7_200, ordering: .relaxed)
            }
            // The client connects again, with a renewed certificate if it has one.
            #expect(end.call?.code == .unavailable)
            #expect(end.call?.detail?.reason == .certificateExpired)
            ahead.seconds.store(0, ordering: .relaxed)
            #expect(try await server.connect().unary("echo", body: [1]) == [1])
        }
    }

    /// How far a clock is ahead.
    private final class Ahead: Sendable {
        let seconds = Atomic<Int64>(0)
    }
}
