/// A streaming writer that encodes RFC 8259 JSON as UTF-8 into a byte array.
///
/// The caller is responsible for the structure: call `name` before each value in an object, and
/// match every `begin` with an `end`.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct JSONWriter: Sendable {
    /// The output as UTF-8 bytes.
    public private(set) var bytes: [UInt8]
    /// Whether a comma is due before the next name or element.
    private var needsComma = false

    /// Creates an empty writer.
    public init(reservingBytes capacity: Int = 0) {
        self.bytes = []
        self.bytes.reserveCapacity(capacity)
    }

    /// The output as a string.
    public var text: String { String(decoding: self.bytes, as: UTF8.self) }

    /// The number of bytes written.
    public var count: Int { self.bytes.count }

    /// Clears the output and keeps the allocated capacity.
    public mutating func removeAll() {
        self.bytes.removeAll(keepingCapacity: true)
        self.needsComma = false
    }

    /// Writes `text` as it is, with neither quotes nor a comma.
    package mutating func verbatim(_ text: String) { text.withBytes { self.append($0) } }

    /// Writes the bytes of a text as they are.
    package mutating func verbatim(_ bytes: [UInt8]) { self.bytes.append(contentsOf: bytes) }

    /// Begins another text behind what has been written.
    package mutating func beginText() { self.needsComma = false }

    /// Writes `{`.
    public mutating func beginObject() { self.begin(UInt8(ascii: "{")) }

    /// Writes `}`.
    public mutating func endObject() { self.end(UInt8(ascii: "}")) }

    /// Writes `[`.
    public mutating func beginArray() { self.begin(UInt8(ascii: "[")) }

    /// Writes `]`.
    public mutating func endArray() { self.end(UInt8(ascii: "]")) }

    /// Writes the name of an object's next member.
    public mutating func name(_ name: String) {
        name.withBytes { self.quote($0, ending: "\":") }
        self.needsComma = false
    }

    /// Writes a name that needs no escapes.
    package mutating func plainName(_ name: StaticString) {
        let text = unsafe UnsafeBufferPointer(start: name.utf8Start, count: name.utf8CodeUnitCount)
        self.quote(plain: unsafe text.span, ending: "\":")
        self.needsComma = false
    }

    /// Writes JSON that a value follows; as an element it is set apart from the one before.
    package mutating func raw(_ json: StaticString, isElement: Bool) {
        if isElement { self.separate() }
        self.append(json)
        self.needsComma = false
    }

    /// Writes a string.
    public mutating func string(_ text: String) {
        text.withBytes { self.quote($0, ending: "\"") }
        self.needsComma = true
    }

    /// Writes `true` or `false`.
    public mutating func bool(_ value: Bool) {
        self.separate()
        self.append(value ? "true" : "false")
    }

    /// Writes `null`.
    public mutating func null() {
        self.separate()
        self.append("null")
    }

    /// Writes an integer.
    @_specialize(where Number == UInt64) @_specialize(where Number == UInt32)
    @_specialize(where Number == Int)
    public mutating func integer<Number: BinaryInteger>(_ value: Number) {
        self.separate()
        if let small = UInt32(exactly: value) {
            self.append(digitsOf: small)
        } else {
            self.bytes.append(contentsOf: String(value).utf8)
        }
    }

    /// Writes a number in its shortest round-trip form, or `null` if it is not finite.
    public mutating func number(_ value: Double) {
        guard value.isFinite else { return self.null() }
        if value.magnitude < Value.wholeNumberMax, let whole = Int64(exactly: value),
            whole != 0 || value.sign == .plus
        {
            return self.integer(whole)
        }
        self.separate()
        self.bytes.append(contentsOf: value.description.utf8)
    }

    /// Writes a number that is not whole to languages that tell `1` from `1.0`.
    package mutating func fraction(_ value: Double) {
        guard value.isFinite else { return self.null() }
        self.separate()
        self.bytes.append(contentsOf: value.description.utf8)
    }

    /// Writes a time as RFC 3339, or `null`.
    public mutating func time(_ moment: Timestamp?) {
        guard let moment else { return self.null() }
        self.separate()
        self.bytes.append(UInt8(ascii: "\""))
        moment.appendRFC3339(to: &self.bytes)
        self.bytes.append(UInt8(ascii: "\""))
    }

    /// Writes an array of strings.
    public mutating func strings(_ texts: [String]) {
        self.beginArray()
        for index in texts.indices { self.string(texts[index]) }
        self.endArray()
    }

    private mutating func begin(_ bracket: UInt8) {
        self.separate()
        self.bytes.append(bracket)
        self.needsComma = false
    }

    private mutating func end(_ bracket: UInt8) {
        self.bytes.append(bracket)
        self.needsComma = true
    }

    private mutating func separate() {
        if self.needsComma { self.bytes.append(UInt8(ascii: ",")) }
        self.needsComma = true
    }

    /// Writes the comma that is due, a quotation mark, the text with its escapes, and `ending`.
    @inline(always) private mutating func quote(_ span: Span<UInt8>, ending: StaticString) {
        if unsafe Self.isPlain(span.bytes) { return self.quote(plain: span, ending: ending) }
        self.append(self.needsComma ? ",\"" : "\"")
        for index in 0..<span.count {
            let byte = span[index]
            if Self.mustEscape(byte) { self.escape(byte) } else { self.bytes.append(byte) }
        }
        self.append(ending)
    }

    @inline(always) private mutating func quote(plain span: Span<UInt8>, ending: StaticString) {
        if self.needsComma {
            self.bytes.append(",\"", span, ending)
        } else {
            self.bytes.append("\"", span, ending)
        }
    }

    private mutating func append(_ span: Span<UInt8>) {
        // Unsafe only in name: the array copies what the span vouches for.
        unsafe span.withUnsafeBufferPointer { unsafe self.bytes.append(contentsOf: $0) }
    }

    private mutating func append(_ text: StaticString) {
        // Unsafe only in name: a static string is where it says, for ever.
        unsafe self.bytes.append(
            contentsOf: UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount)
        )
    }

    private mutating func append(digitsOf number: UInt32) {
        var divisor: UInt32 = 1
        while number / divisor >= 10 { divisor *= 10 }
        while divisor > 0 {
            self.bytes.append(UInt8(ascii: "0") + UInt8(number / divisor % 10))
            divisor /= 10
        }
    }

    /// Whether no byte needs an escape, asked eight bytes at a time.
    private static func isPlain(_ bytes: RawSpan) -> Bool {
        let ones: UInt64 = 0x0101_0101_0101_0101
        var found: UInt64 = 0
        var offset = 0
        while offset + 8 <= bytes.byteCount {
            // Within the span, and every bit pattern is a number.
            let word = unsafe bytes.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self)
            let quotes = word ^ (ones &* 0x22)
            let slashes = word ^ (ones &* 0x5C)
            // Below 0x80, what is less than a control character's bound, or zero, borrows a high bit.
            found |=
                ((word &- ones &* 0x20) | (quotes &- ones) | (slashes &- ones)) & ~word
            offset += 8
        }
        if found & (ones &* 0x80) != 0 { return false }
        while offset < bytes.byteCount {
            let byte = unsafe bytes.unsafeLoad(fromByteOffset: offset, as: UInt8.self)
            if Self.mustEscape(byte) { return false }
            offset += 1
        }
        return true
    }

    private static func mustEscape(_ byte: UInt8) -> Bool {
        byte < 0x20 || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\")
    }

    private mutating func escape(_ byte: UInt8) {
        self.bytes.append(UInt8(ascii: "\\"))
        switch byte {
        case 0x08: self.bytes.append(UInt8(ascii: "b"))
        case 0x09: self.bytes.append(UInt8(ascii: "t"))
        case 0x0A: self.bytes.append(UInt8(ascii: "n"))
        case 0x0C: self.bytes.append(UInt8(ascii: "f"))
        case 0x0D: self.bytes.append(UInt8(ascii: "r"))
        case 0x00..<0x20:
            let digits: StaticString = byte < 0x10 ? "u000" : "u001"
            self.bytes.append(contentsOf: digits.description.utf8)
            let low = byte & 0xF
            self.bytes.append(low < 10 ? UInt8(ascii: "0") + low : UInt8(ascii: "a") + low - 10)
        default: self.bytes.append(byte)
        }
    }
}
