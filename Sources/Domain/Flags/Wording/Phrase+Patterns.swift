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

/// Regular expressions that only nodes and the Swift SDK can match.
extension Phrase {
    static let unportablePattern = Phrase(
        en:
            "the Node, Python, Go and Java SDKs return an error for the regular expression \"{0}\": {1}",
        es:
            "los SDK de Node, Python, Go y Java devuelven un error con la expresión regular «{0}»: {1}"
    )
    static let hasLookAround = Phrase(
        en: "it has the look-around {0}",
        es: "contiene la aserción de búsqueda {0}"
    )
    static let hasBackReference = Phrase(
        en: "it has the back-reference {0}",
        es: "contiene la referencia inversa {0}"
    )
    static let hasPossessive = Phrase(
        en: "it has the possessive quantifier or atomic group {0}",
        es: "contiene el cuantificador posesivo o grupo atómico {0}"
    )
    static let hasUnportableSyntax = Phrase(
        en: "it has the unsupported construct {0}",
        es: "contiene la construcción no admitida {0}"
    )
    static let programTooLarge = Phrase(
        en: "it is too large; use smaller counts and fewer Unicode categories",
        es: "es demasiado grande; usa menos repeticiones y menos categorías de Unicode"
    )
    static let programsTooLarge = Phrase(
        en: "the regular expressions before it are too large together",
        es: "las expresiones regulares anteriores son demasiado grandes en conjunto"
    )
}
