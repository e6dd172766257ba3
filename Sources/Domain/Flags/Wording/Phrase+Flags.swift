package import BanderaValues

/// Flags, variations and schemas.
extension Phrase {
    static let flagName = Phrase(en: "the flag's name", es: "el nombre del flag")
    static let theDescription = Phrase(en: "the description", es: "la descripción")
    static let startOutOfRange = Phrase(
        en: "the start is outside the years 0000 to 9999",
        es: "el inicio está fuera de los años 0000 a 9999"
    )
    static let endOutOfRange = Phrase(
        en: "the end is outside the years 0000 to 9999",
        es: "el fin está fuera de los años 0000 a 9999"
    )
    static let endBeforeStart = Phrase(
        en: "the end {0} must be after the start {1}",
        es: "el fin {0} debe ser posterior al inicio {1}"
    )
    static let noVariations = Phrase(
        en: "a flag needs at least one variation",
        es: "un flag necesita al menos una variación"
    )
    static let duplicateVariation = Phrase(
        en: "two variations are named {0}",
        es: "dos variaciones se llaman {0}"
    )
    static let unnamedVariation = Phrase(
        en: "a variation without a name",
        es: "hay una variación sin nombre"
    )
    static let variationName = Phrase(en: "a variation's name", es: "el nombre de una variación")
    static let toServeWhenOn = Phrase(
        en: "to serve when on",
        es: "para usarla como variación de encendido"
    )
    static let toServeWhenOff = Phrase(
        en: "to serve when off",
        es: "para usarla como variación de apagado"
    )
    static let noVariation = Phrase(
        en: "no variation \"{0}\" {1}; there are: {2}",
        es: "no existe la variación «{0}» {1}; las variaciones son: {2}"
    )
    static let isNull = Phrase(en: "{0} is null", es: "{0} es null")
    static let nestsTooDeep = Phrase(
        en: "{0} nests deeper than {1} levels",
        es: "{0}: hay más de {1} niveles de anidación"
    )
    static let malformedValue = Phrase(
        en:
            "{0} has a number that is not finite, or an object whose names are repeated or not in order",
        es: "{0}: hay un número no finito o un objeto con nombres repetidos o desordenados"
    )
    static let variationValue = Phrase(
        en: "the value of variation \"{0}\"",
        es: "el valor de la variación «{0}»"
    )
    static let invalidFirstStatus = Phrase(
        en: "a flag begins as draft or active, not {0}",
        es: "un flag nuevo debe estar en borrador o activo, no {0}"
    )
    static let theSalt = Phrase(en: "the salt", es: "el salt")
    static let bucketAttribute = Phrase(
        en: "the attribute to bucket by",
        es: "el atributo de reparto"
    )
    static let flagKey = Phrase(en: "the flag's key", es: "la clave del flag")
    static let keyCannotChange = Phrase(
        en: "flag {0} cannot become {1}",
        es: "el flag {0} no puede convertirse en {1}"
    )
    static let bucketingCannotChange = Phrase(
        en:
            "the salt and the attribute to bucket by of flag {0} cannot change: everybody would fall into another bucket",
        es:
            "el salt y el atributo de reparto del flag {0} no pueden cambiar: todos los usuarios cambiarían de grupo"
    )
    static let theReason = Phrase(en: "the reason", es: "el motivo")
    static let theOwner = Phrase(en: "the owner", es: "el responsable")
    static let schemaNeedsObjects = Phrase(
        en: "only a flag whose values are objects may have a schema",
        es: "solo un flag cuyos valores son objetos puede tener un esquema"
    )
    static let violatesSchema = Phrase(
        en: "variation \"{0}\" does not conform to the schema: {1}",
        es: "la variación «{0}» no cumple el esquema: {1}"
    )
    static let flagTooLarge = Phrase(
        en:
            "variations, audience and targeting have {0} bytes, more than {1}; segments hold long lists",
        es:
            "las variaciones, la audiencia y la segmentación ocupan {0} bytes y el máximo es {1}; usa segmentos para las listas largas"
    )
    static let theValue = Phrase(en: "the value {0}", es: "el valor {0}")
    static let hasWrongType = Phrase(en: "is {0}, not {1}", es: "es {0}, pero debe ser {1}")
    static let isNotAllowed = Phrase(
        en: "is not one of the values that enum or const allow",
        es: "no es uno de los valores que permiten enum o const"
    )
    static let theNumber = Phrase(en: "the number", es: "el número")
    static let theLength = Phrase(en: "the length", es: "la longitud")
    static let elementCount = Phrase(en: "the number of elements", es: "el número de elementos")
    static let mayHaveNoElements = Phrase(
        en: "may have no elements",
        es: "no puede tener elementos"
    )
    static let lacksMember = Phrase(
        en: "must have a member named \"{0}\"",
        es: "debe tener una propiedad llamada «{0}»"
    )
    static let hasExtraMember = Phrase(
        en: "may not have a member named \"{0}\"",
        es: "no puede tener una propiedad llamada «{0}»"
    )
    static let tooManySchemaSteps = Phrase(
        en: "checking the value takes more than {0} steps; make the schema or the value smaller",
        es: "requiere más de {0} pasos de validación; reduce el esquema o el valor"
    )
    static let isTooSmall = Phrase(
        en: "is too small: {0} is {1}, less than {2}",
        es: "no alcanza el mínimo de {2}: {0} es {1}"
    )
    static let isTooGreat = Phrase(
        en: "is too great: {0} is {1}, more than {2}",
        es: "supera el máximo de {2}: {0} es {1}"
    )
    static let variations = Phrase(en: "variations", es: "variaciones")
    static let tags = Phrase(en: "tags", es: "etiquetas")
    static let draft = Phrase(en: "draft", es: "en borrador")
    static let active = Phrase(en: "active", es: "activo")
    package static let paused = Phrase(en: "paused", es: "en pausa")
    package static let completed = Phrase(en: "completed", es: "terminado")
    package static let rolledBack = Phrase(en: "rolled_back", es: "revertido")
    static let eitherOr = Phrase(en: "{0} or {1}", es: "{0} o {1}")
    static let mixedVariations = Phrase(
        en: "variations must be of one kind: \"{0}\" is {1}, \"{2}\" is {3}",
        es: "las variaciones deben ser del mismo tipo: «{0}» es {1}, «{2}» es {3}"
    )
    static let theSchema = Phrase(en: "the schema", es: "el esquema")
    static let repositoryName = Phrase(en: "the repository name", es: "el nombre del repositorio")
    static let theCommit = Phrase(en: "the commit", es: "el commit")
    static let scanBytes = Phrase(en: "bytes in the scan", es: "bytes en el escaneo")
    static let scannedKey = Phrase(en: "the flag key", es: "la clave del flag")
    static let locationsOf = Phrase(en: "locations of flag {0}", es: "ubicaciones del flag {0}")
    static let paths = Phrase(en: "paths", es: "rutas")
}
