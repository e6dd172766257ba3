extension JSONReader {
    /// Reads a number (RFC 8259, section 6).
    mutating func number() throws(FlagsError) -> Double {
        let start = self.position
        let isNegative = self.next == UInt8(ascii: "-")
        if isNegative { self.position += 1 }
        let firstDigit = self.position
        let (whole, wholeDigits) = self.digits()
        guard wholeDigits > 0 else { throw self.failure(.expectedDigit) }
        guard wholeDigits == 1 || self.bytes[firstDigit] != UInt8(ascii: "0") else {
            self.position = firstDigit
            throw self.failure(.leadingZero)
        }
        var isWhole = true
        if self.next == UInt8(ascii: ".") {
            isWhole = false
            self.position += 1
            guard self.digits().count > 0 else { throw self.failure(.expectedDigit) }
        }
        if self.next == UInt8(ascii: "e") || self.next == UInt8(ascii: "E") {
            isWhole = false
            self.position += 1
            if self.next == UInt8(ascii: "+") || self.next == UInt8(ascii: "-") {
                self.position += 1
            }
            guard self.digits().count > 0 else { throw self.failure(.expectedDigit) }
        }
        // Fifteen digits are exact in a Double.
        if isWhole, wholeDigits <= 15 { return isNegative ? -Double(whole) : Double(whole) }
        let text = String(decoding: self.bytes[start..<self.position], as: UTF8.self)
        guard let number = Double(text), number.isFinite else {
            self.position = start
            throw self.failure(.numberTooGreat)
        }
        return number
    }

    /// Reads digits: their value, which is right for up to fifteen, and how many there are.
    private mutating func digits() -> (value: UInt64, count: Int) {
        var value: UInt64 = 0
        var count = 0
        while let byte = self.next, byte >= UInt8(ascii: "0"), byte <= UInt8(ascii: "9") {
            value = value &* 10 &+ UInt64(byte - UInt8(ascii: "0"))
            count += 1
            self.position += 1
        }
        return (value, count)
    }

    /// Reads a string (RFC 8259, section 7); the opening quote is next.
    mutating func string() throws(FlagsError) -> String {
        let open = self.position
        self.position += 1
        let start = self.position
        var isASCII = try self.skipPlain(from: open)
        let text: String?
        if self.next == UInt8(ascii: "\"") {
            text = Self.text(self.bytes.span.extracting(start..<self.position), isASCII)
        } else {
            var content = Array(self.bytes[start..<self.position])
            while self.next == UInt8(ascii: "\\") {
                self.position += 1
                try self.escape(into: &content)
                let plain = self.position
                isASCII = try self.skipPlain(from: open) && isASCII
                content.append(contentsOf: self.bytes[plain..<self.position])
            }
            // What escapes stand for is valid by itself, and no part of it can complete what is not.
            text = Self.text(content.span, isASCII)
        }
        guard let text else {
            self.position = open
            throw self.failure(.invalidUTF8)
        }
        self.position += 1
        return text
    }

    /// Reads the next string if it is printable ASCII without escapes; near the end of the text, it may not.
    mutating func plainString(in bytes: Span<UInt8>) -> Range<Int>? {
        let start = self.position + 1
        let end = Self.skipWords(bytes, from: start)
        guard end < bytes.count, bytes[end] == UInt8(ascii: "\"") else { return nil }
        self.position = end + 1
        return start..<end
    }

    /// Goes on to the next quote or backslash, and says whether all on the way was ASCII.
    private mutating func skipPlain(from open: Int) throws(FlagsError) -> Bool {
        var index = Self.skipWords(self.bytes.span, from: self.position)
        var bits: UInt8 = 0
        while index < self.bytes.count {
            let byte = self.bytes[index]
            if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") {
                self.position = index
                return bits < 0x80
            }
            guard byte >= 0x20 else {
                self.position = index
                throw self.failure(.unescapedControl)
            }
            bits |= byte
            index += 1
        }
        self.position = open
        throw self.failure(.unterminatedString)
    }

    /// Skips printable ASCII but for quotes and backslashes, eight bytes at once; it may stop early.
    private static func skipWords(_ bytes: Span<UInt8>, from start: Int) -> Int {
        let ones: UInt64 = 0x0101_0101_0101_0101
        var index = start
        while bytes.count - index >= 8 {
            // Each subtraction sets the high bit of the first byte that is too small for it.
            let word = bytes.word(at: index).littleEndian
            let controls = word &- ones * 0x20
            let quotes = (word ^ (ones * UInt64(UInt8(ascii: "\"")))) &- ones
            let backslashes = (word ^ (ones * UInt64(UInt8(ascii: "\\")))) &- ones
            let others = (word | controls | quotes | backslashes) & (ones * 0x80)
            if others != 0 { return index + others.trailingZeroBitCount / 8 }
            index += 8
        }
        return index
    }

    /// The string of `content`; `nil` if it is not UTF-8.
    private static func text(_ content: Span<UInt8>, _ isASCII: Bool) -> String? {
        // A string is made from a collection, which a span is not. The buffer is only copied.
        unsafe content.withUnsafeBufferPointer {
            unsafe isASCII
                ? String(decoding: $0, as: UTF8.self) : String(validating: $0, as: UTF8.self)
        }
    }

    private mutating func escape(into content: inout [UInt8]) throws(FlagsError) {
        guard let byte = self.next else { return }
        self.position += 1
        switch byte {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): content.append(byte)
        case UInt8(ascii: "b"): content.append(0x08)
        case UInt8(ascii: "f"): content.append(0x0C)
        case UInt8(ascii: "n"): content.append(0x0A)
        case UInt8(ascii: "r"): content.append(0x0D)
        case UInt8(ascii: "t"): content.append(0x09)
        case UInt8(ascii: "u"): content.append(contentsOf: try self.scalar())
        default:
            self.position -= 2
            throw self.failure(.unknownEscapeSequence)
        }
    }

    /// Reads what follows `\u`, and the other half of a surrogate pair.
    private mutating func scalar() throws(FlagsError) -> Unicode.UTF8.EncodedScalar {
        let start = self.position - 2
        var code = try self.hexadecimal()
        if code >= 0xD800, code < 0xDC00, self.next == UInt8(ascii: "\\") {
            self.position += 1
            if self.next == UInt8(ascii: "u") {
                self.position += 1
                let low = try self.hexadecimal()
                if low >= 0xDC00, low < 0xE000 {
                    code = 0x1_0000 + ((code - 0xD800) << 10) + (low - 0xDC00)
                }
            }
        }
        guard let scalar = Unicode.Scalar(code), let encoded = Unicode.UTF8.encode(scalar) else {
            self.position = start
            throw self.failure(.loneSurrogate)
        }
        return encoded
    }

    private mutating func hexadecimal() throws(FlagsError) -> UInt32 {
        var code: UInt32 = 0
        for _ in 0..<4 {
            let digit: UInt8
            switch self.next {
            case .some(let byte) where byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9"):
                digit = byte - UInt8(ascii: "0")
            case .some(let byte) where byte >= UInt8(ascii: "a") && byte <= UInt8(ascii: "f"):
                digit = byte - UInt8(ascii: "a") + 10
            case .some(let byte) where byte >= UInt8(ascii: "A") && byte <= UInt8(ascii: "F"):
                digit = byte - UInt8(ascii: "A") + 10
            default:
                throw self.failure(.expectedFourHexadecimalDigits)
            }
            code = code << 4 | UInt32(digit)
            self.position += 1
        }
        return code
    }
}
