package import Flags

/// Named release plans.
extension Phrase {
    static let releasePlanName = Phrase(
        en: "the name of the release plan",
        es: "el nombre del plan de lanzamiento"
    )
    static let invalidReleasePlanName = Phrase(
        en: "a release plan needs a name of 1 to {0} characters, without spaces at its ends",
        es:
            "un plan de lanzamiento necesita un nombre de 1 a {0} caracteres, sin espacios en los extremos"
    )
    package static let lastStepHasApprovals = Phrase(
        en:
            "a step takes effect first and then waits: to have the last step approved, put the approvals into the step before it",
        es:
            "un paso primero se aplica y luego espera: para aprobar el último paso, pon las aprobaciones en el paso anterior"
    )
    static let releasePlanTooLarge = Phrase(
        en: "a saved release plan can have at most {0} KiB: use fewer steps or shorter lists",
        es:
            "un plan de lanzamiento guardado admite hasta {0} KiB: usa menos pasos o listas más cortas"
    )
    static let tooManyReleasePlans = Phrase(
        en: "an organization can save at most {0} release plans: remove one first",
        es: "una organización puede guardar hasta {0} planes de lanzamiento: elimina uno primero"
    )
    static let releasePlanBuiltIn = Phrase(
        en: "the release plan {0} is built in and cannot be changed: choose another name",
        es: "el plan de lanzamiento {0} es predefinido y no se puede cambiar: elige otro nombre"
    )
    static let noReleasePlan = Phrase(
        en: "there is no release plan {0} in {1}",
        es: "no existe el plan de lanzamiento {0} en {1}"
    )
    static let releasePlansOfNobody = Phrase(
        en: "cannot list release plans: there is no organization {0}",
        es: "no se pueden listar los planes de lanzamiento: no existe la organización {0}"
    )
    static let unknownZoneOfHours = Phrase(
        en:
            "unknown time zone {0} in the working hours: use a name such as Europe/Madrid, or install tzdata on the node",
        es:
            "zona horaria desconocida {0} en el horario laboral: usa un nombre como Europe/Madrid, o instala tzdata en el nodo"
    )
    static let userUnits = Phrase(
        en: "users",
        es: "usuarios"
    )
    static let companyUnits = Phrase(
        en: "companies",
        es: "empresas"
    )
    static let detects = Phrase(
        en:
            "with about {0} {1}, the guardrails see harm to {3} % or more of those who have the feature (best in step {2}); rarer or mild harm can pass",
        es:
            "con cerca de {0} {1}, los guardrails ven un daño al {3} % o más de quienes tienen la funcionalidad (mejor en el paso {2}); un daño más raro o leve puede pasar"
    )
    static let detectsNothing = Phrase(
        en:
            "with about {0} {1}, the guardrails cannot prove harm against the control group; watch the release yourself",
        es:
            "con cerca de {0} {1}, los guardrails no pueden demostrar un daño frente al grupo de control; vigila el lanzamiento por tu cuenta"
    )
    static let noTrafficYet = Phrase(
        en:
            "flag {0} has no traffic yet: its guardrails hold the first step until your application reports evaluations",
        es:
            "el flag {0} aún no tiene tráfico: sus guardrails retienen el primer paso hasta que tu aplicación reporte evaluaciones"
    )
    static let releaseToEverybody = Phrase(
        en:
            "{0}; to release it to all other users, first run 'bandera flag on {1} 0% --everybody -e {2}'",
        es:
            "{0}; para lanzarlo a los demás usuarios, ejecuta primero 'bandera flag on {1} 0% --everybody -e {2}'"
    )
    static let releasePlanPassed = Phrase(
        en: "flag {0} is already at {1} %, so the release plan {2} has no step left",
        es: "el flag {0} ya está al {1} %, así que al plan de lanzamiento {2} no le quedan pasos"
    )
}
