/// A text as it is stored beside another that it mostly agrees with, such as a flag's rules before and
/// after somebody was added.
///
/// `=START,END:MIDDLE` stands for so many bytes of the other's start, `MIDDLE`, and so many bytes of its
/// end. A text that shares little is stored as it is; JSON never begins with `=`.
enum SharedText {
    /// What saves less than this is not worth being read with more effort.
    private static let sharedBytesMin = 24
    private static let mark = UInt8(ascii: "=")

    /// How `text` is stored beside `other`; `nil` when that is as it is.
    static func stored(_ text: Span<UInt8>, beside other: Span<UInt8>) -> [UInt8]? {
        let shorter = min(text.count, other.count)
        var start = 0
        while start + 8 <= shorter, Self.word(text, start) == Self.word(other, start) { start += 8 }
        while start < shorter, text[start] == other[start] { start += 1 }
        while start > 0, Self.isWithinCharacter(text, start) || Self.isWithinCharacter(other, start)
        {
            start -= 1
        }
        var end = 0
        while end + 8 <= shorter - start,
            Self.word(text, text.count - end - 8) == Self.word(other, other.count - end - 8)
        { end += 8 }
        while end < shorter - start, text[text.count - end - 1] == other[other.count - end - 1] {
            end += 1
        }
        while end > 0, Self.isWithinCharacter(text, text.count - end) { end -= 1 }
        guard start + end >= Self.sharedBytesMin else { return nil }
        var bytes = Array("=\(start),\(end):".utf8)
        for index in start..<(text.count - end) { bytes.append(text[index]) }
        return bytes
    }

    /// The text that is stored so beside `other`; `nil` when `stored` would not have given that.
    static func whole(_ stored: Span<UInt8>, beside other: Span<UInt8>) -> [UInt8]? {
        guard stored.count > 0, stored[0] == Self.mark else {
            return Self.bytes(stored, 0, stored.count)
        }
        var index = 1
        guard let start = Self.number(stored, &index, endsWith: UInt8(ascii: ",")),
            let end = Self.number(stored, &index, endsWith: UInt8(ascii: ":")),
            start <= other.count, end <= other.count - start
        else { return nil }
        let text =
            Self.bytes(other, 0, start) + Self.bytes(stored, index, stored.count)
            + Self.bytes(other, other.count - end, other.count)
        // There is one way to store it: no byte can be changed without a trace.
        guard Self.stored(text.span, beside: other) == Self.bytes(stored, 0, stored.count) else {
            return nil
        }
        return text
    }

    private static func word(_ text: Span<UInt8>, _ index: Int) -> UInt64 {
        // Unsafe only in name: the callers stay within the text, and any bytes are a number.
        unsafe text.bytes.unsafeLoadUnaligned(fromByteOffset: index, as: UInt64.self)
    }

    private static func isWithinCharacter(_ text: Span<UInt8>, _ index: Int) -> Bool {
        index < text.count && text[index] & 0xC0 == 0x80
    }

    private static func bytes(_ text: Span<UInt8>, _ start: Int, _ end: Int) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(end - start)
        for index in start..<end { bytes.append(text[index]) }
        return bytes
    }

    /// Reads digits and the byte after them.
    private static func number(
        _ text: Span<UInt8>,
        _ index: inout Int,
        endsWith separator: UInt8
    ) -> Int? {
        var number = 0
        while index < text.count {
            let byte = text[index]
            index += 1
            if byte == separator { return number }
            guard (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte), number < 1 << 40 else {
                return nil
            }
            number = number * 10 + Int(byte - UInt8(ascii: "0"))
        }
        return nil
    }
}
