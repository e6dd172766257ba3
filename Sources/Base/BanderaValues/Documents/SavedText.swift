/// Text files as people save them.
package enum SavedText {
    /// The UTF-8 of a file that is in UTF-8 or UTF-16, with or without a byte-order mark; `nil` when it is
    /// in neither.
    ///
    /// Without a mark it is in UTF-16 when every other byte at its start is 0: files begin with ASCII.
    package static func utf8(_ bytes: [UInt8]) -> [UInt8]? {
        if let layout = Self.utf16Layout(bytes) {
            return Self.utf8(bytes.dropFirst(layout.markBytes), high: layout.high)
        }
        let content = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? Array(bytes.dropFirst(3)) : bytes
        return String(validating: content, as: UTF8.self) == nil ? nil : content
    }

    /// The same for a reader that validates UTF-8 itself: plain text and invalid text pass unchanged, without a copy.
    package static func unvalidatedUTF8(_ bytes: [UInt8]) -> [UInt8] {
        bytes.first != 0xEF && Self.utf16Layout(bytes) == nil ? bytes : Self.utf8(bytes) ?? bytes
    }

    /// The position of the high byte in a code unit, and the size of the byte-order mark; `nil` if the
    /// start of a file is not UTF-16.
    package static func utf16Layout(_ bytes: [UInt8]) -> (high: Int, markBytes: Int)? {
        guard bytes.count >= 2 else { return nil }
        switch (bytes[0], bytes[1]) {
        case (0xFE, 0xFF): return (0, 2)
        case (0xFF, 0xFE): return (1, 2)
        case (0, 1...): return (0, 0)
        case (1..., 0): return (1, 0)
        default: return nil
        }
    }

    /// Reads UTF-16 whose higher byte is the first or the second of two.
    private static func utf8(_ bytes: ArraySlice<UInt8>, high: Int) -> [UInt8]? {
        guard bytes.count.isMultiple(of: 2) else { return nil }
        let units = stride(from: bytes.startIndex, to: bytes.endIndex, by: 2).map { index in
            UInt16(bytes[index + high]) << 8 | UInt16(bytes[index + 1 - high])
        }
        return String(validating: units, as: UTF16.self).map { Array($0.utf8) }
    }
}
