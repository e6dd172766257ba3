import BanderaCrypto
import Testing

struct TOTPTests {
    private let seed = Array("12345678901234567890".utf8)

    /// The last six digits of the SHA-1 vectors in RFC 6238, appendix B.
    @Test func codesAreThoseOfTheSpecification() throws {
        let totp = try #require(TOTP(seed: self.seed))
        let vectors: [(Int64, String)] = [
            (59, "287082"), (1_111_111_109, "081804"), (1_111_111_111, "050471"),
            (1_234_567_890, "005924"), (2_000_000_000, "279037"), (20_000_000_000, "353130"),
        ]
        for (seconds, code) in vectors { #expect(totp.code(at: seconds / 30) == code) }
        #expect(totp.key == "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ")
    }

    @Test func aCodeIsValidOneStepBeforeAndAfterItsOwn() throws {
        let totp = try #require(TOTP(seed: self.seed))
        #expect(totp.step(of: "287 082", atMilliseconds: 0) == 1)
        #expect(totp.step(of: "287082", atMilliseconds: 89_999) == 1)
        #expect(totp.step(of: "287082", atMilliseconds: 90_000) == nil)
        for wrong in ["", "28708", "2870820", "287083"] {
            #expect(totp.step(of: wrong, atMilliseconds: 59_000) == nil)
        }
    }
}
