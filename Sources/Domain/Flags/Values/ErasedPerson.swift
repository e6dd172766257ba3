/// Somebody whose name is taken out of an organization's records.
package struct ErasedPerson: Hashable, Sendable {
    package let organization: String
    /// As in `TeamMember.name`.
    package let name: String
    /// What stands in the name's place.
    package let alias: String
    /// Whether the name matches in any letter case, and other names can contain `+` and `'`: from format level 4.
    package let ignoresCase: Bool

    /// - Parameter revision: that of the erasure, after which the alias is named.
    package init(
        _ name: String,
        of organization: String,
        at revision: Revision,
        ignoresCase: Bool = false
    ) {
        self.ignoresCase = ignoresCase
        self.organization = organization
        self.name = name
        self.alias = "erased-\(revision)"
    }

    /// How the history names who acted.
    package var actor: String { "member/\(self.organization)/\(self.name)" }

    /// Whether a name is the person's.
    package func isNamed(_ other: String) -> Bool {
        self.ignoresCase ? MemberName.isSame(other, self.name) : other == self.name
    }

    /// A JSON document with the alias wherever the name is the value of `field`.
    package func erased(field: String, from json: String) -> String {
        let start = "\"\(field)\":\""
        guard self.ignoresCase else {
            return json.replacing("\(start)\(self.name)\"", with: "\(start)\(self.alias)\"")
        }
        return self.replacing("\(start)\(self.name)\"", with: "\(start)\(self.alias)\"", in: json)
            ?? json
    }

    /// The text without the name; `nil` when it does not have it.
    ///
    /// A name that is an e-mail address is found anywhere, any other one only where it says who acted: it could
    /// be the name of something else.
    package func erased(from text: String) -> String? {
        guard !self.name.utf8.contains(0x40) else {
            return self.replacing(self.name, with: self.alias, in: text)
        }
        return self.replacing(
            self.actor,
            with: "member/\(self.organization)/\(self.alias)",
            in: text
        )
    }

    /// Replaces a text where it is no part of a longer name; `nil` if it is nowhere.
    private func replacing(_ old: String, with new: String, in text: String) -> String? {
        let wanted = Array(old.utf8)
        let bytes = Array(text.utf8)
        var erased: [UInt8] = []
        var index = 0
        var isFound = false
        while index < bytes.count {
            if self.matches(bytes[index], wanted[0]), index + wanted.count <= bytes.count,
                bytes[index..<index + wanted.count].elementsEqual(wanted, by: self.matches),
                !self.isPartOfName(before: index, in: bytes),
                !self.isPartOfName(after: index + wanted.count, in: bytes)
            {
                erased += new.utf8
                index += wanted.count
                isFound = true
            } else {
                erased.append(bytes[index])
                index += 1
            }
        }
        return isFound ? String(decoding: erased, as: UTF8.self) : nil
    }

    private func matches(_ byte: UInt8, _ other: UInt8) -> Bool {
        self.ignoresCase ? MemberName.isSame(byte, other) : byte == other
    }

    private func isPartOfName(before index: Int, in bytes: [UInt8]) -> Bool {
        bytes[..<index].last { !self.ignoresCase || !MemberName.isSign($0) }.map(Self.isNameByte)
            ?? false
    }

    /// A full stop ends a sentence unless a name goes on after it.
    private func isPartOfName(after index: Int, in bytes: [UInt8]) -> Bool {
        guard index < bytes.count else { return false }
        if self.ignoresCase, !self.name.utf8.contains(0x40) {
            // `ana` is the start of `ana+flags@acme.example`.
            let rest = bytes[index...].prefix { Self.isNameByte($0) || MemberName.isSign($0) }
            if rest.contains(0x40) { return true }
        }
        guard bytes[index] == UInt8(ascii: ".") else { return Self.isNameByte(bytes[index]) }
        return index + 1 < bytes.count && Self.isNameByte(bytes[index + 1])
    }

    private static func isNameByte(_ byte: UInt8) -> Bool {
        TextRules.Alphabet.member.has(byte)
    }
}
