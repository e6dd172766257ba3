internal import Flags

/// Refusals of invitations.
extension Phrase {
    static let noMemberToInvite = Phrase(
        en: "{0} is not a member of {1}; add the member first",
        es: "{0} no es miembro de {1}; agrégalo primero"
    )
    static let memberOutranksInviter = Phrase(
        en: "{0} has more permissions than you; ask a super admin",
        es: "{0} tiene más permisos que tú; pídeselo a un superadministrador"
    )
    static let noOpenInvitation = Phrase(
        en: "{0} has no unused invitation; if somebody else used it, invite the member again",
        es:
            "{0} no tiene una invitación sin usar; si la usó otra persona, vuelve a invitar al miembro"
    )
    static let signInLinkNeedsPerson = Phrase(
        en: "a sign-in link needs a person's token or an operator's certificate",
        es:
            "un enlace de inicio de sesión requiere el token de una persona o el certificado de un operador"
    )
}
