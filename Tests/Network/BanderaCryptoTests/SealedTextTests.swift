import BanderaCrypto
import Testing

@Suite struct SealedTextTests {
    @Test func onlyWhoHasTheSecretOpensIt() throws {
        let texts = [
            [], Array("a".utf8), Array("{\"plan\":\"é\"}".utf8),
            [UInt8](repeating: 7, count: 5_000),
        ]
        for text in texts {
            let sealed = try SealedText.seal(text, with: "secret")
            #expect(sealed.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" || $0 == "_" })
            #expect(SealedText.open(sealed, with: "secret") == text)
            #expect(SealedText.open(sealed, with: "other") == nil)
            #expect(try SealedText.seal(text, with: "secret") != sealed)
        }
    }

    @Test func whatWasChangedDoesNotOpen() throws {
        let sealed = Array(try SealedText.seal(Array("text".utf8), with: "secret"))
        for index in sealed.indices {
            var changed = sealed
            changed[index] = changed[index] == "A" ? "B" : "A"
            // The last letter has bits that belong to no byte.
            guard index < sealed.count - 1 else { continue }
            #expect(SealedText.open(String(changed), with: "secret") == nil, "\(index)")
        }
        for text in ["", "A", "====", String(repeating: "A", count: 37)] {
            #expect(SealedText.open(text, with: "secret") == nil)
        }
    }
}
