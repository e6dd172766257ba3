package import Flags

/// Releases, proposals and approvals.
extension Phrase {
    static let proposal = Phrase(en: "proposal {0}", es: "la propuesta {0}")
    static let proposalApplied = Phrase(
        en: "proposal {0} is applied: nothing is left to decide",
        es: "la propuesta {0} ya se aplicó"
    )
    package static let approval = Phrase(
        en: "proposal {0}, approved by {1}",
        es: "propuesta {0}, aprobada por {1}"
    )
    package static let reasonWithApproval = Phrase(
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
            "{0}, who proposed this change, may no longer make it ({1}); somebody else can take it over",
        es: "{0}, quien propuso este cambio, ya no puede hacerlo ({1}); otra persona puede asumirlo"
    )
    static let proposalNeedsAuthor = Phrase(
        en: "{0}, who proposed this change, may no longer make it; somebody else can take it over",
        es: "{0}, quien propuso este cambio, ya no puede hacerlo; otra persona puede asumirlo"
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
    package static let changeNeedsApproval = Phrase(
        en:
            "{0} asks for {1} of every change of what users get: propose it, such as with 'bandera flag update --propose', and let others approve it",
        es:
            "el entorno {0} requiere {1} para cambiar lo que reciben los usuarios: propón el cambio para que otros lo aprueben"
    )
    package static let changeMustBeProposed = Phrase(
        en:
            "{0} asks for {1} of every change of what users get: propose it (in the command line, add --propose), and let others approve it",
        es:
            "el entorno {0} requiere {1} para cambiar lo que reciben los usuarios: propón el cambio (en la línea de comandos, agrega --propose) para que otros lo aprueben"
    )
    package static let oneApproval = Phrase(en: "an approval", es: "una aprobación")
    package static let approvalCount = Phrase(en: "{0} approvals", es: "{0} aprobaciones")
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
    package static let releaseNeedsServing = Phrase(
        en: "flag {0} is {1}: a release runs only while its flag is active and enabled",
        es:
            "el flag {0} está {1}: un lanzamiento solo avanza mientras su flag está activo y encendido"
    )
    static let releaseUnguarded = Phrase(
        en:
            "release {0} of flag {1} has no guardrails, and cannot get any: abort it, and start one with guardrails",
        es:
            "el lanzamiento {0} del flag {1} no tiene guardrails y no se le pueden agregar: abórtalo e inicia uno con guardrails"
    )
    static let lastGuardrailStays = Phrase(
        en:
            "release {0} of flag {1} must keep a guardrail: add the action warn to one that should not hold or stop the release",
        es:
            "el lanzamiento {0} del flag {1} debe conservar un guardrail: usa la acción warn en uno que no deba retener ni detener el lanzamiento"
    )
    static let tooManyPercentages = Phrase(
        en:
            "raising the percentages in the rules of flag {0} would exceed the limits of a flag: remove some, or move long lists into segments",
        es:
            "subir los porcentajes de las reglas del flag {0} superaría los límites de un flag: quita algunos o pasa las listas largas a segmentos"
    )
    package static let releaseRuns = Phrase(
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
    static let releaseRolledBack = Phrase(
        en: "release {0} of flag {1} was rolled back, so no release runs",
        es: "se hizo rollback del lanzamiento {0} del flag {1}, así que no hay ninguno en curso"
    )
    static let alert = Phrase(en: "alert {0}", es: "la alerta {0}")
}
