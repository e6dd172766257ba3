package import Flags

/// The reasons why a waiting change does not run.
extension Phrase {
    package static let approvalsLapsed = Phrase(
        en: "it has only {0} of {1} valid approvals",
        es: "solo tiene {0} de {1} aprobaciones válidas"
    )
    static let stepApprovalLapsed = Phrase(
        en: "an approval of the current step is no longer valid",
        es: "una aprobación del paso actual ya no es válida"
    )
    package static let releaseHeld = Phrase(
        en: "The release of {0} is paused: {1}. It continues when somebody resumes it.",
        es: "El lanzamiento de {0} está en pausa: {1}. Continúa cuando alguien lo reanude."
    )
    package static let prerequisiteIsOff = Phrase(
        en: "its prerequisite {0} is off",
        es: "su prerrequisito {0} está apagado"
    )
    package static let stoppedByEarlier = Phrase(
        en: "an earlier schedule changes {0} in a way that conflicts with it",
        es: "un cambio programado antes modifica {0} de forma incompatible"
    )
    static let noLongerPossible = Phrase(
        en: "one of its changes is no longer possible",
        es: "uno de sus cambios ya no es posible"
    )
    package static let replacedBy = Phrase(
        en: "replaced by change set {0}",
        es: "reemplazado por el conjunto de cambios {0}"
    )
    static let orphansSchedule = Phrase(
        en:
            "with this, flag {0} would not follow change set {1}, which edits segment {2}: cancel that schedule and make it again afterwards, or wait until it has run",
        es:
            "con esto, el flag {0} no seguiría el conjunto de cambios {1}, que edita el segmento {2}: cancela ese cambio programado y repítelo después, o espera a que se ejecute"
    )
    package static let noLongerWaits = Phrase(
        en: "{0} is not the ID of an open proposal or a scheduled change",
        es: "{0} no es el ID de una propuesta abierta ni de un cambio programado"
    )
    static let tooFewReviewers = Phrase(
        en:
            "{0} cannot require more approvals ({1}) than the other members can give ({2}): add release managers first",
        es:
            "{0} no puede requerir más aprobaciones ({1}) de las que pueden dar los demás miembros ({2}): agrega release managers primero"
    )
}
