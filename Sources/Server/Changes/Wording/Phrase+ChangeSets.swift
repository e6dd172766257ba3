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
    static let commandTakesNoBasis = Phrase(
        en: "this change checks no revision: omit If-Match, based_on or --if-revision",
        es: "este cambio no comprueba ninguna revisión: omite If-Match, based_on o --if-revision"
    )
    static let passesNewStop = Phrase(
        en:
            "the files turn flag {0} off for {1}, but {2} comes first; to change that, use flag off",
        es:
            "los archivos apagan el flag {0} para {1}, pero {2} va antes; para cambiarlo, usa flag off"
    )
    static let takesNoBasis = Phrase(
        en: "this request is not about one object, so it takes no based_on: omit it",
        es: "esta solicitud no trata de un solo objeto, así que no admite based_on: omítelo"
    )
    static let onceApproved = Phrase(en: "once approved, {0}", es: "una vez aprobado, {0}")
    static let noApprover = Phrase(
        en: "no member can approve this change",
        es: "ningún miembro puede aprobar este cambio"
    )
    static let tooFewApprovers = Phrase(
        en: "this change needs {0} approvals, but the members can give only {1}",
        es: "este cambio necesita {0} aprobaciones, pero los miembros solo pueden dar {1}"
    )
    static let inviteApprover = Phrase(
        en: "{0}: invite another release manager",
        es: "{0}: invita a otro release manager"
    )
    static let approversShareTokens = Phrase(
        en:
            "{0}: the approval of {1} does not count while one of the people involved created the other's token; invite them to sign in with a credential of their own",
        es:
            "{0}: la aprobación de {1} no cuenta mientras una de las personas implicadas haya creado el token de la otra; invítalas a entrar con una credencial propia"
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
