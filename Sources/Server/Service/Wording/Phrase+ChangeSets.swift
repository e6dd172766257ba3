internal import Flags

/// Plans of change sets.
extension Phrase {
    static let aboutObject = Phrase(en: "{0}: {1}", es: "{0}: {1}")
    static let fieldOf = Phrase(en: "{0} of {1}", es: "{1} ({0})")
    static let noChangeSet = Phrase(
        en: "there is no change set {0} in {1}",
        es: "no existe el conjunto de cambios {0} en {1}"
    )
    static let partsConflict = Phrase(
        en: "nothing was changed: changes {0} and {1} set {2} differently",
        es: "no se cambió nada: los cambios {0} y {1} definen {2} de forma distinta"
    )
    static let planOutdated = Phrase(
        en: "nothing was changed: the changes are no longer those of the plan; review them again",
        es: "no se cambió nada: los cambios ya no son los del plan; revísalos de nuevo"
    )
    static let timeZoneMissing = Phrase(
        en: "this node has no time zone {0}: install tzdata",
        es: "este nodo no tiene la zona horaria {0}: instala tzdata"
    )
    static let tokenExpiresFirst = Phrase(
        en:
            "your token expires at {0}, so the change will not run: schedule it with a token that lasts",
        es:
            "tu token vence el {0}, así que el cambio no se ejecutará: prográmalo con un token que dure más"
    )
}
