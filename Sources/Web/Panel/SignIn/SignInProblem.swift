internal import Accounts
internal import Flags
internal import Markup

/// Why signing in or out has failed.
enum SignInProblem: Error {
    case wrongToken, applicationToken, deadLink
    case noProvider, providerFailed, staleAttempt, declined
    case noMember(String)
    case unavailable, upgrading, notSignedOut, tooFrequent
    case wrongPasskey, wrongPassword, identityEnded, concurrent
    case delayed(seconds: Int64)
    /// `nil` if the cluster does not know the link.
    case deadInvitation(Invitation.State?)
    case notRecent, needsInvitation
    case passkeyNotSaved, tooManyPasskeys, lastCredential
    case weakPassword, differentPasswords, wrongCode, wrongCurrentPassword

    var status: Int {
        switch self {
        case .noProvider: 404
        case .tooFrequent, .delayed: 429
        case .concurrent: 409
        case .deadInvitation: 410
        case .needsInvitation: 403
        case .passkeyNotSaved, .tooManyPasskeys, .lastCredential: 400
        case .weakPassword, .differentPasswords, .wrongCode: 400
        case .providerFailed: 502
        case .unavailable, .upgrading, .notSignedOut: 503
        default: 401
        }
    }

    func text(in language: Language) -> String {
        let (english, spanish) = self.texts
        return language.either(english, spanish)
    }

    private var texts: (String, String) {
        switch self {
        case .wrongToken:
            (
                "This token is unknown, expired or revoked. Check it, or ask your administrator for a new one.",
                "Este token no existe, venció o fue revocado. Revísalo o pide otro a tu administrador."
            )
        case .applicationToken:
            (
                "This token belongs to an application. Use your personal token.",
                "Este token es de una aplicación. Usa tu token personal."
            )
        case .deadLink:
            (
                "This link was already used or has expired. Run “bandera panel” for a new one.",
                "Este enlace ya se usó o venció. Ejecuta «bandera panel» para obtener otro."
            )
        case .noProvider:
            (
                "Single sign-on is not set up for this name. Check the name, or use a token.",
                "No hay inicio de sesión único para este nombre. Revísalo o usa un token."
            )
        case .providerFailed:
            (
                "Single sign-on failed. Try again; operators find the cause in the node's log.",
                "El inicio de sesión único falló. Reintenta; los operadores ven la causa en el log del nodo."
            )
        case .staleAttempt:
            (
                "This sign-in has expired, or began in another browser. Start again.",
                "Este inicio de sesión venció o empezó en otro navegador. Empieza de nuevo."
            )
        case .declined:
            (
                "Your identity provider did not grant access. Try again, or ask your administrator.",
                "Tu proveedor de identidad no concedió el acceso. Reintenta o consulta a tu administrador."
            )
        case .noMember(let name):
            (
                "\(name) is not a member of this organization. Ask your administrator to add you.",
                "\(name) no es miembro de esta organización. Pide a tu administrador que te agregue."
            )
        case .unavailable:
            (
                "The cluster did not answer. Signing in needs a majority of the nodes; try again.",
                "El clúster no respondió. Para entrar se necesita la mayoría de los nodos; reintenta."
            )
        case .tooFrequent:
            (
                "Too many sign-ins. Try again in a few seconds.",
                "Demasiados inicios de sesión. Reintenta en unos segundos."
            )
        case .upgrading:
            (
                "Some nodes run an earlier release. You can sign in after all nodes are upgraded.",
                "Algunos nodos ejecutan una versión anterior. Podrás entrar cuando todos estén actualizados."
            )
        case .notSignedOut:
            (
                "This browser is signed out, but the cluster did not confirm it. The session expires within 12 hours.",
                "Este navegador cerró la sesión, pero el clúster no lo confirmó. La sesión vence en 12 horas o menos."
            )
        default: self.accountTexts
        }
    }

    private var accountTexts: (String, String) {
        switch self {
        case .wrongPasskey:
            (
                "This passkey was not accepted. Try again; if it was removed or replaced, ask your administrator for an invitation.",
                "No se aceptó esta passkey. Reintenta; si se quitó o se reemplazó, pide una invitación a tu administrador."
            )
        case .wrongPassword:
            (
                "The organization, name, password or code is wrong. A code works once: wait for the next one.",
                "La organización, el nombre, la contraseña o el código es incorrecto. Un código sirve una vez: espera el siguiente."
            )
        case .delayed(let seconds):
            (
                "Too many failed attempts. Try again in \(seconds < 120 ? "\(seconds) s" : "\(seconds / 60 + 1) min"), or use a passkey.",
                "Demasiados intentos fallidos. Reintenta en \(seconds < 120 ? "\(seconds) s" : "\(seconds / 60 + 1) min") o usa una passkey."
            )
        case .identityEnded:
            (
                "The operator certificate or token behind this credential has expired or was revoked. Run “bandera panel”, and add a new credential.",
                "El certificado o token de operador de esta credencial venció o fue revocado. Ejecuta «bandera panel» y agrega otra credencial."
            )
        case .deadInvitation(.used?):
            (
                "This invitation was already used. Sign in below. If you did not use it, ask your administrator for a new one now.",
                "Esta invitación ya se usó. Entra aquí abajo. Si no fuiste tú, pide otra a tu administrador de inmediato."
            )
        case .deadInvitation(.expired?):
            (
                "This invitation has expired. Ask your administrator for a new one.",
                "Esta invitación venció. Pide otra a tu administrador."
            )
        case .deadInvitation(.withdrawn?):
            (
                "This invitation was withdrawn. Ask your administrator for a new one.",
                "Esta invitación se retiró. Pide otra a tu administrador."
            )
        case .deadInvitation:
            (
                "This invitation is incomplete or no longer valid. Open your newest link, or ask your administrator for a new one.",
                "Esta invitación está incompleta o ya no es válida. Abre tu enlace más reciente o pide otro a tu administrador."
            )
        case .notRecent:
            (
                "Sign in again to change your passkeys or password.",
                "Vuelve a entrar para cambiar tus passkeys o tu contraseña."
            )
        case .needsInvitation:
            (
                "A token or single sign-on cannot add a passkey or password. For your first one, ask an administrator for an invitation.",
                "Un token o el inicio de sesión único no pueden agregar una passkey o contraseña. Para la primera, pide una invitación a un administrador."
            )
        default: self.setupTexts
        }
    }

    private var setupTexts: (String, String) {
        let (least, most) = (Password.lengths.lowerBound, Password.lengths.upperBound)
        return switch self {
        case .passkeyNotSaved:
            (
                "The passkey was not saved. Try again, or use a password.",
                "La passkey no se guardó. Reintenta o usa una contraseña."
            )
        case .tooManyPasskeys:
            (
                "You already have \(Account.passkeysMax) passkeys. Remove one first.",
                "Ya tienes \(Account.passkeysMax) passkeys. Quita una primero."
            )
        case .lastCredential:
            (
                "This is your only credential. Add another one first.",
                "Es tu única credencial. Agrega otra primero."
            )
        case .weakPassword:
            (
                "Choose a password of \(least) to \(most) characters that is not your name, a repetition or a row of keys.",
                "Elige una contraseña de \(least) a \(most) caracteres que no sea tu nombre, una repetición ni una fila de teclas."
            )
        case .differentPasswords:
            (
                "The two passwords differ. Enter them again.",
                "Las dos contraseñas no coinciden. Escríbelas de nuevo."
            )
        case .wrongCode:
            (
                "The code is wrong. Check the clock of your device, and enter the current code.",
                "El código es incorrecto. Revisa el reloj de tu dispositivo y escribe el código actual."
            )
        case .wrongCurrentPassword:
            ("The current password is wrong.", "La contraseña actual es incorrecta.")
        default:
            (
                "Your account changed at the same moment. Try again.",
                "Tu cuenta cambió en ese mismo momento. Reintenta."
            )
        }
    }
}
