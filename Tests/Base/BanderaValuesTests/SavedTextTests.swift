import BanderaValues
import Testing

struct SavedTextTests {
    private static let text = #"{"name": "Número 1 – 日本 🏴"}"#

    private func units(_ text: String, isHighFirst: Bool) -> [UInt8] {
        text.utf16.flatMap { unit in
            let bytes = [UInt8(unit >> 8), UInt8(unit & 0xFF)]
            return isHighFirst ? bytes : bytes.reversed()
        }
    }

    @Test func everyUsualEncodingIsRead() {
        let plain = Array(Self.text.utf8)
        let marked = "\u{FEFF}" + Self.text
        for bytes in [
            plain, Array(marked.utf8), self.units(Self.text, isHighFirst: true),
            self.units(Self.text, isHighFirst: false), self.units(marked, isHighFirst: true),
            self.units(marked, isHighFirst: false),
        ] { #expect(SavedText.utf8(bytes) == plain) }
        #expect(SavedText.utf8([]) == [] && SavedText.utf8([0x31]) == [0x31])
        #expect(SavedText.utf8([0xFF, 0xFE]) == [] && SavedText.utf8([0xEF, 0xBB, 0xBF]) == [])
    }

    @Test(
        arguments: [
            // Latin-1, half a unit, half a surrogate pair, a mark of UTF-32, no text at all.
            [0x22, 0xFA, 0x22], [0xFF, 0xFE, 0x22], [0xFE, 0xFF, 0xD8, 0x00],
            [0x00, 0x00, 0xFE, 0xFF],
            [0x80],
        ] as [[UInt8]]
    )
    func whatIsNoTextIsNotGuessed(bytes: [UInt8]) {
        #expect(SavedText.utf8(bytes) == nil)
    }
}
