internal import Flags

/// Notification channels.
extension Phrase {
    static let noChannel = Phrase(
        en: "the organization has no notification channel {0}",
        es: "la organización no tiene el canal de notificaciones {0}"
    )
    static let noChannelOwner = Phrase(
        en: "there is no organization {0}",
        es: "no existe la organización {0}"
    )
    static let channelExists = Phrase(
        en: "a channel with the name {0} already exists",
        es: "ya existe un canal con el nombre {0}"
    )
    static let tooManyChannels = Phrase(
        en: "an organization can have at most {0} channels; remove one first",
        es: "una organización puede tener {0} canales como máximo; elimina uno primero"
    )
    static let tooManyChannelTests = Phrase(
        en: "an organization can send {0} test messages per minute; try again in {1} s",
        es: "una organización puede enviar {0} mensajes de prueba por minuto; reintenta en {1} s"
    )
}
