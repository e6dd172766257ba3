internal import FlagStore
package import Flags

/// Warnings and alerts about changes.
extension Phrase {
    static let namedRule = Phrase(en: "rule {0}", es: "la regla {0}")
    static let unnamedRule = Phrase(en: "a rule", es: "una regla")
    static let ruleOfFlag = Phrase(en: "{0} of flag {1}", es: "{0} del flag {1}")
    static let ruleOfSegment = Phrase(
        en: "rule {0} of segment {1}",
        es: "la regla {0} del segmento {1}"
    )
    static let readsOtherAttribute = Phrase(
        en: "{0} reads the attribute {1}, not the field {2}",
        es: "{0} lee el atributo {1}, no el campo {2}"
    )
    static let becauseOfCase = Phrase(
        en: "{0}: letter case matters",
        es: "{0}: las mayúsculas importan"
    )
    static let comparesOnlyNumbers = Phrase(
        en:
            "{0} matches {1} only as a number; if your application sends a text, put the values in quotes",
        es:
            "{0} solo reconoce {1} como número; si tu aplicación envía un texto, pon los valores entre comillas"
    )
    static let comparesMixedTypes = Phrase(
        en:
            "{0} compares {1} with numbers and strings: a number in a context never equals a string, such as 5 and \"5\"",
        es:
            "{0} compara {1} con números y strings: un número de un contexto nunca es igual a un string, como 5 y \"5\""
    )
    static let comparesQuotedNumber = Phrase(
        en:
            "{0} compares {1} with strings such as \"{2}\": the number {3} in a context does not equal it. If your programs send numbers, write {4} without quotes",
        es:
            "{0} compara {1} con strings como \"{2}\": el número {3} de un contexto no coincide. Si tus programas envían números, escribe {4} sin comillas"
    )
    static let spelledDifferently = Phrase(
        en:
            "'{0}' in {1} looks like a name in {2}, but its accents are encoded differently, so one does not match the other: copy the name from one place to the other",
        es:
            "«{0}» en {1} se ve igual que un nombre en {2}, pero sus acentos tienen otra codificación y no coinciden: copia el nombre de un lugar al otro"
    )
    static let wordsAreStrings = Phrase(
        en: "{0}; {1} and {2} are strings: write true and false",
        es: "{0}; {1} y {2} son strings: escribe true y false"
    )
    static let wordIsString = Phrase(
        en: "{0}; {1} is a string: write true or false",
        es: "{0}; {1} es un string: escribe true o false"
    )
    static let endDatePassed = Phrase(
        en: "the end date of flag {0} has passed",
        es: "la fecha de fin del flag {0} ya pasó"
    )
    static let experimentEndsToo = Phrase(
        en: "the experiment on flag {0} ends, and cannot be resumed; its report stays",
        es: "el experimento del flag {0} termina y no se puede reanudar; su informe se conserva"
    )
    static let requiresRole = Phrase(
        en: "{0}; this requires the role {1}",
        es: "{0}; se requiere el rol {1}"
    )
    static let requiresOperatorRole = Phrase(
        en: "{0}; this requires the role {1}, which the operators of the cluster have",
        es: "{0}; se requiere el rol {1}, que tienen los operadores del clúster"
    )
    static let requiresVacantRole = Phrase(
        en: "{0}; this requires the role {1}, which no member has",
        es: "{0}; se requiere el rol {1}, que ningún miembro tiene"
    )
    static let requiresRoleAsk = Phrase(
        en: "{0}; this requires the role {1}: ask {2}",
        es: "{0}; se requiere el rol {1}: pídeselo a {2}"
    )
    static let lastAdmin = Phrase(
        en:
            "{0} is the last organization_admin of {1}: afterwards only an operator of the cluster can change its members and tokens",
        es:
            "{0} es el último organization_admin de {1}: después, solo un operador del clúster podrá cambiar sus miembros y tokens"
    )
    static let requiresScope = Phrase(
        en: "{0}; this requires the scope {1}",
        es: "{0}; se requiere el alcance {1}"
    )
    static let requiresNoScope = Phrase(
        en: "{0}; this requires a token without scopes",
        es: "{0}; se requiere un token sin alcances"
    )
    static let requiresContext = Phrase(
        en: "{0}; a client SDK evaluates for one user: set the context of the client",
        es: "{0}; un SDK de cliente evalúa para un solo usuario: define el contexto del cliente"
    )
    static let scheduledSet = Phrase(
        en: "change set {0}, which {1} scheduled for {2}",
        es: "el conjunto de cambios {0}, que {1} programó para {2}"
    )
    static let proposedSet = Phrase(en: "proposal {0} by {1}", es: "la propuesta {0} de {1}")
    static let stopsSchedule = Phrase(
        en: "this stops {0}: it depends on {1}",
        es: "esto detiene {0}: depende de {1}"
    )
    static let outdatesProposal = Phrase(
        en: "this outdates {0}: it depends on {1}",
        es: "esto deja obsoleta {0}: depende de {1}"
    )
    static let onlyOneIsApplied = Phrase(
        en: "this conflicts over {1} with {0}: the first that is applied stops the other",
        es: "esto entra en conflicto por {1} con {0}: el primero que se aplique detiene al otro"
    )
    static let stillRuns = Phrase(
        en: "{1} will still be changed by {0}; to stop it: {2}",
        es: "{0}, todavía cambiará {1}; para detenerlo: {2}"
    )
    package static let cancelCommand = Phrase(
        en: "bandera schedule cancel {0}",
        es: "bandera schedule cancel {0}"
    )
    static let endsExclusion = Phrase(
        en: "this ends the exclusion from segment {0} for {1}",
        es: "esto termina la exclusión del segmento {0} para {1}"
    )
    static let editsCombined = Phrase(
        en: "{1} is also edited by {0}: the additions and removals of both will be kept",
        es: "{0}, también edita {1}: se conservará lo que ambos añadan y quiten"
    )
    static let laterReplaces = Phrase(
        en: "{1} is also changed by {0}: the later of the two replaces the earlier one's values",
        es: "{0}, también cambia {1}: el último de los dos reemplaza los valores del primero"
    )
    static let plannedOnIt = Phrase(
        en: "{0} was planned with this change of {1}: check it",
        es: "{0} se planeó con este cambio de {1}: revísalo"
    )
    /// A sentence about one of several environments.
    package static let inEnvironment = Phrase(en: "{0}: {1}", es: "{0}: {1}")
    static let exceptionsUnmeasured = Phrase(
        en: "users that match a rule, target or override of flag {0} are not measured",
        es:
            "no se mide a los usuarios que coinciden con una regla, una lista de usuarios o un override del flag {0}"
    )
    static let gateExcludes = Phrase(
        en:
            "users that flag {0} excludes get the off variation of flag {1}, even if a rule, target or override matches them",
        es:
            "los usuarios que el flag {0} excluye reciben la variación de apagado del flag {1}, aunque coincidan con una regla, una lista de usuarios o un override"
    )
    static let flagGatesExperiment = Phrase(
        en:
            "the experiment of flag {0} uses flag {1} as its group or holdout: this change can move users into or out of it",
        es:
            "el experimento del flag {0} usa el flag {1} como grupo o holdout: este cambio puede agregarle o quitarle usuarios"
    )
    static let holdTooShort = Phrase(
        en:
            "step {0} holds for less than a minute: it can end before the guardrails see its effect; hold it for several times the longest timeout of your requests",
        es:
            "el paso {0} dura menos de un minuto: puede terminar antes de que los guardrails detecten su efecto; debe durar varias veces el timeout más largo de tus solicitudes"
    )
    static let guardrailDisabledByCap = Phrase(
        en:
            "guardrail {0} can never pass: its cap is not above its maximum; raise or remove the cap",
        es:
            "el guardrail {0} nunca puede cumplirse: su tope (cap) no supera su máximo; sube o quita el tope"
    )
    static let stepLacksControl = Phrase(
        en:
            "step {0} waits at 100 %, without a control group: a threshold cannot tell an outage from harm, and a comparison cannot roll back; wait at 90 % instead, and end with 100 %",
        es:
            "el paso {0} espera al 100 %, sin grupo de control: un umbral no distingue una caída general de un daño, y una comparación no puede hacer rollback; espera al 90 % y termina con 100 %"
    )
    static let guardrailNeverChecked = Phrase(
        en:
            "guardrail {0} is never checked: it needs a control group, and no step has a rollout between 0 % and 100 %; use a threshold, or add such a step",
        es:
            "el guardrail {0} nunca se revisa: necesita un grupo de control y ningún paso tiene un rollout entre 0 % y 100 %; usa un umbral o agrega un paso así"
    )
    static let guardrailMissesNewUsers = Phrase(
        en:
            "guardrail {0} never checks the users that step {1} adds: at 100 % there is no control group; add them in a step below 100 %",
        es:
            "el guardrail {0} nunca revisa a los usuarios que agrega el paso {1}: al 100 % no hay grupo de control; agrégalos en un paso menor al 100 %"
    )
    static let newUsersUnwatched = Phrase(
        en:
            "the release can end before the guardrails check the users that step {0} adds: give that step a hold time, and a rollout below 100 %",
        es:
            "el lanzamiento puede terminar antes de que los guardrails revisen a los usuarios que agrega el paso {0}: dale a ese paso un tiempo de espera y un rollout menor al 100 %"
    )
    static let guardrailsEnd = Phrase(
        en:
            "the guardrails end with the release, and flag {0} stays at {1} % without them; an emergency rollback takes the feature away",
        es:
            "los guardrails terminan con el lanzamiento, y el flag {0} se queda en {1} % sin ellos; un rollback de emergencia quita la funcionalidad"
    )
    static let guardrailsNotRestored = Phrase(
        en:
            "release {0} guarded flag {1} at that revision: its rollout of {2} % is restored without the guardrails; to have them, start a new release",
        es:
            "el lanzamiento {0} protegía el flag {1} en esa revisión: su rollout de {2} % se restaura sin los guardrails; para tenerlos, inicia otro lanzamiento"
    )
    static let releasePauses = Phrase(
        en:
            "this pauses release {0} of flag {1}: when the flag is on again, resume the release (release resume)",
        es:
            "esto pausa el lanzamiento {0} del flag {1}: cuando el flag vuelva a estar encendido, reanuda el lanzamiento"
    )
    static let releaseStaysPaused = Phrase(
        en: "release {0} of flag {1} stays paused until you resume it (release resume)",
        es: "el lanzamiento {0} del flag {1} sigue en pausa hasta que lo reanudes"
    )
    static let releaseShrinks = Phrase(
        en: "the release begins with {0} %, and the flag has {1} % now: the other users lose it",
        es:
            "el lanzamiento empieza con {0} % y el flag tiene ahora {1} %: los demás usuarios lo perderán"
    )
    static let flagEndsBeforeStep = Phrase(
        en: "flag {0} ends at {1}, before step {2} can start",
        es: "el flag {0} termina el {1}, antes de que pueda empezar el paso {2}"
    )
    static let unknownPlan = Phrase(
        en: "organization {0} has no plan '{1}'",
        es: "la organización {0} no tiene el plan «{1}»"
    )
    static let unknownRoleEnvironment = Phrase(
        en: "organization {0} has no environment '{1}'",
        es: "la organización {0} no tiene el entorno «{1}»"
    )
    static let unknownCompany = Phrase(
        en: "organization {0} has no company '{1}'",
        es: "la organización {0} no tiene la empresa «{1}»"
    )
    package static let didYouMean = Phrase(
        en: "{0}; did you mean '{1}'?",
        es: "{0}; ¿quisiste decir «{1}»?"
    )
    static let unusualRole = Phrase(
        en: "no other flag and no company has the role '{0}'",
        es: "ningún otro flag ni empresa tiene el rol «{0}»"
    )
    static let unusualRegion = Phrase(
        en: "no other flag and no company has the region '{0}'",
        es: "ningún otro flag ni empresa tiene la región «{0}»"
    )
}
