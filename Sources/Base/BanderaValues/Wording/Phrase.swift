/// A message for people, or a part of one: an entry of a catalogue, and its arguments.
///
/// Each target declares its entries as constants in its folder `Wording`. The name of the constant
/// identifies the entry, and calling it supplies the arguments, which can be phrases themselves:
///
///     static let inStep = Phrase(en: "step {0}: {1}", es: "paso {0}: {1}")
///
///     throw FlagsError(error.code, .inStep(index + 1, error.phrase))
///
/// A phrase is one pointer, and becomes a text only when it is read. Nodes store the English text of
/// refusals and compare digests of it, so the English text of a released entry must not change.
package struct Phrase: Sendable {
    private final class Entry: Sendable {
        let text: LocalizedText

        init(_ text: LocalizedText) { self.text = text }
    }

    private enum Content {
        case entry(Entry)
        indirect case filled(Entry, arguments: [Phrase])
        indirect case verbatim(String)
        indirect case untranslated(String)
    }

    private let content: Content

    private init(_ content: Content) { self.content = content }

    /// Declares an entry, in which `{0}` to `{9}` stand for its arguments, in any order.
    package init(en english: String, es spanish: String) {
        self.content = .entry(Entry(LocalizedText(en: english, es: spanish)))
    }

    /// A name or a number, which is the same in every language.
    package static func verbatim(_ text: String) -> Phrase { Phrase(.verbatim(text)) }

    /// An English text without an entry, such as one that was stored or comes from a library.
    package static func untranslated(_ english: String) -> Phrase { Phrase(.untranslated(english)) }

    /// Returns the entry with its arguments.
    ///
    /// An argument that is not a phrase is copied verbatim.
    @inline(never)
    package func callAsFunction<each Argument: CustomStringConvertible>(
        _ arguments: repeat each Argument
    ) -> Phrase {
        guard case .entry(let entry) = self.content else { return self }
        var phrases: [Phrase] = []
        for argument in repeat each arguments {
            phrases.append(argument as? Phrase ?? .verbatim(argument.description))
        }
        return Phrase(.filled(entry, arguments: phrases))
    }

    /// The identifier of the entry, whatever its arguments; `nil` for a text without an entry.
    package var id: ObjectIdentifier? {
        switch self.content {
        case .entry(let entry), .filled(let entry, _): ObjectIdentifier(entry)
        case .verbatim, .untranslated: nil
        }
    }

    /// The arguments of an entry, if this is that entry or contains it.
    package func arguments(of entry: Phrase) -> [Phrase]? {
        guard case .filled(_, let arguments) = self.content else {
            return self.id != nil && self.id == entry.id ? [] : nil
        }
        return self.id == entry.id
            ? arguments : arguments.compactMap { $0.arguments(of: entry) }.first
    }

    /// The arguments, if this is the entry itself.
    package func arguments(if entry: Phrase) -> [Phrase]? {
        self.id == entry.id ? self.arguments(of: entry) : nil
    }

    /// The name or number, if this is one.
    package var literal: String? {
        if case .verbatim(let text) = self.content { text } else { nil }
    }

    /// The phrase with some parts replaced; the arguments of a part are visited if it stays.
    package func replacing(_ replacement: (Phrase) -> Phrase?) -> Phrase {
        if let other = replacement(self) { return other }
        guard case .filled(let entry, let arguments) = self.content else { return self }
        return Phrase(.filled(entry, arguments: arguments.map { $0.replacing(replacement) }))
    }

    /// The English text, which every phrase has.
    package var english: String { self[.english] ?? "" }

    /// The text in a language; `nil` if any part of it has no translation.
    package subscript(language: Language) -> String? {
        switch self.content {
        case .entry(let entry): return entry.text[language]
        case .verbatim(let text): return text
        case .untranslated(let english): return language == .english ? english : nil
        case .filled(let entry, let arguments):
            let texts = arguments.compactMap { $0[language] }
            guard texts.count == arguments.count else { return nil }
            return Self.filling(entry.text[language], with: texts) {
                language != .english && arguments[$0].id != nil
            }
        }
    }

    /// The text in a language, or in English if it has no translation.
    package func text(in language: Language) -> String { self[language] ?? self.english }

    /// Replaces the placeholders in one pass, so that braces in an argument are left alone.
    ///
    /// - Parameter isSpanish: whether an argument is a phrase whose `el` joins a `de` or an `a` before it.
    private static func filling(
        _ template: String,
        with arguments: [String],
        isSpanish: (Int) -> Bool
    ) -> String {
        let bytes = Array(template.utf8)
        var text: [UInt8] = []
        text.reserveCapacity(arguments.reduce(bytes.count) { $0 + $1.utf8.count })
        var position = 0
        while position < bytes.count {
            if bytes[position] == UInt8(ascii: "{"), position + 2 < bytes.count,
                bytes[position + 2] == UInt8(ascii: "}"),
                case let index = Int(bytes[position + 1] &- UInt8(ascii: "0")),
                index < arguments.count
            {
                let isJoined =
                    isSpanish(index) && arguments[index].hasPrefix("el ")
                    && [" de ", " a "].contains { text.suffix($0.count).elementsEqual($0.utf8) }
                if isJoined { text.removeLast() }
                text += arguments[index].utf8.dropFirst(isJoined ? 1 : 0)
                position += 3
            } else {
                text.append(bytes[position])
                position += 1
            }
        }
        return String(decoding: text, as: UTF8.self)
    }
}

extension Phrase: Hashable, CustomStringConvertible {
    /// The English text.
    package var description: String { self.english }

    /// Compares the English texts, so that a phrase equals its stored form.
    package static func == (lhs: Phrase, rhs: Phrase) -> Bool { lhs.english == rhs.english }

    /// Hashes the English text.
    package func hash(into hasher: inout Hasher) { hasher.combine(self.english) }
}
