import BanderaCrypto
import Testing

@Suite struct TokenSecretTests {
    /// The pattern in the page on tenants, and its checksum.
    @Test func aSecretSaysWhatItIsAndThatItIsWhole() throws {
        for role in ["viewer", "client_sdk", "super_admin"] {
            let text = TokenSecret.random(for: role).text
            let (start, checksum) = (text.dropLast(6), text.suffix(6))
            #expect(start.hasPrefix("bandera_\(role)_"))
            let letters = start.dropFirst("bandera_\(role)_".count)
            #expect(letters.count == 44 && (letters + checksum).allSatisfy(\.isLetterOrDigit))
            #expect(TokenSecret.checksum(of: String(start)) == checksum)
            #expect(TokenSecret.isSecret(text) && !TokenSecret.isSecret(text + "a"))
            #expect(TokenSecret.checksum(of: String(start.dropLast()) + "!") != checksum)
        }
        let (first, second) = (TokenSecret.random(for: "viewer"), TokenSecret.random(for: "viewer"))
        #expect(first != second && first.sha256 != second.sha256 && first.sha256.count == 64)
    }

    @Test func theChecksumIsTheOneOfZipFiles() {
        // CRC-32 of "123456789" is 0xCBF43926 = 3,421,780,262.
        #expect(TokenSecret.checksum(of: "123456789") == "3jZRME")
        #expect(TokenSecret.checksum(of: "") == "000000")
    }
}

extension Character {
    fileprivate var isLetterOrDigit: Bool { self.isASCII && (self.isLetter || self.isNumber) }
}
