package import Flags

/// Steps of releases, and approvals.
extension Phrase {
    package static let somebodyElseMust = Phrase(
        en: "{0}: somebody else must {1}",
        es: "{0}: otra persona debe {1}"
    )
    static let mayBeOnePerson = Phrase(
        en:
            "{0} uses a token that {1} created, directly or through others, so both may be one person, who {2}",
        es:
            "{0} usa un token que creó {1}, directamente o a través de otros, así que podrían ser la misma persona, que {2}"
    )
    static let proposedThisChange = Phrase(en: "proposed this change", es: "propuso este cambio")
    static let toApprove = Phrase(en: "approve it", es: "aprobarlo")
    static let proposalApprovedBefore = Phrase(
        en: "{0} has approved proposal {1} before",
        es: "{0} ya aprobó la propuesta {1}"
    )
    static let position = Phrase(en: "{0} of {1}", es: "{0} de {1}")
    static let wrongStep = Phrase(
        en: "the release of {0} is at step {1} by now, not at {2}: look at it again",
        es: "el lanzamiento de {0} ya está en el paso {1}, no en el {2}: revísalo de nuevo"
    )
    static let wrongReleaseState = Phrase(
        en: "the release of {0} is {1}, so there is nothing to {2}",
        es: "el lanzamiento de {0} está {1}, así que no se puede {2}"
    )
    static let resumeFirst = Phrase(en: "{0}: resume it first", es: "{0}: reanúdalo primero")
    static let running = Phrase(en: "running", es: "en curso")
    static let aborted = Phrase(en: "aborted", es: "abortado")
    static let toAdvance = Phrase(en: "advance", es: "avanzar")
    static let toPause = Phrase(en: "pause", es: "pausar")
    static let toResume = Phrase(en: "resume", es: "reanudar")
    static let toSkip = Phrase(en: "skip", es: "saltar el paso")
    static let toAbort = Phrase(en: "abort", es: "abortar")
    static let toChange = Phrase(en: "change", es: "cambiar")
    static let startedRelease = Phrase(
        en: "started the release of {0}",
        es: "inició el lanzamiento de {0}"
    )
    static let enoughApprovals = Phrase(
        en: "step {0} of the release of {1} needs no more approvals",
        es: "el paso {0} del lanzamiento de {1} no necesita más aprobaciones"
    )
    static let approveOrSkip = Phrase(
        en: "approve or skip step {0}",
        es: "aprobar o saltar el paso {0}"
    )
    static let approvalsMissing = Phrase(
        en:
            "step {0} of the release of {1} lacks {2} approvals: whoever skips it stands for one, so others must approve it first",
        es:
            "al paso {0} del lanzamiento de {1} le faltan {2} aprobaciones: saltarlo cuenta como una, así que otras personas deben aprobarlo primero"
    )
    static let stepApprovedBefore = Phrase(
        en: "{0} has approved step {1} of the release of {2} before",
        es: "{0} ya aprobó el paso {1} del lanzamiento de {2}"
    )
    static let personAs = Phrase(en: "{0}, as {1},", es: "{0}, como {1},")
}
