internal import Flags

/// Members, tokens and permissions.
extension Phrase {
    static let tokenNoLongerValid = Phrase(
        en: "the token {0} was revoked, has expired, or is of a member that has gone",
        es: "el token {0} fue revocado, venció o es de un miembro eliminado"
    )
    static let roleMayNotGrant = Phrase(
        en: "the role {0} may not make anybody {1}",
        es: "el rol {0} no puede asignar el rol {1}"
    )
    static let member = Phrase(en: "member {0}", es: "el miembro {0}")
    static let membersOf = Phrase(en: "members of {0}", es: "miembros en {0}")
    static let tokenExceedsMember = Phrase(
        en: "member {0} is a {1}, so its token cannot be a {2}'s",
        es: "el miembro {0} es {1}, así que su token no puede ser de {2}"
    )
    static let tokenExists = Phrase(
        en: "token {0} already exists in {1}",
        es: "el token {0} ya existe en {1}"
    )
    static let tokensOf = Phrase(en: "tokens of {0}", es: "tokens en {0}")
    static let token = Phrase(en: "token {0}", es: "el token {0}")
    static let thePlatform = Phrase(en: "the platform", es: "la plataforma")
    static let resourceChanged = Phrase(
        en: "{0} was created, changed or removed meanwhile: look at it again",
        es: "{0} se creó, cambió o eliminó mientras tanto: revísalo de nuevo"
    )
    static let resourceTooLarge = Phrase(
        en: "a {0} can have at most {1} KiB",
        es: "un {0} puede tener como máximo {1} KiB"
    )
    static let resourceNameNotASCII = Phrase(
        en: "the ID {0} can only have printable ASCII characters",
        es: "el ID {0} solo puede tener caracteres ASCII imprimibles"
    )
    static let suchSignIn = Phrase(en: "such sign-in", es: "ese inicio de sesión")
}
