internal import Accounts
internal import Flags
internal import Markup
internal import Service

/// The reader's preferences, identity, permissions and session.
struct SettingsPage: PanelPage {
    let context: PanelContext

    init(_ context: PanelContext) { self.context = context }

    var contents: HTML {
        """
        <div class="head"><h1>\(self.title)</h1></div><div class="settings">
        <section><h2>\(self.say("Preferences", "Preferencias"))</h2>\(Preferences(context: self.context).html)</section>
        <section><h2>\(self.say("Identity and session", "Identidad y sesión"))</h2>
        <dl class="facts wide">\(each: self.identity + self.times, { "<div><dt>\($0.0)</dt><dd>\($0.1)</dd></div>" })</dl>
        <form class="acts" method="post" action="\(PanelAddress.link(["sign-out"]))">\
        \(if: !self.isRecentlySignedIn, self.renewalLink)\
        <button class="button">\(icon: .out)\(self.say("Sign out", "Salir"))</button></form></section>
        \(OwnCredentials(context: self.context).html)
        <section><h2>\(self.say("Your permissions here", "Tus permisos aquí"))</h2><ul>\(self.permissions)</ul></section></div>
        """
    }

    private var identity: [(String, HTML)] {
        let caller = self.context.caller
        let scope = [caller.authority.organization, caller.authority.environment].filter {
            !$0.isEmpty
        }.joined(separator: "/")
        let role = caller.authority.role(in: self.environment.environment)
        return [
            (
                self.say("Name in the audit log", "Nombre en la auditoría"),
                "<code>\(caller.actor)</code>"
            ),
            (self.say("Role here", "Rol aquí"), "\(self.name(of: role))"),
            (
                self.say("Access to", "Acceso a"),
                "\(scope.isEmpty ? self.say("All organizations", "Todas las organizaciones") : scope)"
            ),
        ]
    }

    private var times: [(String, HTML)] {
        guard let session = self.session else { return [] }
        let ends = [session.certificate?.expiresAt, self.context.caller.expiresAt].compactMap(
            \.self
        )
        let sensitive: HTML =
            self.isRecentlySignedIn
            ? "\(self.say("until", "hasta")) \(self.format.time(session.recentUntil))"
            : "\(self.say("after a new sign-in", "tras volver a entrar"))"
        return [
            (self.say("Credential", "Credencial"), "\(self.credential(of: session))"),
            (
                self.say("Signed in", "Inicio de la sesión"),
                self.format.time(session.openedAt)
            ),
            (
                self.say("Session ends", "Fin de la sesión"),
                self.format.time(ends.reduce(session.expiresAt, min))
            ),
            (self.say("Sensitive changes", "Cambios sensibles"), sensitive),
        ]
    }

    private func credential(of session: SignIn) -> String {
        if session.isByProvider { return self.say("Single sign-on", "Inicio de sesión único") }
        if session.isByAccount {
            let isPasskey = session.tokenHash.hasPrefix(SignIn.passkeyToken)
            return isPasskey ? "Passkey" : self.say("Password", "Contraseña")
        }
        if let serial = session.certificate?.serial {
            return self.say("Certificate ", "Certificado ") + serial
        }
        return self.context.caller.token.map { "Token \($0)" }
            ?? self.say("Token of the node's configuration", "Token de la configuración del nodo")
    }

    /// One permission stands for each role.
    private var permissions: [HTML] {
        [AccessAction.readReleases, .prepare, .release, .manageAccess, .manageCluster].map {
            right -> HTML in
            let advice = self.whoMay(right)
            return """
                <li>\(icon: advice == nil ? .check : .lock)<div>\(RoleGuide(context: self.context).permissions(of: right.leastRole))\
                \(if: advice != nil, "<small>\(advice ?? "")</small>")</div></li>
                """
        }
    }
}
