extension Sequence<UInt8> {
    /// Lower-case hexadecimal, two digits for each byte.
    package var hexadecimal: String {
        let bytes = Array(self)
        return bytes.span.hexadecimal
    }
}

extension Span<UInt8> {
    /// Lower-case hexadecimal, two digits for each byte.
    package var hexadecimal: String {
        String(unsafeUninitializedCapacity: 2 * self.count) { text in
            for index in self.indices {
                text[2 * index] = Self.digit(self[index] >> 4)
                text[2 * index + 1] = Self.digit(self[index] & 15)
            }
            return 2 * self.count
        }
    }

    private static func digit(_ value: UInt8) -> UInt8 {
        value < 10 ? UInt8(ascii: "0") + value : UInt8(ascii: "a") - 10 + value
    }
}
