import BanderaTLS
import Testing

@Suite struct ContextSignatureTests {
    @Test func aSignatureHoldsForItsTextAndKeyOnly() throws {
        let (key, other) = (try ContextSignature.makeKey(), try ContextSignature.makeKey())
        let publicKey = try ContextSignature.publicKey(of: .text(key))
        #expect(publicKey.utf8.count == 64)
        let signature = try ContextSignature.sign("acme/production\nana", with: .text(key))
        #expect(ContextSignature.isValid(signature, of: "acme/production\nana", by: publicKey))
        #expect(!ContextSignature.isValid(signature, of: "acme/production\neva", by: publicKey))
        let foreign = try ContextSignature.publicKey(of: .text(other))
        #expect(!ContextSignature.isValid(signature, of: "acme/production\nana", by: foreign))
        for garbage in ["", "x", "é", String(repeating: "0", count: 128), signature + "00"] {
            #expect(!ContextSignature.isValid(garbage, of: "acme/production\nana", by: publicKey))
        }
        #expect(!ContextSignature.isValid(signature, of: "acme/production\nana", by: "zz"))
    }

    @Test("The signature of RFC 8032, section 7.1, test 2")
    func knownSignature() {
        let publicKey = "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c"
        let signature =
            "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
            + "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"
        #expect(ContextSignature.isValid(signature, of: "r", by: publicKey))
        #expect(!ContextSignature.isValid(signature, of: "s", by: publicKey))
    }
}
