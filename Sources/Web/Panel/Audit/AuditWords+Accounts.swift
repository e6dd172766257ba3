internal import Accounts
internal import BanderaClientProtocol
internal import Flags

extension AuditSentence {
    /// The change of a person's invitation or credentials; `nil` for all other rows.
    var accountEvent: Account.Event? {
        let content = self.row.kind == Account.kind ? self.after : self.after.fields[Account.kind]
        guard ["member", Account.kind].contains(self.row.kind),
            case .string(let event)? = content?.fields["event"]
        else { return nil }
        return Account.Event(rawValue: event)
    }
}

extension AuditWords {
    /// The words between the actor and the owner of an account.
    static func verb(_ event: Account.Event) -> Text {
        switch event {
        case .invited: ("invited", "invitó a")
        case .withdrawn: ("withdrew the invitation of", "retiró la invitación de")
        case .accepted: ("accepted the invitation for", "aceptó la invitación para")
        case .reset:
            (
                "used an invitation to replace the credentials of",
                "usó una invitación para reemplazar las credenciales de"
            )
        case .passkeyAdded: ("added a passkey for", "agregó una passkey para")
        case .passkeyRemoved: ("removed a passkey of", "quitó una passkey de")
        case .passwordSet: ("set the password of", "definió la contraseña de")
        case .passwordRemoved: ("removed the password of", "quitó la contraseña de")
        }
    }
}
