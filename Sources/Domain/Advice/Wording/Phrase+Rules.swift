internal import Flags

/// Errors in the text of a rule.
extension Phrase {
    static let atWord = Phrase(
        en: "at '{1}' (character {2}): {0}",
        es: "en '{1}' (carácter {2}): {0}"
    )
    static let atEnd = Phrase(en: "at the end: {0}", es: "al final: {0}")
    static let ruleTooLong = Phrase(
        en: "the text of a rule can have at most {0} KiB; put long lists into a segment",
        es: "el texto de una regla admite como máximo {0} KiB; pon las listas largas en un segmento"
    )
    static let notClosed = Phrase(
        en: "this quote or brace is not closed",
        es: "estas comillas o esta llave no se cierran"
    )
    static let badEscape = Phrase(
        en: "double quotes take the escapes of JSON; single quotes take a text as it is",
        es: "las comillas dobles usan los escapes de JSON; las simples toman el texto tal cual"
    )
    static let expectedAttribute = Phrase(
        en: "expected an attribute, such as email or plan",
        es: "se esperaba un atributo, como email o plan"
    )
    static let expectedOperator = Phrase(
        en: "expected an operator, such as in, ends_with, contains, matches, > or exists",
        es: "se esperaba un operador, como in, ends_with, contains, matches, > o exists"
    )
    static let expectedLike = Phrase(
        en: "expected an operator; did you mean {0}?",
        es: "se esperaba un operador; ¿quisiste decir {0}?"
    )
    static let expectedValue = Phrase(en: "expected a value", es: "se esperaba un valor")
    static let expectedVariation = Phrase(
        en: "expected the name of a variation",
        es: "se esperaba el nombre de una variación"
    )
    static let expectedWeight = Phrase(
        en: "expected a percentage, as in 'on 20 %, off 80 %'",
        es: "se esperaba un porcentaje, como en 'on 20 %, off 80 %'"
    )
    static let expectedOption = Phrase(
        en: "expected ignore_case, lenient or strict; a value with brackets needs quotes",
        es: "se esperaba ignore_case, lenient o strict; un valor con paréntesis necesita comillas"
    )
    static let expectedBracket = Phrase(
        en: "expected a comma or a closing bracket",
        es: "se esperaba una coma o un paréntesis de cierre"
    )
    static let expectedObject = Phrase(
        en: "expected a JSON object",
        es: "se esperaba un objeto JSON"
    )
    static let expectedOneValue = Phrase(
        en: "expected one value, such as 1500 or 1.5; a list needs 'in'",
        es: "se esperaba un solo valor, como 1500 o 1.5; una lista necesita 'in'"
    )
    static let expectedNumber = Phrase(
        en: "expected a number such as 1500 or 1.5, or a date such as 2027-02-01",
        es: "se esperaba un número como 1500 o 1.5, o una fecha como 2027-02-01"
    )
    static let meantExists = Phrase(
        en:
            "to test whether the attribute is there, use 'exists' or 'not exists'; as a text, this word needs quotes",
        es:
            "para saber si el atributo está, usa 'exists' o 'not exists'; como texto, esta palabra necesita comillas"
    )
    static let meantBoolean = Phrase(
        en: "write {0} for the Boolean; as a text, this word needs quotes",
        es: "escribe {0} para el booleano; como texto, esta palabra necesita comillas"
    )
    static let meantVersions = Phrase(
        en: "x is no wildcard: write starts_with \"{0}\"",
        es: "x no es un comodín: escribe starts_with \"{0}\""
    )
    static let meantPattern = Phrase(
        en: "* is no wildcard: use starts_with, ends_with or contains; as a text, it needs quotes",
        es:
            "* no es un comodín: usa starts_with, ends_with o contains; como texto, necesita comillas"
    )
    static let expectedAnd = Phrase(
        en: "expected 'and' or a comma; a value with spaces or symbols needs quotes",
        es: "se esperaba 'and' o una coma; un valor con espacios o símbolos necesita comillas"
    )
    static let noAlternatives = Phrase(
        en: "a rule has no 'or': list the values with commas, or add a second rule",
        es: "una regla no admite 'or': separa los valores con comas o agrega otra regla"
    )
}
