package import Flags

/// Refusals and warnings about idempotency keys.
extension Phrase {
    static let idempotencyKeyInvalid = Phrase(
        en: "an idempotency key must have 1 to {0} printable ASCII characters; use a UUID",
        es:
            "una clave de idempotencia debe tener de 1 a {0} caracteres ASCII imprimibles; usa un UUID"
    )
    static let idempotencyKeyReused = Phrase(
        en:
            "you have used this idempotency key for another request; repeat that request exactly, or use a new key",
        es:
            "ya usaste esta clave de idempotencia en otra solicitud; repite esa solicitud sin cambios o usa una clave nueva"
    )
    static let idempotencyNeedsUpgrade = Phrase(
        en:
            "some nodes run an earlier release that does not know idempotency keys; upgrade all nodes first, or send the request without a key",
        es:
            "algunos nodos ejecutan una versión anterior que no admite claves de idempotencia; actualiza todos los nodos primero o envía la solicitud sin clave"
    )
    static let firstAnswerLost = Phrase(
        en: "the change was made at revision {0}, but its answer cannot be read; do not repeat it",
        es:
            "el cambio se hizo en la revisión {0}, pero no se puede leer su respuesta; no lo repitas"
    )
    static let answerShortened = Phrase(
        en: "the lists of this repeated answer are shortened; the history has all changes",
        es:
            "las listas de esta respuesta repetida están abreviadas; el historial tiene todos los cambios"
    )
    static let linkNotKept = Phrase(
        en:
            "only the first answer had the link, because it is not stored; if you lack it, invite the member again with a new idempotency key",
        es:
            "solo la primera respuesta tenía el enlace, porque no se guarda; si no lo tienes, vuelve a invitar al miembro con una clave de idempotencia nueva"
    )
    package static let secretNotKept = Phrase(
        en:
            "only the first answer had the secret, because it is not stored; if you lack it, revoke the token and create another",
        es:
            "solo la primera respuesta tenía el secreto, porque no se guarda; si no lo tienes, revoca el token y crea otro"
    )
}
