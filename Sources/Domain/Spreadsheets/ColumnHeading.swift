internal import Flags

/// The parts of a heading such as `zip:text`: a name, and optionally the type of the cells.
///
/// A name that is a JSON string, such as `"code"`, is exactly that attribute, and never a field.
struct ColumnHeading {
    let name: String
    let isQuoted: Bool
    /// `.text`, `.number` or `.json`; `nil` if the cells decide.
    let type: CompanyColumn?

    init(_ text: String) {
        var name = SheetValue.unguarded(text)
        self.type = [.text, .number, .json].first { name.hasSuffix(":\($0.rawValue)") }
        name.removeLast(self.type.map { $0.rawValue.count + 1 } ?? 0)
        if name.utf8.first == UInt8(ascii: "\""),
            case .string(let exact)? = try? JSONReader.value(name)
        {
            (self.name, self.isQuoted) = (exact, true)
        } else {
            (self.name, self.isQuoted) = (name, false)
        }
    }

    /// Whether the name is that of a version, such as `build` or `appVersion`, but not `conversion`.
    var namesVersion: Bool {
        let words = self.name.split { !$0.isLetter }.map { SheetColumn.folded(String($0)) }
        return self.name.contains("Version") || words.contains("version")
            || ["ver", "build", "release", "firmware"].contains(words.last ?? "")
    }
}
