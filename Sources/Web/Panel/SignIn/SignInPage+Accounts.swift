internal import Accounts
internal import BanderaCrypto
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The forms of passkeys and passwords.
extension SignInPage {
    /// The part of the sign-in page for a passkey, and that for a password.
    var accountForms: HTML {
        let typed = self.route.typed
        let remembered =
            typed.has("organization")
            ? typed["organization"]
            : self.route.next.organization ?? self.route.visit[.organization]
        let organization =
            self.organization.map { HTML.hidden([("organization", $0.id)]) }
            ?? .field(
                self.say("Organization", "Organización"),
                "organization",
                remembered,
                "autocapitalize=\"none\"",
                hint: self.say(
                    "Its ID. Operators leave it empty.",
                    "Su ID. Los operadores lo dejan vacío."
                )
            )
        let passkey = self.passkeyForm(
            self.say("Use a passkey", "Usar una passkey"),
            steps: (["options"], ["passkey"]),
            isFirst: self.provider == nil
        )
        let isFirst = self.provider == nil && self.route.visit.origin.passkeyObstacle != nil
        return """
            \(passkey)<form method="post" action="\(self.route.next.signIn(["password"]))">\(organization)
            <label class="field">\(self.say("Name or email", "Nombre o correo"))\
            <input name="username" value="\(typed["username"])" required autocomplete="username" autocapitalize="none"></label>
            \(self.passwordField(self.say("Password", "Contraseña"), "password"))\(self.codeField)
            <button class="button\(if: isFirst, " go")">\(self.say("Sign in with password", "Entrar con contraseña"))</button></form>
            <details class="other"><summary>\(self.say("I lost my passkey or password", "Perdí mi passkey o mi contraseña"))</summary>
            <p>\(self.say(
                "Ask an administrator of your organization for a new invitation. It replaces all your credentials.",
                "Pide una invitación nueva a un administrador de tu organización. Reemplaza todas tus credenciales."
            ))</p></details>
            """
    }

    /// The page of an invitation, which also adds a credential to one's own account.
    func setup(_ setup: AccountSetup, _ totp: TOTP, _ problem: SignInProblem? = nil) -> WebResponse
    {
        let (account, isInvited) = (setup.account, !setup.code.isEmpty)
        let code = isInvited ? [("code", setup.code)] : []
        // Single sign-on would leave lost credentials in place.
        let hasProvider =
            isInvited && account.credentials.isEmpty
            && self.route.backend.settings.providers[account.organization] != nil
        let label = HTML.field(
            self.say("Name of the passkey (optional)", "Nombre de la passkey (opcional)"),
            "label",
            "",
            "maxlength=\"\(PanelLimits.passkeyLabelLettersMax)\" placeholder=\"\(self.say("Work laptop", "Laptop del trabajo"))\""
        )
        let passkey = self.passkeyForm(
            self.say("Create a passkey", "Crear una passkey"),
            steps: (["setup", "options"], ["setup", "passkey"]),
            isFirst: !hasProvider,
            fields: "\(HTML.hidden(code))\(if: !isInvited, label)"
        )
        let isOpen = self.route.visit.origin.passkeyObstacle != nil || self.route.typed.has("seed")
        let contents: HTML = """
            <p>\(self.introduction(setup))</p>\(self.alert(problem))
            \(if: hasProvider, self.providerButton(account.organization))\(passkey)
            <details class="other" data-fallback\(if: isOpen, " open")>\
            <summary>\(self.say("Use a password and an authenticator app", "Usar una contraseña y una app de autenticación"))</summary>
            <form method="post" action="\(self.route.next.signIn(["setup", "password"]))">\
            \(HTML.hidden(code + [("seed", Base64Address.encode(totp.seed))]))
            \(self.newPasswordFields(account))\(self.enrollment(totp, of: account))\(self.codeField)
            <button class="button">\(self.say("Save password", "Guardar contraseña"))</button></form></details>
            \(if: !isInvited, self.backLink)\(self.otherLanguage(["setup"], code))
            """
        let name = setup.view.organizationName(of: account)
        let title =
            isInvited
            ? self.say("Join \(name)", "Únete a \(name)")
            : self.say("Add a passkey or password", "Agregar una passkey o contraseña")
        return self.response(title, contents, status: problem?.status ?? 200)
    }

    func passwordChange(_ setup: AccountSetup, _ problem: SignInProblem? = nil) -> WebResponse {
        let title = self.say("Change password", "Cambiar la contraseña")
        let contents: HTML = """
            <p>\(self.say(
                "Your authenticator app stays the same. Other sessions that began with the old password end.",
                "Tu app de autenticación no cambia. Terminan las demás sesiones iniciadas con la contraseña anterior."
            ))</p>\(self.alert(problem))
            <form method="post" action="\(self.route.next.signIn(["setup", "change"]))">
            \(self.passwordField(self.say("Current password", "Contraseña actual"), "password"))
            \(self.newPasswordFields(setup.account))<button class="button go">\(title)</button></form>\(self.backLink)
            """
        return self.response(title, contents, status: problem?.status ?? 200)
    }

    private var backLink: HTML {
        "<p class=\"other\"><a href=\"\(self.route.next.link)\">\(self.say("Back to the panel", "Volver al panel"))</a></p>"
    }

    private func introduction(_ setup: AccountSetup) -> HTML {
        let account = setup.account
        let who: HTML =
            "\(self.say("Choose how you sign in as", "Elige cómo entrarás como")) <b>\(account.name)</b>"
        guard !account.organization.isEmpty else {
            return """
                \(who). \(self.say(
                    "It works as long as your operator certificate or token is valid.",
                    "Funciona mientras tu certificado o token de operador sea válido."
                ))
                """
        }
        let replaces = self.say(
            "This replaces your earlier passkeys and password, and ends your sessions.",
            "Esto reemplaza tus passkeys y tu contraseña anteriores, y termina tus sesiones."
        )
        return """
            \(who) (\(self.say("organization", "organización")) <b>\(account.organization)</b>).\
            \(if: !setup.code.isEmpty && !account.credentials.isEmpty, " \(replaces)")
            """
    }

    /// The button that `passkey.js` handles, or the reason why passkeys cannot work at this address.
    private func passkeyForm(
        _ label: String,
        steps: (options: [String], action: [String]),
        isFirst: Bool,
        fields: HTML = ""
    ) -> HTML {
        if let obstacle = self.route.visit.origin.passkeyObstacle {
            return "<p class=\"why\">\(self.say(obstacle.english, obstacle.spanish))</p>"
        }
        let failed = self.say(
            "No passkey was used: you cancelled, or this device has none to offer. Try again, or use a password.",
            "No se usó ninguna passkey: cancelaste o este dispositivo no tiene una disponible. Reintenta o usa una contraseña."
        )
        let unsupported = self.say(
            "This browser does not support passkeys. Use a password.",
            "Este navegador no admite passkeys. Usa una contraseña."
        )
        let unanswered = self.say(
            "The cluster did not accept the request. Reload the page.",
            "El clúster no aceptó la solicitud. Recarga la página."
        )
        let known = self.say(
            "This device already has a passkey for your account.",
            "Este dispositivo ya tiene una passkey de tu cuenta."
        )
        return """
            <form class="scripted" method="post" action="\(self.route.next.signIn(steps.action))" \
            data-passkey="\(self.route.next.signIn(steps.options))" data-failed="\(failed)" \
            data-unsupported="\(unsupported)" data-unanswered="\(unanswered)" data-known="\(known)">\(fields)
            <button class="button\(if: isFirst, " go")">\(icon: .key)\(label)</button><output class="why"></output></form>
            <p class="why unscripted">\(self.say("Passkeys need JavaScript.", "Las passkeys requieren JavaScript."))</p>
            """
    }

    private func passwordField(_ label: String, _ name: String, hint: String = "") -> HTML {
        let attributes: HTML =
            name == "password"
            ? "autocomplete=\"current-password\""
            : "autocomplete=\"new-password\" minlength=\"\(Password.lengths.lowerBound)\""
        return """
            <label class="field">\(label)<input type="password" name="\(name)" required \(attributes)>\
            \(if: !hint.isEmpty, "<small>\(hint)</small>")</label>
            """
    }

    private func newPasswordFields(_ account: Account) -> HTML {
        let least = Password.lengths.lowerBound
        let hint = self.say(
            "At least \(least) characters. A few words work well.",
            "Al menos \(least) caracteres. Sirven varias palabras."
        )
        return """
            <input hidden autocomplete="username" value="\(account.name)">
            \(self.passwordField(self.say("New password", "Contraseña nueva"), "new_password", hint: hint))
            \(self.passwordField(self.say("Repeat the password", "Repite la contraseña"), "repeated"))
            """
    }

    private var codeField: HTML {
        """
        <label class="field">\(self.say("Code from your authenticator app", "Código de tu app de autenticación"))\
        <input name="otp" required inputmode="numeric" autocomplete="one-time-code" maxlength="7"></label>
        """
    }

    /// The seed as a QR code, as a link and as text.
    private func enrollment(_ totp: TOTP, of account: Account) -> HTML {
        let key = totp.key
        // The QR code has room for 56 bytes of a label.
        var label = account.qualifiedName
        while WebAddress.encode(label).utf8.count > 56 { label.removeLast() }
        let link = "otpauth://totp/Bandera:\(WebAddress.encode(label))?secret=\(key)&issuer=Bandera"
        let groups = stride(from: 0, to: key.count, by: 4).map { key.dropFirst($0).prefix(4) }
        return """
            <p>\(self.say(
                "Scan this with an authenticator app, or enter the key there.",
                "Escanea esto con una app de autenticación, o escribe la clave en ella."
            ))</p>
            <div class="enroll">\(QRCode(link).svg(label: self.say("QR code of the key", "Código QR de la clave")))
            <p><code data-key>\(groups.joined(separator: " "))</code>\
            <a href="\(link)">\(self.say("Open in an app on this device", "Abrir en una app de este dispositivo"))</a></p></div>
            """
    }
}
