package import Flags

/// Flags, variations and schemas.
extension Phrase {
    static let statusIsFinal = Phrase(
        en: "a flag that is {0} cannot become {1}, nor anything else",
        es: "un flag {0} no puede quedar {1} ni pasar a otro estado"
    )
    package static let illegalTransition = Phrase(
        en: "a flag that is {0} cannot become {1}, only {2}",
        es: "un flag {0} no puede quedar {1}, solo {2}"
    )
    package static let flag = Phrase(en: "flag {0}", es: "el flag {0}")
    package static let flagArchived = Phrase(
        en: "flag {0} in {1} is archived and cannot change any more",
        es: "el flag {0} de {1} está archivado y ya no puede cambiar"
    )
    package static let flagExists = Phrase(
        en: "flag {0} already exists in {1}",
        es: "el flag {0} ya existe en {1}"
    )
    package static let flagExistsArchived = Phrase(
        en: "flag {0} already exists in {1} and is archived",
        es: "el flag {0} ya existe en {1} y está archivado"
    )
    static let tooManyFlags = Phrase(
        en: "{0} has {1} flags, the most there may be",
        es: "el entorno {0} ya tiene el máximo de {1} flags"
    )
    static let flagIsPrerequisite = Phrase(
        en: "flag {0} is a prerequisite of flag {1}: change that first",
        es: "el flag {0} es prerrequisito del flag {1}: cambia eso primero"
    )
    static let futureRevision = Phrase(
        en: "revision {0} is in the future: name one that flag {1} had",
        es: "la revisión {0} aún no existe: elige una que haya tenido el flag {1}"
    )
    static let flagCompleted = Phrase(
        en: "flag {0} is completed and stays so: create another one",
        es: "el flag {0} está terminado de forma definitiva: crea otro"
    )
    static let completionNeedsRollback = Phrase(
        en: "flag {0} is completed: to undo that, roll it back to an earlier revision",
        es: "el flag {0} está terminado: para deshacerlo, restaura una revisión anterior"
    )
    static let flagCreatedLater = Phrase(
        en: "flag {0} was created at revision {1}, after revision {2}: name a later one",
        es: "el flag {0} se creó en la revisión {1}, después de la {2}: elige una posterior"
    )
    static let variationIsPrerequisite = Phrase(
        en: "flag {0} has variation {1} of flag {2} as a prerequisite: change that first",
        es: "el flag {0} tiene como prerrequisito la variación {1} del flag {2}: cambia eso primero"
    )
    package static let flagNotArchived = Phrase(
        en: "flag {0} in {1} is not archived: archive it first",
        es: "el flag {0} de {1} no está archivado: archívalo primero"
    )
    static let theScanOf = Phrase(en: "the scan of {0}", es: "el escaneo de {0}")
    static let scannedRepositories = Phrase(
        en: "scanned repositories in an environment",
        es: "repositorios escaneados en un entorno"
    )
    static let referenceBytes = Phrase(
        en: "bytes of code references in an organization",
        es: "bytes de referencias del código en una organización"
    )
    static let scanOf = Phrase(en: "scan of {0}", es: "un escaneo de {0}")
}
