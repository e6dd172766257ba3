package import BanderaValues

/// Rules, clauses, segments, prerequisites and overrides.
extension Phrase {
    static let noOperator = Phrase(
        en: "there is no operator \"{0}\"; there are: {1}",
        es: "no existe el operador «{0}»; los operadores son: {1}"
    )
    static let clauseValues = Phrase(en: "values of a clause", es: "valores de una cláusula")
    static let existsWithValues = Phrase(
        en: "the operator exists takes no values",
        es: "el operador exists no admite valores"
    )
    static let operatorWithoutValues = Phrase(
        en: "the operator {0} needs at least one value",
        es: "el operador {0} necesita al menos un valor"
    )
    static let segmentWithAttribute = Phrase(
        en: "the operator segment takes no attribute",
        es: "el operador segment no admite un atributo"
    )
    static let clauseWithoutAttribute = Phrase(
        en: "a clause without an attribute",
        es: "falta el atributo de la cláusula"
    )
    static let clauseAttribute = Phrase(
        en: "the attribute of a clause",
        es: "el atributo de una cláusula"
    )
    static let strayTilde = Phrase(
        en: "the path \"{0}\" has a ~ without 0 or 1 behind it",
        es: "la ruta «{0}» tiene un ~ que no va seguido de 0 o 1"
    )
    static let pathParts = Phrase(
        en: "parts of an attribute's path",
        es: "partes de la ruta de un atributo"
    )
    static let scalars = Phrase(
        en: "texts, finite numbers, true or false",
        es: "textos, números finitos, true o false"
    )
    static let finiteNumbers = Phrase(en: "finite numbers", es: "números finitos")
    static let versions = Phrase(
        en: "versions such as 1.4.0 or 2.0.0-rc.1",
        es: "versiones como 1.4.0 o 2.0.0-rc.1"
    )
    static let networks = Phrase(
        en: "networks such as 10.0.0.0/8 or 2001:db8::/32",
        es: "redes como 10.0.0.0/8 o 2001:db8::/32"
    )
    static let segmentKeyList = Phrase(en: "keys of segments", es: "claves de segmentos")
    static let keyOfSegment = Phrase(en: "the key of a segment", es: "la clave de un segmento")
    static let clauseValue = Phrase(en: "a value of a clause", es: "un valor de una cláusula")
    static let wholeMilliseconds = Phrase(
        en: "whole milliseconds within the years 0000 to 9999",
        es: "milisegundos enteros entre los años 0000 y 9999"
    )
    static let times = Phrase(
        en: "times such as 2026-01-31T09:30:00Z",
        es: "fechas como 2026-01-31T09:30:00Z"
    )
    static let wrongOperand = Phrase(
        en: "the operator {0} compares with {1}, not {2}",
        es: "el operador {0} compara con {1}, no con {2}"
    )
    static let wrongTextOperand = Phrase(
        en: "the operator {0} compares with {1}, not \"{2}\"",
        es: "el operador {0} compara con {1}, no con «{2}»"
    )
    static let ruleClauses = Phrase(en: "clauses of a rule", es: "cláusulas de una regla")
    static let inClause = Phrase(en: "clause {0}: {1}", es: "cláusula {0}: {1}")
    static let regularExpressions = Phrase(en: "regular expressions", es: "expresiones regulares")
    static let invalidPattern = Phrase(
        en: "\"{0}\" is no regular expression: {1}, at byte {2}",
        es: "«{0}» no es una expresión regular válida: {1}, en el byte {2}"
    )
    static let costlyPatterns = Phrase(
        en:
            "the regular expressions of this request take too long to compile, from \"{0}\" on: send fewer at once, repeat less, and do not ignore case with a wide range of characters",
        es:
            "las expresiones regulares de esta solicitud tardan demasiado en compilarse, a partir de «{0}»: envía menos a la vez, repite menos y no ignores mayúsculas con un rango amplio de caracteres"
    )
    static let thePattern = Phrase(en: "the pattern", es: "la expresión")
    static let noPrerequisite = Phrase(
        en: "the prerequisite {0} is no flag of this environment",
        es: "el prerrequisito {0} no es un flag de este entorno"
    )
    static let ofPrerequisite = Phrase(en: "of the prerequisite {0}", es: "del prerrequisito {0}")
    static let noSegment = Phrase(
        en: "there is no segment \"{0}\" in this environment",
        es: "no existe el segmento «{0}» en este entorno"
    )
    static let circularDependency = Phrase(
        en: "{0} lead back to where they began: {1}",
        es: "los {0} forman un ciclo: {1}"
    )
    static let dependenciesTooDeep = Phrase(
        en: "{0} follow each other more than {1} deep: {2}",
        es: "los {0} forman una cadena de más de {1} niveles: {2}"
    )
    static let tooManyDependencies = Phrase(
        en: "more than {0} {1} depend on each other",
        es: "más de {0} {1} dependen entre sí"
    )
    static let segmentKey = Phrase(en: "the segment's key", es: "la clave del segmento")
    static let segmentName = Phrase(en: "the segment's name", es: "el nombre del segmento")
    static let segmentAttribute = Phrase(
        en: "the attribute of the segment",
        es: "el atributo del segmento"
    )
    package static let includedEntries = Phrase(en: "included entries", es: "entradas incluidas")
    static let excludedEntries = Phrase(en: "excluded entries", es: "entradas excluidas")
    static let segmentRules = Phrase(en: "rules of a segment", es: "reglas de un segmento")
    static let ruleWithoutClauses = Phrase(
        en: "rule {0} of the segment has no clauses",
        es: "la regla {0} del segmento no tiene cláusulas"
    )
    static let inRule = Phrase(en: "rule {0}: {1}", es: "regla {0}: {1}")
    static let segmentTooLarge = Phrase(
        en: "the segment has {0} bytes, more than {1}; add long lists with 'bandera segment add'",
        es:
            "el segmento ocupa {0} bytes y el máximo es {1}; agrega las listas largas con 'bandera segment add'"
    )
    static let ruleID = Phrase(en: "the id of rule {0}", es: "el identificador de la regla {0}")
    static let duplicateRuleID = Phrase(
        en: "two rules have the id \"{0}\"",
        es: "dos reglas tienen el identificador «{0}»"
    )
    static let inNamedRule = Phrase(en: "rule \"{0}\": {1}", es: "regla «{0}»: {1}")
    static let toServe = Phrase(en: "to serve", es: "para entregarla")
    static let splitWithoutWeights = Phrase(
        en: "a split without weights",
        es: "hay un reparto sin pesos"
    )
    static let toGiveWeight = Phrase(en: "to give a weight", es: "para asignarle un peso")
    static let duplicateWeight = Phrase(
        en: "variation \"{0}\" has two weights",
        es: "la variación «{0}» tiene dos pesos"
    )
    static let wrongWeightSum = Phrase(
        en: "the weights add up to {0} %, not to 100 %",
        es: "los pesos suman {0} %, pero deben sumar 100 %"
    )
    static let toGiveToTargets = Phrase(
        en: "to give to targets",
        es: "para asignarla a las listas de usuarios"
    )
    static let targetAttribute = Phrase(
        en: "the attribute of a target",
        es: "el atributo de una lista de usuarios"
    )
    static let targetValues = Phrase(
        en: "values of a target",
        es: "valores de una lista de usuarios"
    )
    static let targetsOf = Phrase(en: "targets of \"{0}\"", es: "listas de usuarios de «{0}»")
    static let ownPrerequisite = Phrase(
        en: "flag {0} cannot be its own prerequisite",
        es: "el flag {0} no puede ser su propio prerrequisito"
    )
    static let duplicatePrerequisite = Phrase(
        en: "flag {0} is a prerequisite twice",
        es: "el flag {0} aparece dos veces como prerrequisito"
    )
    static let prerequisiteWithoutVariations = Phrase(
        en: "the prerequisite {0} names no variation that it must give",
        es: "el prerrequisito {0} no indica qué variación debe entregar"
    )
    static let prerequisiteVariations = Phrase(
        en: "variations of a prerequisite",
        es: "variaciones de un prerrequisito"
    )
    static let overrideWithoutSubject = Phrase(
        en: "an override at the level {0} needs its subject",
        es: "un override de {0} necesita un destinatario"
    )
    static let overrideWithSubject = Phrase(
        en: "an override at the level {0} has no subject, not \"{1}\"",
        es: "un override de {0} no admite destinatario: quita «{1}»"
    )
    static let overrideSubject = Phrase(
        en: "the subject of an override",
        es: "el destinatario de un override"
    )
    static let toOverrideWith = Phrase(en: "to override with", es: "para el override")
    static let texts = Phrase(en: "texts", es: "textos")
    static let rules = Phrase(en: "rules", es: "reglas")
    static let weights = Phrase(en: "weights", es: "pesos")
    static let targets = Phrase(en: "targets", es: "listas de usuarios")
    static let overrides = Phrase(en: "overrides", es: "overrides")
    static let prerequisites = Phrase(en: "prerequisites", es: "prerrequisitos")
    static let segments = Phrase(en: "segments", es: "segmentos")
    static let platformLevel = Phrase(en: "platform", es: "plataforma")
    static let organizationLevel = Phrase(en: "organization", es: "organización")
    static let planLevel = Phrase(en: "plan", es: "plan")
    static let companyLevel = Phrase(en: "company", es: "empresa")
    static let userLevel = Phrase(en: "user", es: "usuario")
    static let attributesInContext = Phrase(
        en: "attributes in the context",
        es: "atributos en el contexto"
    )
    package static let subjectAndPredicate = Phrase(en: "{0} {1}", es: "{0} {1}")
}
