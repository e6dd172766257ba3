/// Somebody whose name is taken out of an organization's records.
package struct ErasedPerson: Hashable, Sendable {
    package let organization: String
    /// As in `TeamMember.name`.
    package let name: String
    /// What stands in the name's place.
    package let alias: String

    /// - Parameter revision: that of the erasure, after which the alias is named.
    package init(_ name: String, of organization: String, at revision: Revision) {
        self.organization = organization
        self.name = name
        self.alias = "erased-\(revision)"
    }

    /// How the history names who acted.
    package var actor: String { "member/\(self.organization)/\(self.name)" }

    /// The text without the name; `nil` when it does not have it.
    ///
    /// A name that is an e-mail address is found anywhere, any other one only where it says who acted: it could
    /// be the name of something else.
    package func erased(from text: String) -> String? {
        let wanted = Array((self.name.utf8.contains(0x40) ? self.name : self.actor).utf8)
        let alias = Array(self.alias.utf8)
        let prefix = Array(
            (self.name.utf8.contains(0x40) ? "" : "member/\(self.organization)/").utf8
        )
        let bytes = Array(text.utf8)
        var erased: [UInt8] = []
        var index = 0
        var isFound = false
        while index < bytes.count {
            if bytes[index] == wanted[0], index + wanted.count <= bytes.count,
                bytes[index..<index + wanted.count].elementsEqual(wanted),
                !Self.isPartOfName(before: index, in: bytes),
                !Self.isPartOfName(after: index + wanted.count, in: bytes)
            {
                erased += prefix + alias
                index += wanted.count
                isFound = true
            } else {
                erased.append(bytes[index])
                index += 1
            }
        }
        return isFound ? String(decoding: erased, as: UTF8.self) : nil
    }

    private static func isPartOfName(before index: Int, in bytes: [UInt8]) -> Bool {
        index > 0 && self.isNameByte(bytes[index - 1])
    }

    /// A full stop ends a sentence unless a name goes on after it.
    private static func isPartOfName(after index: Int, in bytes: [UInt8]) -> Bool {
        guard index < bytes.count else { return false }
        guard bytes[index] == UInt8(ascii: ".") else { return self.isNameByte(bytes[index]) }
        return index + 1 < bytes.count && self.isNameByte(bytes[index + 1])
    }

    private static func isNameByte(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "."), UInt8(ascii: "_"),
            UInt8(ascii: "-"), UInt8(ascii: "@"):
            true
        default: false
        }
    }
}
