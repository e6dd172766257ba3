import BanderaValues
import PropertyTestKit
import Testing

@Suite struct StringBytesTests {
    /// `isSame` reads the representation of strings, so this also guards against a change of that.
    @Test("Texts are the same exactly when their bytes are, however they are stored")
    func bytesDecide() {
        let seed = PropertyCases.seed("bytes")
        var random = SeededGenerator(seed: seed)
        let pieces = ["a", "b", "\0", "\u{E9}", "e\u{301}", "😀"]
        for _ in 0..<2_000 {
            let parts = (0..<Int.random(in: 0...24, using: &random)).map { _ in
                Int.random(in: 0..<4, using: &random) > 0
                    ? 0 : Int.random(in: pieces.indices, using: &random)
            }
            var changed = parts
            if let place = changed.indices.randomElement(using: &random) {
                changed[place] = Int.random(in: pieces.indices, using: &random)
            }
            let texts = [parts, changed].flatMap { Self.forms(of: $0.map { pieces[$0] }.joined()) }
            for one in texts {
                #expect(
                    one.withBytes { bytes in bytes.indices.map { bytes[$0] } } == Array(one.utf8)
                )
                let isRight = texts.allSatisfy {
                    one.isSame(as: $0) == one.utf8.elementsEqual($0.utf8)
                }
                #expect(isRight, "seed \(seed): \(texts)")
            }
        }
    }

    @Test("Literals are compared with texts that were made at run time")
    func literals() {
        for literal in ["", "MX", "fifteen bytes..", "sixteen bytes...", "Bogotá"] {
            for form in Self.forms(of: literal) {
                #expect(form.isSame(as: literal))
                #expect(!literal.isSame(as: form + "\0"))
            }
        }
    }

    /// The same bytes: decoded, in storage of their own however few they are, and cut from a longer text.
    private static func forms(of text: String) -> [String] {
        var reserved = ""
        reserved.reserveCapacity(128)
        reserved += text
        var cut = text + "ñ"
        cut.unicodeScalars.removeLast()
        return [String(decoding: Array(text.utf8), as: UTF8.self), reserved, cut]
    }
}
