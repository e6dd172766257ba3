internal import BanderaValues

/// The headers of a request, whose names are compared without letter case.
package struct HeaderFields: Sendable {
    private var fields: [WebResponse.Field]
    /// A bit for the length of each name: most lookups are for absent headers, and end here.
    private var lengths: UInt64 = 0

    package init(_ fields: [WebResponse.Field] = []) {
        self.fields = fields
        for index in fields.indices { self.lengths |= Self.bit(of: fields[index].name) }
    }

    /// The first value of a header; setting it replaces all.
    subscript(name: String) -> String? {
        @inline(__always) get { self.lengths & Self.bit(of: name) == 0 ? nil : self.first(name) }
        set {
            self.fields.removeAll { Self.isSame($0.name, name) }
            if let newValue { self.fields.append((name, newValue)) }
            self.lengths |= Self.bit(of: name)
        }
    }

    /// All values of a header.
    func values(of name: String) -> [String] {
        self.fields.filter { Self.isSame($0.name, name) }.map(\.value)
    }

    /// The elements of a header that is a list with commas.
    func list(_ name: String) -> [String] {
        self.values(of: name).flatMap { $0.split(separator: ",") }.map { String($0).trimmed }
    }

    private func first(_ name: String) -> String? {
        for index in self.fields.indices
        where self.fields[index].name.utf8.count == name.utf8.count
            && Self.isSame(self.fields[index].name, name)
        {
            return self.fields[index].value
        }
        return nil
    }

    @inline(__always) private static func bit(of name: String) -> UInt64 {
        1 &<< UInt64(name.utf8.count)
    }

    /// Setting the bit of lower case confuses no character of a name with a letter, a digit or a hyphen.
    private static func isSame(_ name: String, _ other: String) -> Bool {
        name.withBytes { name in
            other.withBytes { other in
                guard name.count == other.count else { return false }
                for index in name.indices where name[index] | 0x20 != other[index] | 0x20 {
                    return false
                }
                return true
            }
        }
    }
}
