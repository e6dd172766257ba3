internal import Flags

/// The text of a file that a spreadsheet saved.
enum SheetText {
    /// The UTF-8 of a file in UTF-8, UTF-16 or Windows-1252.
    static func utf8(_ bytes: [UInt8]) throws(SheetProblem) -> [UInt8] {
        guard !bytes.starts(with: [0xD0, 0xCF, 0x11]) else { throw SheetProblem(.otherWorkbook) }
        let text = SavedText.utf8(bytes)
        // A text has no zero bytes, unless its encoding was not recognised.
        if let text, !text.contains(0) { return text }
        let isMarked = bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
        guard text == nil, !isMarked, !bytes.contains(0) else {
            throw SheetProblem(.fileIsNotText)
        }
        return try self.windows1252(bytes)
    }

    private static func windows1252(_ bytes: [UInt8]) throws(SheetProblem) -> [UInt8] {
        // Letters of other encodings would be read as other letters.
        let repaired = String(decoding: bytes, as: UTF8.self).unicodeScalars
        let isPartlyUTF8 = repaired.contains { !$0.isASCII && $0 != "\u{FFFD}" }
        var text: [UInt8] = []
        text.reserveCapacity(bytes.count + bytes.count / 8)
        for byte in bytes {
            let scalar =
                (0x80..<0xA0).contains(byte) ? self.upper[Int(byte) - 0x80] : UInt16(byte)
            guard scalar != 0, !isPartlyUTF8 else {
                throw SheetProblem(.unknownEncoding)
            }
            if let scalar = Unicode.Scalar(scalar) { text += Array(String(scalar).utf8) }
        }
        guard !self.hasSignsWithinWords(text) else {
            throw SheetProblem(.legacyEncoding)
        }
        return text
    }

    /// Whether a sign that is no letter stands between letters, as the letters of MS-DOS and of old
    /// Macintoshes do when they are read as Windows-1252.
    private static func hasSignsWithinWords(_ text: [UInt8]) -> Bool {
        // O’Higgins, Col·legi.
        let usual: Set<Unicode.Scalar> = ["’", "‘", "·", "ª", "º", "\u{A0}"]
        var last: [Unicode.Scalar] = []
        for scalar in String(decoding: text, as: UTF8.self).unicodeScalars {
            if last.count == 2, last[0].properties.isAlphabetic, scalar.properties.isAlphabetic,
                !last[1].isASCII, !last[1].properties.isAlphabetic, !usual.contains(last[1])
            {
                return true
            }
            last = last.suffix(1) + [scalar]
        }
        return false
    }

    /// What the bytes from 0x80 through 0x9F stand for; 0 for nothing.
    private static let upper: [UInt16] = [
        0x20AC, 0, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021, 0x02C6, 0x2030, 0x0160, 0x2039,
        0x0152, 0, 0x017D, 0, 0, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014, 0x02DC,
        0x2122, 0x0161, 0x203A, 0x0153, 0, 0x017E, 0x0178,
    ]
}
