import ArgumentParser
import Flags
import Operations
import Testing

@testable import CLI

@Suite struct SecretTests {
    @Test func anEndThatIsNearIsMarked() {
        let now = Timestamp(milliseconds: 1_770_000_000_000)
        let day: Int64 = 86_400_000
        for (left, text) in [
            (0, "expired"), (1, "in less than an hour"), (day / 24, "in 1 hour"),
            (day, "in 24 hours"), (2 * day, "in 2 days"), (400 * day, "in 400 days"),
        ] {
            #expect(RemainingTime.text(until: now.advanced(by: left), now: now) == text)
        }
        let (near, far) = (now.advanced(by: 14 * day), now.advanced(by: 15 * day))
        #expect(RemainingTime.marked(near, now: now) == "\(near.rfc3339) (in 14 days)")
        #expect(RemainingTime.marked(far, now: now) == far.rfc3339)
        #expect(SecretWarnings.expiry(of: near, "token", now: now)?.contains("in 14 days") == true)
        #expect(SecretWarnings.expiry(of: far, "certificate", now: now) == nil)
    }

    @Test func certificatesAreNamedByHolderOrSerialNumber() throws {
        func selection(_ words: String...) throws -> CertificateSelection {
            let arguments = ["certificates", "revoke"] + words
            let command = try Bandera.parseAsRoot(arguments)
            return try #require(command as? CertificatesRevokeCommand).certificates().0
        }
        #expect(try selection("operator", "ana") == .holder("operator/ana"))
        #expect(try selection("node", "2") == .holder("node/2"))
        #expect(try selection("sdk", "acme/production") == .holder("sdk/acme/production"))
        #expect(try selection("0A:1B") == .serial("0a1b"))
        for wrong in [
            ["node", "x"], ["sdk", "acme"], ["nobody", "ana"], ["no-such-file.pem"],
            ["42006949c1d6"],
        ] {
            #expect(throws: CommandFailure.self, "\(wrong)") {
                let command = try Bandera.parseAsRoot(["certificates", "revoke"] + wrong)
                return try #require(command as? CertificatesRevokeCommand).certificates()
            }
        }
    }
}
