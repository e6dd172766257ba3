internal import BanderaValues

/// Common errors in regular expressions, as the PCRE2 library reports them.
extension Phrase {
    static let unclosedGroup = Phrase(
        en: "missing closing parenthesis",
        es: "falta cerrar un paréntesis"
    )
    static let unopenedGroup = Phrase(
        en: "unmatched closing parenthesis",
        es: "sobra un paréntesis de cierre"
    )
    static let unclosedClass = Phrase(
        en: "missing terminating ] for character class",
        es: "falta el ] que cierra la clase de caracteres"
    )
    static let strayQuantifier = Phrase(
        en: "quantifier does not follow a repeatable item",
        es: "el cuantificador no sigue a un elemento repetible"
    )
    static let reversedRange = Phrase(
        en: "range out of order in character class",
        es: "hay un rango invertido en la clase de caracteres"
    )
    static let trailingBackslash = Phrase(en: "\\ at end of pattern", es: "hay un \\ al final")
    static let unknownPatternEscape = Phrase(
        en: "unrecognized character follows \\",
        es: "hay un carácter desconocido después de \\"
    )
}
