/// Names, texts, numbers, times and JSON.
extension Phrase {
    package static let organizationID = Phrase(
        en: "the organization's id",
        es: "el identificador de la organización"
    )
    package static let environmentID = Phrase(
        en: "the environment's id",
        es: "el identificador del entorno"
    )
    static let invalidEnvironmentID = Phrase(
        en: "\"{0}\" is not organization/environment",
        es: "«{0}» no tiene la forma organización/entorno"
    )
    static let wrongLength = Phrase(
        en: "{0} must have 1 to {1} characters, not {2}",
        es: "{0} debe tener de 1 a {1} caracteres, no {2}"
    )
    static let wrongCharacters = Phrase(
        en: "{0} \"{1}\" may only have {2}",
        es: "{0} «{1}» solo puede contener {2}"
    )
    static let tooMany = Phrase(en: "{0} {1}, more than {2}", es: "hay {0} {1} y el máximo es {2}")
    static let emptyEntry = Phrase(
        en: "an empty text among the {0}",
        es: "hay un texto vacío en la lista de {0}"
    )
    static let entryOf = Phrase(en: "an entry of the {0}", es: "un elemento de la lista de {0}")
    package static let tooManyBytes = Phrase(
        en: "{0} has {1} bytes, more than {2}",
        es: "{0}: {1} bytes superan el máximo de {2}"
    )
    static let hasControlCharacter = Phrase(
        en: "{0} has a control character",
        es: "{0} contiene un carácter de control"
    )
    static let invalidTime = Phrase(
        en: "\"{0}\" is not a time such as 2026-01-31T09:30:00Z",
        es: "«{0}» no es una fecha como 2026-01-31T09:30:00Z"
    )
    static let numberNotExact = Phrase(
        en:
            "the number {0} has too many digits to be exact: write it as a string, \"{1}\", here and wherever it is compared with this",
        es:
            "el número {0} tiene demasiados dígitos para ser exacto: escríbelo como texto, \"{1}\", aquí y donde se compare"
    )
    static let expectedDigit = Phrase(en: "expected a digit", es: "se esperaba un dígito")
    static let leadingZero = Phrase(
        en: "a number may not begin with 0 and another digit",
        es: "un número no puede empezar con 0 seguido de otro dígito"
    )
    static let numberTooGreat = Phrase(
        en: "the number is too great",
        es: "el número es demasiado grande"
    )
    static let unescapedControl = Phrase(
        en: "a control character in a string must be escaped",
        es: "los caracteres de control de un texto deben escaparse"
    )
    static let unterminatedString = Phrase(
        en: "the string that starts here does not end",
        es: "el texto que empieza aquí no termina"
    )
    static let unknownEscapeSequence = Phrase(
        en: "unknown escape sequence",
        es: "secuencia de escape desconocida"
    )
    static let loneSurrogate = Phrase(
        en: "half of a surrogate pair",
        es: "par sustituto incompleto"
    )
    static let expectedFourHexadecimalDigits = Phrase(
        en: "expected four hexadecimal digits",
        es: "se esperaban cuatro dígitos hexadecimales"
    )
    static let jsonText = Phrase(en: "the JSON text", es: "el texto JSON")
    static let trailingText = Phrase(
        en: "unexpected text after the JSON value",
        es: "sobra texto después del valor JSON"
    )
    static let tooManyValues = Phrase(en: "more than {0} values", es: "hay más de {0} valores")
    static let unexpectedEnd = Phrase(
        en: "the text ends, but a value is expected",
        es: "el texto termina donde se esperaba un valor"
    )
    static let expectedValue = Phrase(en: "expected a value", es: "se esperaba un valor")
    static let expectedMemberName = Phrase(
        en: "expected a member name in double quotes",
        es: "se esperaba un nombre de propiedad entre comillas dobles"
    )
    static let expectedColon = Phrase(en: "expected a colon", es: "se esperaban dos puntos")
    static let duplicateMember = Phrase(
        en: "the object that starts here has the member {0} twice",
        es: "el objeto que empieza aquí repite la propiedad {0}"
    )
    static let nestedTooDeep = Phrase(
        en: "nested deeper than {0} levels",
        es: "hay más de {0} niveles de anidación"
    )
    static let expectedComma = Phrase(
        en: "expected a comma or {0}",
        es: "se esperaba una coma o {0}"
    )
    static let expected = Phrase(en: "expected {0}", es: "se esperaba {0}")
    static let inJSON = Phrase(
        en: "JSON, line {0}, column {1}: {2}",
        es: "JSON, línea {0}, columna {1}: {2}"
    )
    static let null = Phrase(en: "null", es: "null")
    static let aText = Phrase(en: "a text", es: "un texto")
    static let trueOrFalse = Phrase(en: "true or false", es: "true o false")
    static let aNumber = Phrase(en: "a number", es: "un número")
    static let anArray = Phrase(en: "an array", es: "una lista")
    static let anObject = Phrase(en: "an object", es: "un objeto")
    static let invalidDuration = Phrase(
        en: "\"{0}\" is not a duration such as 90s, 30m, 1h30m or 2d",
        es: "«{0}» no es una duración como 90s, 30m, 1h30m o 2d"
    )
    package static let inMember = Phrase(en: "{0}: {1}", es: "{0}: {1}")
    static let invalidUTF8 = Phrase(
        en: "the string that starts here is not valid UTF-8",
        es: "el texto que empieza aquí no es UTF-8 válido"
    )
}
