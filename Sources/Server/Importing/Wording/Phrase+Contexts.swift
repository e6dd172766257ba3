internal import Flags

/// How contexts are mapped, and those for which an import can differ.
extension Phrase {
    static let mapsLaunchDarklyUser = Phrase(
        en:
            "The key of the user becomes targetingKey, and its other attributes keep their names. Add kind: the list of the context's kinds.",
        es:
            "La clave del usuario pasa a targetingKey, y sus demás atributos conservan su nombre. Agrega kind: la lista de los tipos del contexto."
    )
    static let mapsLaunchDarklyKinds = Phrase(
        en:
            "Every other kind becomes an object in contexts: {\"contexts\": {\"organization\": {\"key\": \"acme\"}}}.",
        es:
            "Cada otro tipo pasa a ser un objeto dentro de contexts: {\"contexts\": {\"organization\": {\"key\": \"acme\"}}}."
    )
    static let mapsUnleashContext = Phrase(
        en:
            "All fields keep their names, also userId and sessionId, and those in properties move to the top. Add targetingKey: the userId, or else the sessionId.",
        es:
            "Todos los campos conservan su nombre, también userId y sessionId, y los de properties pasan al nivel superior. Agrega targetingKey: el userId o, si falta, el sessionId."
    )
    static let mapsUnleashVariants = Phrase(
        en:
            "A feature becomes a Boolean flag, and its variants become variations. With payloads, its value is an object with enabled, name and payload.",
        es:
            "Una funcionalidad pasa a ser un flag booleano, y sus variantes, variaciones. Con payloads, su valor es un objeto con enabled, name y payload."
    )
    static let mapsGrowthBookContext = Phrase(
        en: "All attributes keep their names, also id. Add targetingKey: the id.",
        es: "Todos los atributos conservan su nombre, también id. Agrega targetingKey: el id."
    )
    static let mapsGrowthBookGates = Phrase(
        en: "A Boolean flag whose prerequisite fails is false, as isOn says.",
        es: "Un flag booleano cuyo prerrequisito falla es false, como indica isOn."
    )
    static let mapsFlagdContext = Phrase(
        en: "Contexts stay as they are. Add what flagd itself adds through its options or headers.",
        es: "Los contextos no cambian. Agrega lo que flagd añade por sus opciones o encabezados."
    )
    static let assumesPlainTexts = Phrase(
        en:
            "Strings have at most 8,192 bytes and no line breaks, and their letters change case one by one.",
        es:
            "Las cadenas tienen hasta 8192 bytes y ningún salto de línea, y sus letras cambian entre mayúscula y minúscula una a una."
    )
    static let assumesPlainNumbers = Phrase(
        en: "Numbers are below 2^53, and times are whole milliseconds.",
        es: "Los números son menores que 2^53, y los tiempos son milisegundos enteros."
    )
    static let assumesNoObjects = Phrase(
        en:
            "An attribute that a rule compares is no object, and one that a percentage goes by is no list or empty string.",
        es:
            "Un atributo que una regla compara no es un objeto, y uno en el que se basa un porcentaje no es una lista ni una cadena vacía."
    )
    static let assumesUniformLists = Phrase(
        en: "Lists contain only strings, numbers and Booleans.",
        es: "Las listas solo contienen cadenas, números y booleanos."
    )
    static let assumesUnleashStrings = Phrase(
        en: "Fields are strings that are not empty, and dates have a time and an offset.",
        es: "Los campos son cadenas no vacías, y las fechas tienen hora y zona."
    )
    static let assumesListsAsRules = Phrase(
        en:
            "An attribute is a list where a rule uses $elemMatch or $all, can be one with $in and saved groups, and is otherwise none. With groups from the REST API, it is always a number or always a string.",
        es:
            "Un atributo es una lista donde una regla usa $elemMatch o $all, puede serlo con $in y grupos guardados, y no lo es en los demás casos. Con grupos de la API REST, es siempre un número o siempre una cadena."
    )
    static let assumesNoConversion = Phrase(
        en:
            "An attribute has the type of the value that a rule tests it for equality with. The JavaScript SDK converts other types, and reads a missing attribute as 0.",
        es:
            "Un atributo tiene el tipo del valor con el que una regla comprueba su igualdad. El SDK de JavaScript convierte los demás tipos, y lee un atributo ausente como 0."
    )
    static let assumesGrowthBookUnits = Phrase(
        en:
            "Percentages go by strings, or by whole numbers other than 0, without sticky bucketing or forced variations.",
        es:
            "Los porcentajes se basan en cadenas, o en números enteros distintos de 0, sin sticky bucketing ni variaciones forzadas."
    )
    static let assumesTypesAsRules = Phrase(
        en:
            "An attribute is missing, or has the type of the value that a rule compares it with. Percentages go by strings.",
        es:
            "Un atributo falta, o tiene el tipo del valor con el que una regla lo compara. Los porcentajes se basan en cadenas."
    )
    static let assumesUTF8 = Phrase(
        en:
            "Units are hashed as UTF-8. The in-process providers for JavaScript and .NET differ for units beyond ASCII.",
        es:
            "El hash usa las unidades en UTF-8. Los proveedores en proceso de JavaScript y .NET difieren con unidades fuera de ASCII."
    )
    static let exceptBoundary = Phrase(
        en:
            "the users exactly at its percentage, if your SDK includes them: then choose inclusive coverage",
        es:
            "los usuarios justo en su porcentaje, si tu SDK los incluye: en ese caso elige la cobertura inclusiva"
    )
    static let exceptBeyondASCII = Phrase(
        en: "contexts whose {0} has letters, digits or spaces beyond ASCII",
        es: "los contextos cuyo {0} tiene letras, dígitos o espacios fuera de ASCII"
    )
    static let exceptOtherField = Phrase(
        en: "contexts whose {0} is empty or no string, since it is a built-in field of Bandera",
        es:
            "los contextos cuyo {0} está vacío o no es una cadena, pues es un campo propio de Bandera"
    )
    static let exceptFailingPrerequisitesOf = Phrase(
        en: "contexts that fail a prerequisite of {0}",
        es: "los contextos que incumplen un prerrequisito de {0}"
    )
    static let exceptOnceEnabled = Phrase(
        en:
            "all contexts once {0} is enabled: it is no prerequisite here, because a disabled flag meets none",
        es:
            "todos los contextos una vez que se active {0}: aquí no es prerrequisito, porque un flag desactivado no cumple ninguno"
    )
    static let exceptOnceDisabled = Phrase(
        en:
            "all contexts once {0} is disabled or rolled back in Bandera, where a disabled flag meets no prerequisite",
        es:
            "todos los contextos una vez que {0} se desactive o tenga un rollback en Bandera, donde un flag desactivado no cumple ningún prerrequisito"
    )
    static let exceptRandom = Phrase(
        en:
            "the contexts that Unleash places at random each time, which Bandera places by their targetingKey",
        es:
            "los contextos que Unleash asigna al azar cada vez, y que Bandera asigna por su targetingKey"
    )
    static let exceptAnonymous = Phrase(
        en: "contexts with neither userId nor sessionId, which Unleash places at random",
        es: "los contextos sin userId ni sessionId, que Unleash asigna al azar"
    )
    static let exceptRandomWithout = Phrase(
        en: "contexts without {0}, which Unleash places at random",
        es: "los contextos sin {0}, que Unleash asigna al azar"
    )
    static let exceptWithout = Phrase(
        en: "contexts without {0}, which your application must now supply",
        es: "los contextos sin {0}, que ahora debe aportar tu aplicación"
    )
    static let exceptEnginesDiffer = Phrase(
        en: "contexts without {0}, on which the engines of flagd differ",
        es: "los contextos sin {0}, en los que difieren los motores de flagd"
    )
    static let exceptListContaining = Phrase(
        en: "contexts whose {0} is a list in which the text is only part of an element",
        es: "los contextos cuyo {0} es una lista en la que el texto es solo parte de un elemento"
    )
    static let exceptOtherVersion = Phrase(
        en: "contexts whose {0} is not three numbers, such as 1.2.0",
        es: "los contextos cuyo {0} no consta de tres números, como 1.2.0"
    )
    static let exceptOtherTime = Phrase(
        en: "contexts whose {0} is not written like {1}",
        es: "los contextos cuyo {0} no está escrito como {1}"
    )
    static let exceptConvertedNumber = Phrase(
        en:
            "contexts whose {0} is missing or not a number, if your SDK converts it, as those for JavaScript and for Python before version 4 do",
        es:
            "los contextos cuyo {0} falta o no es un número, si tu SDK lo convierte, como los de JavaScript y de Python antes de la versión 4"
    )
    static let exceptOtherTypeOfID = Phrase(
        en: "contexts whose {0} is a listed number as a string, or a listed string as a number",
        es:
            "los contextos cuyo {0} es un número de la lista como cadena, o una cadena de la lista como número"
    )
    static let exceptTypedUnit = Phrase(
        en: "contexts whose {0} is empty or not a string, which hash 3 places differently",
        es:
            "los contextos cuyo {0} está vacío o no es una cadena, que el hash 3 asigna de otra forma"
    )
}
