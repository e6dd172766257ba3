import BanderaTLS
import Certificates
import Testing

/// Certificates that are valid by themselves, and not accepted all the same.
@Suite struct RevocationTests {
    private static func context(
        _ role: TLSConfiguration.Role,
        _ name: PeerIdentity.Name,
        _ judge: CertificateJudge?
    ) throws -> TLSContext {
        let certificate = try Fixture.issue(name)
        var configuration = TLSConfiguration(
            role: role,
            alpn: "bandera/1",
            certificate: .text(certificate.certificatePEM),
            key: .text(certificate.keyPEM),
            authority: .text(try Fixture.authority.get().certificate.certificatePEM),
            peers: .anyNode(cluster: Fixture.cluster)
        )
        configuration.judge = judge
        return try TLSContext.make(configuration)
    }

    /// A judge that has revoked the certificates of one node.
    private static func judge(revoking id: UInt64) -> CertificateJudge {
        let judge = CertificateJudge { 0 }
        judge.follow { $0.identity.name == .node(id) ? .revoked : nil }
        return judge
    }

    @Test func aServerRefusesARevokedClientWhichLearnsWhy() throws {
        let pair = try Pair(
            client: Self.context(.client, .node(2), nil),
            server: Self.context(.server, .node(1), Self.judge(revoking: 2))
        )
        try pair.pump()
        #expect(pair.server.recorder.errorCodes == [.revoked])
        #expect(pair.client.recorder.errorCodes == [.ownRevoked])
        #expect(!pair.server.tls.isOpen && pair.server.recorder.completed == nil)
    }

    @Test func aClientRefusesARevokedServerWhichLearnsWhy() throws {
        let pair = try Pair(
            client: Self.context(.client, .node(2), Self.judge(revoking: 1)),
            server: Self.context(.server, .node(1), nil)
        )
        try pair.pump()
        #expect(pair.client.recorder.errorCodes == [.revoked])
        #expect(pair.server.recorder.errorCodes == [.ownRevoked])
    }

    @Test func anOpenConnectionIsToldApartFromOthersWhenSomethingIsRevoked() throws {
        let judge = CertificateJudge { 0 }
        let pair = try Pair(
            client: Self.context(.client, .node(2), nil),
            server: Self.context(.server, .node(1), judge)
        )
        try pair.pump()
        #expect(pair.server.tls.lapse() == nil)
        judge.follow { $0.identity.name == .node(3) ? .revoked : nil }
        #expect(pair.server.tls.lapse() == nil)
        judge.follow { $0.identity.name == .node(2) ? .revoked : nil }
        #expect(pair.server.tls.lapse() == .revoked)
        #expect(pair.client.tls.lapse() == nil)
    }

    @Test("A node that has had many connections judges the next one as fast as the first")
    func aJudgementCostsTheSameForever() throws {
        let judge = CertificateJudge { 0 }
        let pair = try Pair(
            client: Self.context(.client, .node(2), nil),
            server: Self.context(.server, .node(1), judge)
        )
        try pair.pump()
        let certificate = try #require(pair.server.tls.certificate)
        // Each used to call the one before it: the stack ended long before this.
        let refusals = (0..<1_000_000).count { _ in judge.judgement(on: certificate) != nil }
        #expect(refusals == 0)
    }

    @Test func theOwnCertificateMustNameWhoUsesIt() throws {
        let certificate = try Fixture.issue(.node(2))
        var configuration = TLSConfiguration(
            role: .server,
            alpn: "bandera/1",
            certificate: .text(certificate.certificatePEM),
            key: .text(certificate.keyPEM),
            authority: .text(try Fixture.authority.get().certificate.certificatePEM),
            peers: .anyNode(cluster: Fixture.cluster)
        )
        configuration.own = .node(1, cluster: Fixture.cluster)
        let error = #expect(throws: TLSError.self) { try TLSContext.make(configuration) }
        #expect(error?.code == .identity && error?.message.contains("node/2") == true)
    }
}
