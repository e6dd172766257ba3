internal import Flags

/// The parts of a metric or a guardrail as people write it: a subject, then words and `name=value` pairs.
struct TextForm {
    static let bytesMax = 2_000

    /// Such as `conversion` or `sum(order_value)`.
    let subject: String
    private var words: [Substring] = []

    init(_ text: String) throws(FlagsError) {
        guard text.utf8.count <= Self.bytesMax else {
            throw FlagsError(
                .invalidPlan,
                "a metric or a guardrail has at most \(Self.bytesMax) bytes"
            )
        }
        let text = text.drop(while: \.isWhitespace)
        let end =
            text.lastIndex(of: ")").map(text.index(after:)) ?? text.firstIndex(
                where: \.isWhitespace
            ) ?? text.endIndex
        self.subject = String(text[..<end])
        for word in text[end...].split(whereSeparator: \.isWhitespace) {
            if let last = self.words.last, Self.continues(last, with: word) {
                self.words[self.words.count - 1] += word
            } else {
                self.words.append(word)
            }
        }
    }

    /// Whether both are parts of one option with spaces, such as `max = 2 %`.
    private static func continues(_ option: Substring, with word: Substring) -> Bool {
        let isUnit =
            word == MetricAmount.seconds || MetricAmount.Unit(rawValue: String(word)) != nil
        return option.last == "=" || word.first == "="
            || isUnit && option.split(separator: "=").last.flatMap { Double($0) } != nil
    }

    /// Splits `name(argument)`.
    static func call(_ text: String) -> (name: String, argument: String)? {
        guard let open = text.firstIndex(of: "("), text.last == ")" else { return nil }
        return (String(text[..<open]), text[open...].dropFirst().dropLast().trimmed)
    }

    /// Removes and returns the first word that is one of `choices`.
    mutating func take(oneOf choices: [String]) -> String? {
        self.words.firstIndex { choices.contains(String($0)) }.map {
            String(self.words.remove(at: $0))
        }
    }

    /// Removes `name=value`, and returns the value.
    mutating func take(valueOf name: String) -> String? {
        self.words.firstIndex { $0.hasPrefix(name + "=") && $0.count > name.count + 1 }.map {
            String(self.words.remove(at: $0).dropFirst(name.count + 1))
        }
    }

    /// Refuses words that were not taken.
    func finish(options: String) throws(FlagsError) {
        guard let word = self.words.first else { return }
        throw FlagsError(
            .invalidPlan,
            "the option \"\(word)\" is unknown or repeated; the options are: \(options)"
        )
    }
}
