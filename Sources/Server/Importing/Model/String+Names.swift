internal import BanderaCrypto
internal import Flags

extension String {
    /// At most 48 characters of an alphabet, with one hyphen for each run of others.
    func slug(in alphabet: TextRules.Alphabet) -> String {
        let words = self.utf8.split { !alphabet.has($0) }.map {
            String(decoding: $0, as: UTF8.self)
        }
        return String(words.joined(separator: "-").prefix(48))
    }

    /// The string if it is a valid key, or else a key that no other string gets.
    var asKey: String {
        if (try? FlagKey(self).validate()) != nil { return self }
        return "segment-\(self.slug(in: .identifier))-\(SHA256.hex(Array(self.utf8)).prefix(8))"
    }

    /// The JSON pointer to a member (RFC 6901).
    var pointer: String { "/" + self.replacing("~", with: "~0").replacing("/", with: "~1") }

    /// With spaces in place of control characters, and cut to a size.
    func fitted(to bytesMax: Int, keepsLines: Bool = false) -> String {
        var (text, room) = ("", bytesMax)
        for scalar in self.unicodeScalars {
            room -= UTF8.width(scalar)
            guard room >= 0 else { break }
            let isControl = scalar.value < 0x20 || scalar.value == 0x7F
            text.unicodeScalars.append(isControl && !(keepsLines && scalar == "\n") ? " " : scalar)
        }
        return text
    }

    /// With room for the line that marks an import.
    var fittedAsDescription: String {
        self.fitted(to: FlagsLimits.descriptionBytesMax - 64, keepsLines: true)
    }
}

extension [String] {
    /// The attribute that these names lead to.
    var attribute: String {
        self.count == 1 && !self[0].hasPrefix("/") ? self[0] : self.map(\.pointer).joined()
    }
}
