internal import BanderaValues
package import Markup

/// A text in every language; in documents an object, or one text for all of them.
package struct LocalizedText: Hashable, Codable, Sendable {
    package var en: String
    package var es: String

    package init(en: String, es: String) {
        self.en = en
        self.es = es
    }

    /// The text in a language.
    package subscript(_ language: Language) -> String {
        switch language {
        case .english: self.en
        case .spanish: self.es
        }
    }

    /// Reads a member of a document; empty when it is missing.
    init(_ name: String, of reader: DocumentReader) throws(FlagsError) {
        guard case .object = reader.value(name) else {
            let text = try reader.text(name, default: "")
            self.init(en: text, es: text)
            return
        }
        let names = Language.allCases.map(\.rawValue)
        let texts = try reader.partIfAny(name, names)
        let english = try texts?.text("en") ?? ""
        self.init(en: english, es: try texts?.text("es", default: english) ?? english)
    }
}
