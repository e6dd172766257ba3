internal import BanderaWire

/// A search for words, without regard to letter case or Spanish accents.
package struct TextSearch: Sendable {
    private let words: [[UInt8]]

    package init(_ text: String) {
        self.words = Self.folded(text).split { $0 <= 0x20 }.prefix(ServiceLimits.searchWordsMax)
            .map(Array.init)
    }

    /// Refuses a search of a request that is too long.
    static func check(_ text: String) throws(Status) {
        guard text.utf8.count > ServiceLimits.searchBytesMax else { return }
        throw Status(
            code: .invalidArgument,
            message: "the search has more than \(ServiceLimits.searchBytesMax) bytes: shorten it",
            detail: ErrorDetail(reason: .invalid)
        )
    }

    /// The text in lower case and without accents.
    package static func folded(_ text: String) -> [UInt8] {
        var bytes: [UInt8] = []
        self.fold(text, into: &bytes)
        return bytes
    }

    package var isEmpty: Bool { self.words.isEmpty }

    /// Whether each word is part of one of the texts.
    package func matches(_ texts: @autoclosure () -> [String]) -> Bool {
        guard !self.isEmpty else { return true }
        var all: [UInt8] = []
        all.reserveCapacity(128)
        for text in texts() {
            Self.fold(text, into: &all)
            all.append(0x20)
        }
        return self.words.allSatisfy { Self.has($0.span, in: all.span) }
    }

    private static func has(_ word: Span<UInt8>, in text: Span<UInt8>) -> Bool {
        for start in 0..<max(0, text.count - word.count + 1) where text[start] == word[0] {
            var length = 1
            while length < word.count, text[start + length] == word[length] { length += 1 }
            if length == word.count { return true }
        }
        return false
    }

    /// The letters of U+00E0 to U+00FF without their accents.
    private static let plain = Array("aaaaaaaceeeeiiiidnooooo/ouuuuyty".utf8)

    private static func fold(_ text: String, into bytes: inout [UInt8]) {
        // Most keys and IDs have nothing to fold.
        guard text.utf8.contains(where: { $0 >= 0x80 || 0x41...0x5A ~= $0 }) else {
            return bytes.append(contentsOf: text.utf8)
        }
        for scalar in text.unicodeScalars {
            switch scalar.value {
            case 0x41...0x5A: bytes.append(UInt8(scalar.value) | 0x20)
            case ..<0x80: bytes.append(UInt8(scalar.value))
            case 0xC0...0xFF: bytes.append(self.plain[Int(scalar.value & 0x1F)])
            // Combining accents.
            case 0x300...0x36F: continue
            default: bytes.append(contentsOf: scalar.properties.lowercaseMapping.utf8)
            }
        }
    }
}
