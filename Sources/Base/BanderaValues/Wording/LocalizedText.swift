/// A text in every language, side by side, so that no translation can be missing.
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
}
