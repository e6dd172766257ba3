extension MessageCatalogue {
    /// Common errors in regular expressions, as the PCRE2 library reports them.
    static let patterns: KeyValuePairs<String, String> = [
        "missing closing parenthesis": "falta cerrar un paréntesis",
        "unmatched closing parenthesis": "sobra un paréntesis de cierre",
        "missing terminating ] for character class": "falta el ] que cierra la clase de caracteres",
        "quantifier does not follow a repeatable item":
            "el cuantificador no sigue a un elemento repetible",
        "range out of order in character class": "hay un rango invertido en la clase de caracteres",
        "\\ at end of pattern": "hay un \\ al final",
        "unrecognized character follows \\": "hay un carácter desconocido después de \\",
    ]
}
