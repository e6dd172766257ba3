internal import Markup

extension HTML {
    /// A message of the cluster in the reader's language, or marked as English if it is unknown.
    static func message(_ english: String, in language: Language) -> HTML {
        let spanish = language == .english ? nil : MessageCatalogue.spanish(english)
        let text = spanish ?? english
        // A name such as acme/production keeps its letter case.
        let isWord = text.prefix { $0 != " " }.allSatisfy(\.isLetter)
        let sentence = isWord ? text.prefix(1).uppercased() + text.dropFirst() : text
        return spanish == nil ? "<span lang=\"en\">\(sentence)</span>" : "\(sentence)"
    }
}
