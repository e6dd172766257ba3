internal import Flags

/// Refusals of an organization's channels.
extension Phrase {
    static let theOperator = Phrase(
        en: "the operator of the cluster",
        es: "quien opera el clúster"
    )
    static let theOperatorAt = Phrase(
        en: "the operator of the cluster ({0})",
        es: "quien opera el clúster ({0})"
    )
    static let channelName = Phrase(
        en: "the name must have 1 to {0} letters without accents, digits, - or _",
        es: "el nombre debe tener de 1 a {0} letras sin acentos, dígitos, - o _"
    )
    static let channelKind = Phrase(
        en: "the kind must be webhook, slack or email",
        es: "el tipo debe ser webhook, slack o email"
    )
    static let channelLanguage = Phrase(
        en: "the language must be en or es",
        es: "el idioma debe ser en o es"
    )
    static let channelURL = Phrase(
        en:
            "the URL must be like https://hooks.example.com/path, without a user, and have at most 2,048 characters",
        es:
            "la URL debe ser como https://hooks.example.com/ruta, sin usuario, y tener 2048 caracteres como máximo"
    )
    static let hostNotAllowed = Phrase(
        en: "channels may not send to {0}; ask {1} to allow it",
        es: "los canales no pueden enviar a {0}; pide a {1} que lo permita"
    )
    static let channelSecret = Phrase(
        en:
            "the signing secret must be at least {0} bytes in Base64, and have at most {1} characters",
        es:
            "el secreto de firma debe ser de al menos {0} bytes en Base64, y tener {1} caracteres como máximo"
    )
    static let noMailServer = Phrase(
        en: "this cluster has no mail server for organizations; ask {0} to configure one",
        es:
            "este clúster no tiene un servidor de correo para las organizaciones; pide a {0} que configure uno"
    )
    static let recipientCount = Phrase(
        en: "an e-mail channel needs 1 to {0} recipients",
        es: "un canal de correo necesita de 1 a {0} destinatarios"
    )
    static let notMailAddress = Phrase(
        en: "{0} is not an address such as ops@example.com",
        es: "{0} no es una dirección como ops@example.com"
    )
    static let channelEvent = Phrase(
        en: "there is no event {0}; use one of: {1}",
        es: "no existe el evento {0}; usa uno de estos: {1}"
    )
    static let channelEnvironment = Phrase(
        en: "the organization has no environment {0}",
        es: "la organización no tiene el entorno {0}"
    )
    static let channelSettingUnused = Phrase(
        en: "a channel of the kind {0} has no {1}",
        es: "un canal de tipo {0} no lleva {1}"
    )
}

/// Causes of failed deliveries.
extension Phrase {
    static let causeNotAllowed = Phrase(
        en: "The address is private or blocked. Ask the operator of the cluster to allow it.",
        es:
            "La dirección es privada o está bloqueada. Pide a quien opera el clúster que la permita."
    )
    static let causeNoMailServer = Phrase(
        en: "There is no mail server. Ask the operator of the cluster to configure one.",
        es: "No hay un servidor de correo. Pide a quien opera el clúster que configure uno."
    )
    static let causeExpired = Phrase(
        en: "It could not be delivered within 24 hours.",
        es: "No se pudo entregar en 24 horas."
    )
    static let causeUnknownHost = Phrase(
        en: "The host name was not found.",
        es: "No se encontró el nombre del host."
    )
    static let causeTimeout = Phrase(
        en: "The receiver did not answer within 10 seconds.",
        es: "El receptor no respondió en 10 segundos."
    )
    static let causeTLS = Phrase(
        en: "The secure connection failed. Check the receiver's certificate.",
        es: "Falló la conexión segura. Revisa el certificado del receptor."
    )
    static let causeNoConnection = Phrase(
        en: "The receiver did not accept the connection.",
        es: "El receptor no aceptó la conexión."
    )
    static let causeMailLogin = Phrase(
        en: "The mail server refused the cluster's password. Tell the operator of the cluster.",
        es:
            "El servidor de correo rechazó la contraseña del clúster. Avisa a quien opera el clúster."
    )
    static let causeMailRefused = Phrase(
        en: "The mail server refused the message or a recipient ({0}).",
        es: "El servidor de correo rechazó el mensaje o un destinatario ({0})."
    )
    static let causeRedirect = Phrase(
        en: "The receiver redirects (HTTP {0}). Enter the final URL.",
        es: "El receptor redirige (HTTP {0}). Escribe la URL final."
    )
    static let causeUnauthorized = Phrase(
        en: "The receiver denied access (HTTP {0}). Check the URL and the secret.",
        es: "El receptor negó el acceso (HTTP {0}). Revisa la URL y el secreto."
    )
    static let causeNotFound = Phrase(
        en: "The receiver does not know this URL (HTTP {0}).",
        es: "El receptor no conoce esta URL (HTTP {0})."
    )
    static let causeThrottled = Phrase(
        en: "The receiver gets too many messages (HTTP {0}).",
        es: "El receptor recibe demasiados mensajes (HTTP {0})."
    )
    static let causeServerError = Phrase(
        en: "The receiver had an error (HTTP {0}).",
        es: "El receptor tuvo un error (HTTP {0})."
    )
    static let causeRejected = Phrase(
        en: "The receiver rejected the message (HTTP {0}).",
        es: "El receptor rechazó el mensaje (HTTP {0})."
    )
    static let causeBroken = Phrase(
        en: "The connection ended without a valid answer.",
        es: "La conexión terminó sin una respuesta válida."
    )
}
