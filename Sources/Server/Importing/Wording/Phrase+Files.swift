internal import Flags

/// Files that cannot be imported, and the lines of a report.
extension Phrase {
    static let atPlace = Phrase(
        en: "{0}: {1}",
        es: "{0}: {1}"
    )
    static let oneAndAnother = Phrase(
        en: "{0}; {1}",
        es: "{0}; {1}"
    )
    static let memberMissing = Phrase(
        en: "\"{0}\" is missing",
        es: "falta «{0}»"
    )
    static let memberOfOtherType = Phrase(
        en: "\"{0}\" does not have the expected form",
        es: "«{0}» no tiene la forma esperada"
    )
    static let noSuchSystem = Phrase(
        en: "cannot import from \"{0}\"; the systems are: {1}",
        es: "no se puede importar de «{0}»; los sistemas son: {1}"
    )
    static let counts = Phrase(
        en: "Exact: {0}. Exact except for some contexts: {1}. Not imported: {2}.",
        es: "Exactos: {0}. Exactos salvo para algunos contextos: {1}. No importados: {2}."
    )
    static let tooMuchRepetition = Phrase(
        en:
            "the flags repeat shared definitions too often: import fewer flags or environments at a time",
        es:
            "los flags repiten demasiadas veces definiciones compartidas: importa menos flags o entornos a la vez"
    )
    static let notJSON = Phrase(
        en: "this is not complete JSON",
        es: "esto no es JSON completo"
    )
    static let definedTwice = Phrase(
        en:
            "\"{0}\" is also in {1}, with other contents: import one project, and one state of it, at a time",
        es:
            "«{0}» también está en {1}, con otro contenido: importa un solo proyecto, y un solo estado de él, a la vez"
    )
    static let noFlagsInFiles = Phrase(
        en: "the files have no flags",
        es: "los archivos no tienen flags"
    )
    static let fileOfOtherSystem = Phrase(
        en: "this looks like a file of {0}, not of {1}",
        es: "parece un archivo de {0}, no de {1}"
    )
    static let fileOfNoSystem = Phrase(
        en: "this is no export, API answer or SDK payload of {0} with flags or segments",
        es:
            "no es una exportación, respuesta de la API ni carga del SDK de {0} con flags o segmentos"
    )
    static let payloadEncrypted = Phrase(
        en: "the payload is encrypted: fetch it through an SDK connection without encryption",
        es: "la carga está cifrada: descárgala con una conexión de SDK sin cifrado"
    )
    static let flagdHashMissing = Phrase(
        en:
            "{0}: flagd has three hashes for \"fractional\", and the file does not say which one your users have: name its generation, 1, 2 or 3",
        es:
            "{0}: flagd tiene tres hashes para «fractional», y el archivo no dice cuál tienen tus usuarios: indica su generación, 1, 2 o 3"
    )
    static let noSuchSourceEnvironment = Phrase(
        en: "the files have no environment \"{0}\": name one of {1} as the source",
        es: "los archivos no tienen el entorno «{0}»: indica como origen uno de {1}"
    )
    static let environmentsNotDistinct = Phrase(
        en:
            "to import all environments, the files must name them, with distinct names; they have: [{0}]",
        es:
            "para importar todos los entornos, los archivos deben nombrarlos, con nombres distintos; tienen: [{0}]"
    )
    static let pagesMissing = Phrase(
        en: "the files have {0} of {1} flags: save the other pages of the answer too",
        es: "los archivos tienen {0} de {1} flags: guarda también las otras páginas de la respuesta"
    )
    static let unleashOmits = Phrase(
        en:
            "Unleash's exports and Admin API omit release plans, and the API omits variants without variantEnvironments=true: if you use them, import the payload of the SDKs",
        es:
            "las exportaciones y la Admin API de Unleash omiten los planes de lanzamiento, y la API omite las variantes sin variantEnvironments=true: si los usas, importa la carga de los SDK"
    )
    static let growthBookOmits = Phrase(
        en:
            "GrowthBook's REST API shows monitored ramps as plain rollouts: if you use them, import the payload of the SDKs",
        es:
            "la API REST de GrowthBook muestra las rampas monitoreadas como rollouts simples: si las usas, importa la carga de los SDK"
    )
    static let isExact = Phrase(
        en: "{0} is exact",
        es: "{0} es exacto"
    )
    static let isExactExcept = Phrase(
        en: "{0} is exact except for {1}",
        es: "{0} es exacto salvo para {1}"
    )
    static let isNotImported = Phrase(
        en: "{0} is not imported: {1}",
        es: "{0} no se importa: {1}"
    )
    static let noAnswers = Phrase(
        en:
            "there are no answers to compare: write one JSON object on each line, with flag, context and value",
        es:
            "no hay respuestas que comparar: escribe un objeto JSON por línea, con flag, context y value"
    )
    static let flagNotInFiles = Phrase(
        en: "the files do not have this flag",
        es: "los archivos no tienen este flag"
    )
    static let differsAlthoughExact = Phrase(
        en:
            "the flag is exact: it has changed between the answer and the export, or the context breaks an assumption of the report",
        es:
            "el flag es exacto: cambió entre la respuesta y la exportación, o el contexto incumple un supuesto del informe"
    )
    static let percentagesInWeights = Phrase(
        en:
            "these flags have their percentages as weights, so widen them by their weights, not by a rollout or a release: {0}",
        es:
            "estos flags tienen sus porcentajes como pesos, así que amplíalos con sus pesos, no con un rollout ni un lanzamiento: {0}"
    )
    static let percentagesInRules = Phrase(
        en:
            "these flags have percentages in their rules, which a rollout or a release does not change: {0}",
        es:
            "estos flags tienen porcentajes en sus reglas, que un rollout o un lanzamiento no cambia: {0}"
    )
}
