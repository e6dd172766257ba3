internal import BanderaValues

extension LocalizedText {
    /// Reads a member of a document: an object, or one text for all languages; empty if it is missing.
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
