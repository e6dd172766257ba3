package import Flags

/// Change sets.
extension Phrase {
    package static let changeSet = Phrase(en: "change set {0}", es: "el conjunto de cambios {0}")
    /// Marks names of fields, separated by commas, so that a page can show their labels.
    package static let fieldNames = Phrase(en: "{0}", es: "{0}")
    package static let objectIn = Phrase(en: "{0} in {1}", es: "{0} en {1}")
    package static let inPart = Phrase(
        en: "nothing was changed, because of change {0} of {1} ({2}): {3}",
        es: "no se cambió nada, a causa del cambio {0} de {1} ({2}): {3}"
    )
    static let notInChangeSet = Phrase(
        en: "\"{0}\" cannot be scheduled or be part of a change set: do it by itself",
        es: "\"{0}\" no se puede programar ni incluir en un conjunto de cambios: hazlo por separado"
    )
    static let otherOrganization = Phrase(
        en: "a change set of {0} cannot change another organization",
        es: "un conjunto de cambios de {0} no puede cambiar otra organización"
    )
    static let changeSetTooLarge = Phrase(
        en: "a change set can have at most {0} changes and {1} MiB: split it",
        es: "un conjunto de cambios admite como máximo {0} cambios y {1} MiB: divídelo"
    )
    static let tooManyChangeSets = Phrase(
        en:
            "{0} can have at most {1} change sets and {2} MiB that are proposed or scheduled: cancel some",
        es:
            "{0} admite como máximo {1} conjuntos de cambios y {2} MiB propuestos o programados: cancela algunos"
    )
    package static let stagingLost = Phrase(
        en: "the change set was interrupted, and nothing was changed: send it again",
        es: "el conjunto de cambios se interrumpió y no se cambió nada: envíalo de nuevo"
    )
    static let revisionsNotReserved = Phrase(
        en: "the node did not know the size of the change set yet: try again",
        es: "el nodo aún no conocía el tamaño del conjunto de cambios: vuelve a intentarlo"
    )
    static let scheduledInPast = Phrase(
        en: "the time {0} has passed; it is now {1}",
        es: "la hora {0} ya pasó; ahora es {1}"
    )
    static let scheduledTooLate = Phrase(
        en: "the time {0} is more than {1} days ahead",
        es: "faltan más de {1} días para la hora {0}"
    )
    package static let notApprovedInTime = Phrase(
        en: "it was not approved in time",
        es: "no se aprobó a tiempo"
    )
    package static let authorLostRight = Phrase(
        en: "its author, {0}, may no longer make changes",
        es: "su autor, {0}, ya no puede hacer cambios"
    )
    package static let changeSetFailed = Phrase(
        en: "Change set {0}, scheduled for {1}, does not run: {2}",
        es: "El conjunto de cambios {0}, programado para {1}, no se ejecuta: {2}"
    )
    static let changeSetApplied = Phrase(
        en: "change set {0} was already applied: undo it instead",
        es: "el conjunto de cambios {0} ya se aplicó: deshazlo en su lugar"
    )
    static let successorWaits = Phrase(
        en: "change set {0} was replaced by change set {1}, which still waits; to stop that: {2}",
        es:
            "el conjunto de cambios {0} fue reemplazado por el conjunto {1}, que aún espera; para detenerlo: {2}"
    )
    static let successorHasRun = Phrase(
        en: "change set {0} was replaced by change set {1}, which was applied",
        es: "el conjunto de cambios {0} fue reemplazado por el conjunto {1}, que ya se aplicó"
    )
    static let changeSetEnded = Phrase(
        en: "change set {0} has failed, and will not run",
        es: "el conjunto de cambios {0} falló y no se ejecutará"
    )
    static let approvedAndScheduled = Phrase(
        en:
            "proposal {0} is approved and waits for its time: cancel its change set instead (in the command line, 'bandera schedule cancel {1}')",
        es:
            "la propuesta {0} está aprobada y espera su hora: cancela su conjunto de cambios (en la línea de comandos, 'bandera schedule cancel {1}')"
    )
    static let changeSetCancelled = Phrase(
        en: "change set {0} was cancelled, and will not run",
        es: "el conjunto de cambios {0} se canceló y no se ejecutará"
    )
    package static let conflictRollback = Phrase(
        en: "{0} rolled back {1} at revision {2}",
        es: "{0} revirtió {1} en la revisión {2}"
    )
    package static let conflictObject = Phrase(
        en: "{0} changed {1} at revision {2}",
        es: "{0} cambió {1} en la revisión {2}"
    )
    package static let conflictFields = Phrase(
        en: "{0} changed {3} of {1} at revision {2}",
        es: "{0} cambió {1} ({3}) en la revisión {2}"
    )
    static let beyondMergeLimit = Phrase(
        en: "{0} (one change cannot be merged into so many waiting ones of that size)",
        es: "{0} (un cambio no se puede combinar con tantos cambios pendientes de ese tamaño)"
    )
    static let oppositeEdits = Phrase(
        en: "{0} (the two do the opposite for {1})",
        es: "{0} (los dos hacen lo contrario con {1})"
    )
    package static let segmentHasAttribute = Phrase(
        en: "segment {0} lists values of {1}: use another segment for another attribute",
        es: "el segmento {0} contiene valores de {1}: usa otro segmento para otro atributo"
    )
    package static let tooManyListEdits = Phrase(
        en:
            "the edits of lists that are scheduled before this time store more than {0} IDs again: cancel some, or put their IDs into one",
        es:
            "las ediciones de listas programadas antes de esta hora vuelven a guardar más de {0} ID: cancela algunas o reúne sus ID en una"
    )
    static let earlierSetEnded = Phrase(
        en: "it was reviewed with the results of change set {0}, which does not run",
        es: "se revisó con los resultados del conjunto de cambios {0}, que no se ejecuta"
    )
    static let earlierSetNotShown = Phrase(
        en:
            "change set {0} changes {1} first, but would fail now: if it runs, the result differs from this plan",
        es:
            "el conjunto de cambios {0} cambia {1} antes, pero ahora fallaría: si se ejecuta, el resultado difiere de este plan"
    )
    static let missedBeforeRecovery = Phrase(
        en:
            "its time passed before the cluster was restored: schedule it again if it is still wanted",
        es: "su hora pasó antes de restaurar el clúster: vuelve a programarlo si aún hace falta"
    )
    package static let endedForSwitch = Phrase(
        en:
            "the end date of flag {0} has passed by then, so nobody would get it; change that date first",
        es:
            "la fecha de fin del flag {0} ya habrá pasado, así que nadie lo recibiría; cambia antes esa fecha"
    )
    static let offForSwitch = Phrase(
        en: "flag {0} is off by then, and this only adds users to a flag that is on",
        es:
            "el flag {0} está desactivado para entonces, y esto solo añade usuarios a un flag activado"
    )
    static let switchPassesStop = Phrase(
        en: "its companies would pass an exception of flag {0}",
        es: "sus empresas pasarían por delante de una excepción del flag {0}"
    )
    static let withEarlierParts = Phrase(
        en: "with the changes before it, {0}",
        es: "con los cambios anteriores, {0}"
    )
    static let tooManyOverrideChanges = Phrase(
        en:
            "the change set changes flags with many overrides too often: list the changes of each flag together, or split it",
        es:
            "el conjunto cambia demasiadas veces flags con muchos overrides: agrupa los cambios de cada flag, o divídelo"
    )
    static let homeOfChangeSet = Phrase(
        en: "change set {0} waits in {1}, and also changes other things: cancel it first",
        es:
            "el conjunto de cambios {0} espera en {1} y también cambia otras cosas: cancélalo primero"
    )
    static let emptyComment = Phrase(en: "the comment is empty", es: "el comentario está vacío")
    static let commentsOn = Phrase(en: "comments on {0}", es: "comentarios sobre {0}")
}
