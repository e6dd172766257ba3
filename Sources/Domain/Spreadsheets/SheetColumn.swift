/// A column that a table may have, and how people call it.
package struct SheetColumn: Hashable, Sendable {
    /// What the program calls it.
    package let name: String
    /// Other headings, in any letter case, with or without accents and blanks.
    package let aliases: [String]

    package init(_ name: String, _ aliases: String...) {
        self.name = name
        self.aliases = aliases
    }

    /// Whether a heading stands for the column.
    func isNamed(_ heading: String) -> Bool {
        let heading = ColumnHeading(heading)
        let folded = Self.folded(heading.name)
        return !folded.isEmpty && !heading.isQuoted
            && ([self.name] + self.aliases).contains { Self.folded($0) == folded }
    }

    /// Letters and digits only, in lower case and without accents.
    static func folded(_ text: String) -> String {
        var folded = ""
        for character in text.lowercased() where character.isLetter || character.isNumber {
            folded.append(Self.plain[character] ?? character)
        }
        return folded
    }

    private static let plain: [Character: Character] = [
        "á": "a", "à": "a", "â": "a", "ã": "a", "ä": "a", "é": "e", "è": "e", "ê": "e", "ë": "e",
        "í": "i", "ì": "i", "î": "i", "ï": "i", "ó": "o", "ò": "o", "ô": "o", "õ": "o", "ö": "o",
        "ú": "u", "ù": "u", "û": "u", "ü": "u", "ñ": "n", "ç": "c",
    ]
}
