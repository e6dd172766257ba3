internal import Flags

/// Why a flag or a segment is not imported.
extension Phrase {
    static let archivedInSource = Phrase(
        en: "it is archived; an earlier import of it is disabled",
        es: "está archivado; si ya se importó, se desactiva"
    )
    static let onlyDefaultInCode = Phrase(
        en:
            "every context gets the default in the code, as it does in Bandera without the flag; an earlier import of it is disabled, and serves its off variation",
        es:
            "todo contexto recibe el valor predeterminado del código, igual que en Bandera sin el flag; si ya se importó, se desactiva y sirve su variación de apagado"
    )
    static let someGetDefaultInCode = Phrase(
        en:
            "some contexts get the default in the code, and a flag in Bandera always serves a variation",
        es:
            "algunos contextos reciben el valor predeterminado del código, y un flag de Bandera siempre sirve una variación"
    )
    static let onlySummary = Phrase(
        en:
            "the file has only a summary, without the rules of this environment: save the whole flag, or the payload of the SDKs",
        es:
            "el archivo solo tiene un resumen, sin las reglas de este entorno: guarda el flag completo, o la carga de los SDK"
    )
    static let releasePlanInSource = Phrase(
        en:
            "it is enabled without strategies, or has a release plan: only the payload of the SDKs has its current rules",
        es:
            "está activado sin estrategias, o tiene un plan de lanzamiento: solo la carga de los SDK tiene sus reglas actuales"
    )
    static let onlyInPayload = Phrase(
        en: "the API's answer is not complete about \"{0}\": import the payload of the SDKs",
        es: "la respuesta de la API no está completa en cuanto a «{0}»: importa la carga de los SDK"
    )
    static let operatorUnknown = Phrase(
        en: "Bandera has no counterpart of the operator \"{0}\"",
        es: "Bandera no tiene un equivalente del operador «{0}»"
    )
    static let comparisonUnusable = Phrase(
        en: "Bandera has no counterpart of \"{0}\" with these arguments",
        es: "Bandera no tiene un equivalente de «{0}» con estos argumentos"
    )
    static let customStrategy = Phrase(
        en: "the strategy \"{0}\" is code in your application",
        es: "la estrategia «{0}» es código de tu aplicación"
    )
    static let attributeUnusable = Phrase(
        en: "Bandera cannot read the attribute \"{0}\"",
        es: "Bandera no puede leer el atributo «{0}»"
    )
    static let patternNotPortable = Phrase(
        en: "not all of Bandera's SDKs can match the pattern \"{0}\"",
        es: "no todos los SDK de Bandera admiten el patrón «{0}»"
    )
    static let namesNoVariation = Phrase(
        en: "\"{0}\" names no variation of the flag",
        es: "«{0}» no nombra ninguna variación del flag"
    )
    static let variantComputed = Phrase(
        en: "a variant or a weight is computed from the context",
        es: "una variante o un peso se calcula a partir del contexto"
    )
    static let severalUnits = Phrase(
        en: "a percentage must go by exactly one attribute",
        es: "un porcentaje debe basarse en exactamente un atributo"
    )
    static let weightsUnusable = Phrase(
        en: "the sum of the weights must be from 1 to {0}",
        es: "la suma de los pesos debe estar entre 1 y {0}"
    )
    static let tooManyVariations = Phrase(
        en: "it has more than {0} variations",
        es: "tiene más de {0} variaciones"
    )
    static let tooManyPrerequisites = Phrase(
        en: "it has more than {0} prerequisites",
        es: "tiene más de {0} prerrequisitos"
    )
    static let tooManyRules = Phrase(
        en: "it needs more than {0} rules",
        es: "necesita más de {0} reglas"
    )
    static let ruleRequiresFlag = Phrase(
        en:
            "a single rule depends on another flag; in Bandera, prerequisites apply to a whole flag",
        es:
            "una sola regla depende de otro flag; en Bandera, los prerrequisitos se aplican a todo el flag"
    )
    static let requiresUnimported = Phrase(
        en: "its prerequisite {0} is not imported",
        es: "su prerrequisito {0} no se importa"
    )
    static let requiresMissing = Phrase(
        en: "its prerequisite {0} is not in the files",
        es: "su prerrequisito {0} no está en los archivos"
    )
    static let requiresImpossible = Phrase(
        en: "no context can meet its prerequisite {0}",
        es: "ningún contexto puede cumplir su prerrequisito {0}"
    )
    static let prerequisitesTooDeep = Phrase(
        en: "its prerequisites are more than {0} levels deep",
        es: "sus prerrequisitos tienen más de {0} niveles"
    )
    static let prerequisiteCycle = Phrase(
        en: "prerequisites form a cycle: {0}",
        es: "los prerrequisitos forman un ciclo: {0}"
    )
    static let segmentNotInFiles = Phrase(
        en: "the files do not define the segment \"{0}\": add the file with the segments",
        es: "los archivos no definen el segmento «{0}»: agrega el archivo con los segmentos"
    )
    static let segmentWithoutLists = Phrase(
        en:
            "the files lack the members of the segment \"{0}\": save this segment by itself, or the payload of the SDKs",
        es:
            "a los archivos les faltan los miembros del segmento «{0}»: guarda este segmento por separado, o la carga de los SDK"
    )
    static let bigSegment = Phrase(
        en: "the members of the segment \"{0}\" are kept in another store",
        es: "los miembros del segmento «{0}» están en otro almacén"
    )
    static let segmentCycle = Phrase(
        en: "segments form a cycle: {0}",
        es: "los segmentos forman un ciclo: {0}"
    )
    static let segmentsTooDeep = Phrase(
        en: "segments are nested too deeply: {0}",
        es: "los segmentos están demasiado anidados: {0}"
    )
    static let inSourceSegment = Phrase(
        en: "segment {0}: {1}",
        es: "segmento {0}: {1}"
    )
}
