/// The spelling of members' names.
package enum MemberName {
    /// Whether two names differ at most in the case of ASCII letters.
    package static func isSame(_ name: String, _ other: String) -> Bool {
        name.utf8.count == other.utf8.count && name.utf8.elementsEqual(other.utf8, by: self.isSame)
    }

    static func isSame(_ byte: UInt8, _ other: UInt8) -> Bool {
        byte == other
            || byte ^ other == 0x20 && (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
    }

    /// Whether a character is allowed only in the local part of an address.
    static func isSign(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "+") || byte == UInt8(ascii: "'")
    }

    /// Whether a name is a valid address; it starts with no sign, so that an erasure can tell it from a quoted one.
    static func isAddress(_ name: String) -> Bool {
        let bytes = name.utf8
        let isPlain = TextRules.Alphabet.member.has
        guard bytes.count <= FlagsLimits.identifierBytesMax, bytes.prefix(1).allSatisfy(isPlain),
            let at = bytes.firstIndex(of: UInt8(ascii: "@"))
        else { return false }
        return bytes[..<at].allSatisfy { isPlain($0) || self.isSign($0) }
            && bytes[at...].allSatisfy(isPlain)
    }
}
