/// A cursor over the code points of a pattern.
struct PatternReader {
    private let scalars: [Unicode.Scalar]
    var position = 0

    init(_ source: String) { self.scalars = Array(source.unicodeScalars) }

    /// The code point at an offset from the position; `nil` beyond the end.
    func peek(_ offset: Int = 0) -> Unicode.Scalar? {
        self.position + offset < self.scalars.count ? self.scalars[self.position + offset] : nil
    }

    mutating func next() -> Unicode.Scalar? {
        guard let scalar = self.peek() else { return nil }
        self.position += 1
        return scalar
    }

    /// Passes over an ASCII text if it is next.
    mutating func skip(_ text: StaticString) -> Bool {
        var offset = 0
        while offset < text.utf8CodeUnitCount {
            guard self.peek(offset) == Unicode.Scalar(text.utf8Start[offset]) else { return false }
            offset += 1
        }
        self.position += offset
        return true
    }

    mutating func skip(anyOf texts: [StaticString]) -> Bool { texts.contains { self.skip($0) } }

    /// Reads as long as `isIncluded` holds.
    mutating func text(while isIncluded: (Unicode.Scalar) -> Bool) -> String {
        let start = self.position
        while let scalar = self.peek(), isIncluded(scalar) { self.position += 1 }
        return self.text(from: start)
    }

    /// Reads up to `end`, and passes over that.
    mutating func text(through end: Unicode.Scalar) -> String {
        defer { _ = self.next() }
        return self.text { $0 != end }
    }

    /// Reads digits; `nil` if there are none.
    mutating func number(radix: Int, digitsMax: Int) -> UInt32? {
        var digits = 0
        let text = self.text { scalar in
            digits += 1
            return digits <= digitsMax && UInt8(String(scalar), radix: radix) != nil
        }
        return UInt32(text, radix: radix)
    }

    /// The text that was read since `start`.
    func text(from start: Int) -> String {
        String(String.UnicodeScalarView(self.scalars[start..<self.position]))
    }

    /// The error for the construct that was read since `start`.
    func unsupported(from start: Int) -> Unportable { .syntax(self.text(from: start)) }
}
