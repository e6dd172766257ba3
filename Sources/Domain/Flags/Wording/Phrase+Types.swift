/// The types of a flag's values.
extension Phrase {
    static let servedBooleans = Phrase(
        en: "Booleans",
        es: "booleanos"
    )
    static let servedStrings = Phrase(
        en: "strings",
        es: "strings"
    )
    static let servedIntegers = Phrase(
        en: "integers",
        es: "enteros"
    )
    static let servedFloats = Phrase(
        en: "floats",
        es: "decimales"
    )
    static let servedObjects = Phrase(
        en: "objects",
        es: "objetos"
    )
    static let servedTypeChanges = Phrase(
        en:
            "the values of flag {0} change from {1} to {2}: programs that ask for the old type get their own default from then on",
        es:
            "los valores del flag {0} cambian de {1} a {2}: los programas que piden el tipo anterior recibirán su propio valor predeterminado"
    )
    static let keepFloats = Phrase(
        en: "{0}; set number_type to float to keep the type",
        es: "{0}; elige el tipo de número float para conservar el tipo"
    )
    static let floatsServedAsIntegers = Phrase(
        en:
            "clients receive the values of flag {0} as integers, such as 2 for 2.0: set number_type to float or integer",
        es:
            "los clientes reciben los valores del flag {0} como enteros, por ejemplo 2 en vez de 2.0: elige el tipo de número float o integer"
    )
    static let unknownNumberType = Phrase(
        en: "'{0}' is not a number type: expected integer or float",
        es: "'{0}' no es un tipo de número: usa integer o float"
    )
    static let violatesNumberType = Phrase(
        en:
            "variation '{0}' is {1}, but the flag's number_type is {2}: change the value, or change number_type after you have updated the clients",
        es:
            "la variación '{0}' es {1}, pero el tipo de número del flag es {2}: cambia el valor, o cambia el tipo de número después de actualizar los clientes"
    )
}
