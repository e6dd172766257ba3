internal import Flags

/// Titles of messages about approvals.
extension Phrase {
    static let approvalTitle = Phrase(en: "{0}: {1} in {2}", es: "{0}: {1} en {2}")
    static let approvalRequested = Phrase(en: "Approval requested", es: "Aprobación solicitada")
    static let requestApproved = Phrase(en: "Request approved", es: "Solicitud aprobada")
    static let requestRejected = Phrase(en: "Request rejected", es: "Solicitud rechazada")
    static let requestWithdrawn = Phrase(en: "Request withdrawn", es: "Solicitud retirada")
    static let requestCancelled = Phrase(en: "Request cancelled", es: "Solicitud cancelada")
    static let stepToApprove = Phrase(
        en: "step {0} of the release of flag {1}",
        es: "paso {0} del lanzamiento del flag {1}"
    )
    static let proposalToApprove = Phrase(en: "proposal {0} ({1})", es: "propuesta {0} ({1})")
    static let proposedSet = Phrase(en: "a change set", es: "un conjunto de cambios")
    static let proposedSettings = Phrase(
        en: "settings of the environment",
        es: "configuración del entorno"
    )
    static let proposedRelease = Phrase(en: "release of flag {0}", es: "lanzamiento del flag {0}")
    static let proposedExperiment = Phrase(
        en: "experiment on flag {0}",
        es: "experimento con el flag {0}"
    )
}
