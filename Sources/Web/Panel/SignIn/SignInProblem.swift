internal import Flags
internal import Markup

/// Why signing in or out has failed.
enum SignInProblem: Error {
    case wrongToken, applicationToken, deadLink
    case noProvider, providerFailed, staleAttempt, declined
    case noMember(String)
    case unavailable, upgrading, notSignedOut, tooFrequent

    var status: Int {
        switch self {
        case .noProvider: 404
        case .tooFrequent: 429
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
        }
    }
}
