internal import Flags
internal import Markup

extension HTML {
    /// A message of the cluster in the reader's language, or marked as English if it has no translation.
    static func message(_ phrase: Phrase, in language: Language) -> HTML {
        let translation = language == .english ? nil : phrase[language]
        let plain = translation ?? phrase.english
        let text = ClusterText.naming(phrase, in: translation == nil ? .english : language).text(
            in: language
        )
        // A name such as acme/production keeps its letter case.
        let isWord = plain.prefix { $0 != " " }.allSatisfy(\.isLetter)
        let sentence = isWord ? text.prefix(1).uppercased() + text.dropFirst() : text
        return translation == nil ? "<span lang=\"en\">\(sentence)</span>" : "\(sentence)"
    }
}
