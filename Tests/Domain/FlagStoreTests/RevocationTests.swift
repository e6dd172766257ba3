import FlagStore
import Flags
import Testing

/// The certificates that the cluster no longer accepts.
struct RevocationTests {
    private static let day: Int64 = 86_400_000
    private static let ana = CertificateSelection.holder("operator/ana")
    private static let stolen = CertificateSelection.serial("42ab")

    private func terms(_ log: Log, days: Int64 = 365) -> CertificateRevocationTerms {
        CertificateRevocationTerms(
            expiresAt: Timestamp(milliseconds: log.time + days * Self.day)
        )
    }

    private func table(_ log: Log) -> RevocationTable {
        RevocationTable(log.store.cluster.revocations)
    }

    @Test("a serial number stands for one certificate, whenever it was issued")
    func oneCertificate() {
        var log = Log()
        let applied = log.apply(.cluster(.revoke(Self.stolen, self.terms(log))), reason: "stolen")
        #expect(applied.refusal == nil)
        let row = applied.rows.first
        #expect(row?.organization == "" && row?.kind == .certificate && row?.action == .revoke)
        #expect(row?.subject == "42ab" && row?.actor == "operator/ana" && row?.reason == "stolen")
        let table = self.table(log)
        let (past, future) = (Int64(0), log.time / 1_000 + 9)
        for seconds in [past, future] {
            #expect(
                table.revocation(ofSerial: "42ab", holder: "x", issuedAtSeconds: seconds) != nil
            )
        }
        #expect(table.revocation(ofSerial: "42ac", holder: "x", issuedAtSeconds: past) == nil)
        #expect(log.apply(.cluster(.revoke(Self.stolen, self.terms(log)))).effects.isEmpty)
    }

    @Test("a holder stands for all certificates that were issued before, and for none after")
    func allOfAHolder() {
        var log = Log()
        let start = log.time / 1_000
        log.apply(.cluster(.revoke(Self.ana, self.terms(log))), after: 10_000)
        func isRevoked(_ holder: String, _ seconds: Int64) -> Bool {
            self.table(log).revocation(
                ofSerial: "01",
                holder: holder,
                issuedAtSeconds: seconds
            ) != nil
        }
        #expect(isRevoked("operator/ana", start) && isRevoked("operator/ana", start + 9))
        // The one that replaces it may be issued within the same second.
        #expect(!isRevoked("operator/ana", start + 10))
        #expect(!isRevoked("operator/anabel", start) && !isRevoked("node/1", start))
        log.apply(.cluster(.revoke(Self.ana, self.terms(log))), after: 10_000)
        #expect(isRevoked("operator/ana", start + 10))
        #expect(log.store.cluster.revocations.count == 1)
    }

    @Test("a revocation is forgotten when its certificates have expired, and only then")
    func theListStaysBounded() {
        var limits = FlagStoreLimits()
        limits.revocationsMax = 2
        var log = Log(FlagStore(limits: limits))
        let names = ["0a", "0b", "0c"].map { CertificateSelection.serial($0) }
        log.apply(.cluster(.revoke(names[0], self.terms(log, days: 10))))
        log.apply(.cluster(.revoke(names[1], self.terms(log, days: 100))))
        let refused = log.apply(.cluster(.revoke(names[2], self.terms(log))), after: 9 * Self.day)
        #expect(refused.refusal == .limitExceeded && refused.message.contains("2"))
        #expect(log.store.cluster.revocations.map(\.certificates) == Array(names[..<2]))
        // Once more for a holder or a certificate that is in the list is no further entry.
        #expect(log.apply(.cluster(.revoke(names[0], self.terms(log)))).refusal == nil)
        log.apply(.cluster(.revoke(names[2], self.terms(log))), after: 3 * Self.day)
        #expect(log.store.cluster.revocations.map(\.certificates) == Array(names[1...]))
    }

    @Test("what names no certificate, or one that has expired, is refused")
    func mistakes() {
        var log = Log()
        for wrong in [
            CertificateSelection.serial(""), .serial("4"), .serial("AB"), .serial("xy"),
            .serial(String(repeating: "ab", count: 25)), .holder(""), .holder("ana"),
            .holder("operator/"), .holder("sdk/acme"), .holder("operator/ana/x"),
        ] {
            let applied = log.apply(.cluster(.revoke(wrong, self.terms(log))))
            #expect(applied.refusal == .invalid, "\(wrong)")
        }
        let late = log.apply(.cluster(.revoke(Self.stolen, self.terms(log, days: 0))))
        #expect(late.refusal == .invalid)
        let own = Authority(role: .organizationAdmin, organization: "acme")
        let denied = log.apply(.cluster(.revoke(Self.stolen, self.terms(log))), as: own)
        #expect(denied.refusal == .permissionDenied)
        #expect(log.store.cluster.revocations.isEmpty)
    }

    @Test("a clock that was ahead revokes nothing for longer than until the next revocation")
    func aWrongClock() {
        var log = Log()
        log.apply(.cluster(.revoke(Self.ana, self.terms(log, days: 999))), after: 200 * Self.day)
        log.apply(.cluster(.revoke(Self.ana, self.terms(log))), after: -200 * Self.day)
        let later = log.time / 1_000 + 60
        let found = self.table(log).revocation(
            ofSerial: "01",
            holder: "operator/ana",
            issuedAtSeconds: later
        )
        #expect(found == nil)
    }

    @Test("the records keep it, and release 591e845 never sees it")
    func documents() throws {
        var log = Log()
        #expect(log.store.cluster.document == ClusterState().document)
        log.apply(.cluster(.revoke(Self.ana, self.terms(log))))
        log.apply(.cluster(.revoke(Self.stolen, self.terms(log))))
        let state = log.store.cluster
        #expect(try ClusterState(document: state.document) == state)
        let command = Command.cluster(.revoke(Self.ana))
        #expect(command.format == FormatLevel.epochs)
    }
}
