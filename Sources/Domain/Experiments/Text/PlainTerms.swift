package import Flags
internal import Markup

/// Everyday words for the units and variations of an experiment, and typographic quotes.
package struct PlainTerms: Sendable {
    /// The attribute that is randomized; `nil` if it is unknown.
    private var unit: String?
    /// Whether the variations are just `off` and `on`.
    private var isSwitch = false
    private(set) var isTypographic = true

    /// Terms for no particular experiment.
    package init() {}

    package init(_ plan: ExperimentPlan) {
        self.unit = plan.unit
        self.isSwitch = plan.variations.map(\.variation) == ["off", "on"]
    }

    /// Only the words for the units, as on the command line and in alerts.
    init(unit: String) {
        self.unit = unit
        self.isTypographic = false
    }

    func name(ofVariation name: String, in language: Language) -> String {
        switch name {
        case "on" where self.isSwitch: language.either("New version", "Versión nueva")
        case "off" where self.isSwitch: language.either("Original version", "Versión original")
        default: name
        }
    }

    /// Replaces the word "unit" in a text that contains nothing from users.
    ///
    /// The Spanish nouns are all feminine, so the words around them stay correct.
    func replacingUnits(in text: String) -> String {
        let nouns: [String: String]
        switch self.unit {
        case "", "targetingKey":
            nouns = [
                "unit": "user", "units": "users", "unidad": "persona", "unidades": "personas",
            ]
        case "company":
            nouns = [
                "unit": "company", "units": "companies", "unidad": "empresa",
                "unidades": "empresas",
            ]
        default: return text
        }
        var (result, rest) = ("", text[...])
        while !rest.isEmpty {
            let word = rest.prefix(while: \.isLetter)
            let gap = rest[word.endIndex...].prefix { !$0.isLetter }
            if let noun = nouns[word.lowercased()] {
                result += word.first == "U" ? noun.prefix(1).uppercased() + noun.dropFirst() : noun
            } else {
                result += word
            }
            result += gap == "'" && self.isTypographic ? "’" : gap
            rest = rest[gap.endIndex...]
        }
        return result
    }
}

/// A text that keeps its own words apart from the names and numbers in it.
struct WordingText: ExpressibleByStringInterpolation, StringInterpolationProtocol {
    private var parts: [(text: String, isOwn: Bool)] = []

    init(stringLiteral text: String) { self.parts = [(text, true)] }
    init(stringInterpolation: WordingText) { self = stringInterpolation }
    init(literalCapacity: Int, interpolationCount: Int) {}

    mutating func appendLiteral(_ text: String) { self.parts.append((text, true)) }
    mutating func appendInterpolation(_ value: some CustomStringConvertible) {
        self.parts.append((value.description, false))
    }

    func text(with terms: PlainTerms?) -> String {
        self.parts.map { $0.isOwn ? terms?.replacingUnits(in: $0.text) ?? $0.text : $0.text }
            .joined()
    }
}
