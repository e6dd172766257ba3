internal import Flags

/// Releases, proposals and approvals.
extension Phrase {
    static let proposal = Phrase(en: "proposal {0}", es: "la propuesta {0}")
    static let proposalApplied = Phrase(
        en: "proposal {0} is applied: nothing is left to decide",
        es: "la propuesta {0} ya se aplicó"
    )
    static let approval = Phrase(
        en: "proposal {0}, approved by {1}",
        es: "propuesta {0}, aprobada por {1}"
    )
    static let reasonWithApproval = Phrase(
        en: "{0} (proposal {1}, approved by {2})",
        es: "{0} (propuesta {1}, aprobada por {2})"
    )
    static let proposalRejected = Phrase(
        en: "proposal {0} is rejected: nothing is left to decide",
        es: "la propuesta {0} ya se rechazó"
    )
    static let proposalOutdated = Phrase(
        en: "proposal {0} is outdated: nothing is left to decide",
        es: "la propuesta {0} quedó desactualizada"
    )
    static let notOwnProposal = Phrase(
        en: "{0} can only withdraw own proposals",
        es: "{0} solo puede retirar sus propias propuestas"
    )
    static let proposalStale = Phrase(
        en: "{0} after proposal {1} was made: reject it, and propose the change again",
        es: "{0} después de crearse la propuesta {1}: recházala y vuelve a proponer el cambio"
    )
    static let proposerLacksPermission = Phrase(
        en:
            "{0}, who proposed this change, may no longer make it ({1}): reject it, and let somebody else propose it",
        es:
            "{0}, quien propuso este cambio, ya no puede hacerlo ({1}): recházalo y pide a otra persona que lo proponga"
    )
    static let proposerLostRight = Phrase(
        en:
            "{0}, who proposed this change, may no longer make it: reject it, and let somebody else propose it",
        es:
            "{0} propuso este cambio, pero ya no tiene permiso para hacerlo: recházalo y pide que otra persona lo proponga"
    )
    static let wasChanged = Phrase(en: "{0} was changed", es: "{0} cambió")
    static let segmentRemoved = Phrase(
        en: "segment {0} was removed",
        es: "el segmento {0} se eliminó"
    )
    static let skipNeedsApproval = Phrase(
        en:
            "{0} asks for approvals, so no step of a release can be skipped: abort the release, and propose another one",
        es:
            "el entorno {0} requiere aprobaciones, así que no se pueden saltar pasos: aborta el lanzamiento y propón otro"
    )
    static let removalNeedsOperator = Phrase(
        en: "{0} asks for approvals, so only the operators of the cluster can remove it",
        es:
            "el entorno {0} requiere aprobaciones, así que solo los operadores del clúster pueden eliminarlo"
    )
    static let changeNeedsApproval = Phrase(
        en:
            "{0} asks for {1} of every change of what users get: propose it, such as with 'bandera flag update --propose', and let others approve it",
        es:
            "el entorno {0} requiere {1} para cambiar lo que reciben los usuarios: propón el cambio para que otros lo aprueben"
    )
    static let changeMustBeProposed = Phrase(
        en:
            "{0} asks for {1} of every change of what users get: propose it (in the command line, add --propose), and let others approve it",
        es:
            "el entorno {0} requiere {1} para cambiar lo que reciben los usuarios: propón el cambio (en la línea de comandos, agrega --propose) para que otros lo aprueben"
    )
    static let oneApproval = Phrase(en: "an approval", es: "una aprobación")
    static let approvalCount = Phrase(en: "{0} approvals", es: "{0} aprobaciones")
    static let nothingToPropose = Phrase(
        en: "there is nothing to propose: the change would change nothing",
        es: "no hay nada que proponer: el cambio no tendría efecto"
    )
    static let notProposable = Phrase(
        en: "only changes of flags, segments, releases and environments can be proposed",
        es: "solo se pueden proponer cambios de flags, segmentos, lanzamientos y entornos"
    )
    static let openProposalsOf = Phrase(
        en: "open proposals of {0}",
        es: "propuestas abiertas en {0}"
    )
    static let noRunningRelease = Phrase(
        en: "no release of a flag {0} runs in {1}",
        es: "el flag {0} no tiene un lanzamiento en curso en {1}"
    )
    static let notEnabled = Phrase(en: "not enabled", es: "apagado")
    static let releaseNeedsServing = Phrase(
        en: "flag {0} is {1}: a release runs only while its flag is active and enabled",
        es:
            "el flag {0} está {1}: un lanzamiento solo avanza mientras su flag está activo y encendido"
    )
    static let releaseRuns = Phrase(
        en:
            "release {0} decides who gets flag {1}: abort it first (release abort), or roll the flag back",
        es:
            "el lanzamiento {0} decide quién recibe el flag {1}: abórtalo primero o haz un rollback del flag"
    )
    static let releaseOf = Phrase(en: "the release of {0}", es: "el lanzamiento de {0}")
    static let anotherReleaseRuns = Phrase(
        en: "another release of flag {0} runs, {1}: release {2} is over",
        es: "el flag {0} tiene otro lanzamiento en curso, {1}: el lanzamiento {2} ya terminó"
    )
    static let exceptionsUnmeasured = Phrase(
        en: "users that match a rule, target or override of flag {0} are not measured",
        es:
            "no se mide a los usuarios que coinciden con una regla, un target o un override del flag {0}"
    )
    static let gateExcludes = Phrase(
        en:
            "users that flag {0} excludes get the off variation of flag {1}, even if a rule, target or override matches them",
        es:
            "los usuarios que el flag {0} excluye reciben la variación de apagado del flag {1}, aunque coincidan con una regla, un target o un override"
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
    static let variationsPooled = Phrase(
        en:
            "the guardrails measure all variations of {0} together, so harm in a small one can pass unless its error rate shows it; an experiment checks each of them",
        es:
            "los guardrails miden juntas todas las variaciones de {0}, así que el daño en una pequeña puede pasar inadvertido si su tasa de errores no lo muestra; un experimento revisa cada una"
    )
    static let guardrailLacksControl = Phrase(
        en:
            "guardrail {0} can only hold step {1} and warn: at 100 % it compares with an earlier control group; to roll back, add a guardrail with a threshold",
        es:
            "el guardrail {0} solo puede retener el paso {1} y advertir: al 100 % compara con un grupo de control anterior; para hacer rollback, agrega un guardrail con un umbral"
    )
    static let guardrailLacksTime = Phrase(
        en:
            "guardrail {0} cannot check step {1}: at 100 % it does not wait for data; give that step a hold time",
        es:
            "el guardrail {0} no puede revisar el paso {1}: al 100 % no espera datos; dale a ese paso un tiempo de espera"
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
            "the release can end before the guardrails check the users that step {0} adds: give that step a hold time",
        es:
            "el lanzamiento puede terminar antes de que los guardrails revisen a los usuarios que agrega el paso {0}: dale un tiempo de espera a ese paso"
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
    static let releaseRolledBack = Phrase(
        en: "release {0} of flag {1} was rolled back, so no release runs",
        es: "se hizo rollback del lanzamiento {0} del flag {1}, así que no hay ninguno en curso"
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
    static let alert = Phrase(en: "alert {0}", es: "la alerta {0}")
}
