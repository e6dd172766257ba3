internal import Accounts
internal import Flags
internal import Markup
internal import Service
internal import Views

/// The reader's passkeys and password, on the page of settings.
struct OwnCredentials: PanelView {
    let context: PanelContext

    private var isEditable: Bool { self.session?.managesAccount == true && self.isRecentlySignedIn }

    var html: HTML {
        let all = self.store.ownCredentials
        let isOperator = self.context.caller.authority.organization.isEmpty
        let rows = all.map {
            self.row($0.credential, isValid: $0.isValid, isRemovable: all.count > 1 || isOperator)
        }
        let add = self.say("Add a passkey or password", "Agregar una passkey o contraseña")
        return """
            <section id="credentials"><h2>\(self.say("Passkeys and password", "Passkeys y contraseña"))</h2>
            <p>\(self.advice(isOperator: isOperator))</p>\(if: !all.isEmpty, "<ul>\(rows)</ul>")
            \(if: self.isEditable, "<div class=\"acts\"><a class=\"button\" href=\"\(self.step([]))\">\(icon: .plus)\(add)</a></div>")</section>
            """
    }

    private func step(_ path: [String]) -> String {
        ReturnAddress(self.link(.settings)).signIn(["setup"] + path)
    }

    private func advice(isOperator: Bool) -> String {
        guard self.session?.managesAccount == true else {
            return SignInProblem.needsInvitation.text(in: self.format.language)
        }
        guard self.isRecentlySignedIn else {
            return SignInProblem.notRecent.text(in: self.format.language)
        }
        return isOperator
            ? self.say(
                "With one of these you sign in without a terminal, as long as your certificate or token is valid.",
                "Con una de ellas entras sin terminal, mientras tu certificado o token sea válido."
            )
            : self.say(
                "Keep two, in case you lose a device. Removing one ends the sessions that it opened.",
                "Ten dos, por si pierdes un dispositivo. Al quitar una terminan las sesiones que abrió."
            )
    }

    private func row(_ credential: AccountCredential, isValid: Bool, isRemovable: Bool) -> HTML {
        let isPasskey = credential.kind == .passkey
        let name =
            !isPasskey
            ? self.say("Password and authenticator app", "Contraseña y app de autenticación")
            : credential.label.isEmpty ? "Passkey" : credential.label
        let (made, used) = (
            self.format.day(credential.createdAt), self.format.moment(credential.usedAt)
        )
        var facts = [credential.host, self.say("added \(made)", "agregada el \(made)")]
        facts.append(self.say("last used \(used)", "último uso: \(used)"))
        if !isValid {
            facts.append(self.say("no longer valid", "ya no es válida"))
        } else if let end = credential.certificate?.expiresAt {
            facts.append(self.say("valid until ", "válida hasta el ") + self.format.day(end))
        }
        let change: HTML =
            "<a class=\"button\" href=\"\(self.step(["change"]))\">\(self.say("Change password", "Cambiar la contraseña"))</a>"
        let dialog = "remove-\(credential.id)"
        let (remove, question) = (
            self.say("Remove", "Quitar"), self.say("Remove “\(name)”", "Quitar «\(name)»")
        )
        let effect = self.say(
            "You can no longer sign in with it, and the sessions that it opened end.",
            "Ya no podrás entrar con ella, y terminan las sesiones que abrió."
        )
        let removal: HTML = """
            <button class="button" type="button" commandfor="\(dialog)" command="show-modal">\(remove)…<span class="sr"> \(name)</span></button>
            <dialog id="\(dialog)" aria-label="\(question)"><form method="post" action="\(self.step(["remove"]))">\
            <h2>\(question)</h2><p>\(effect)</p>\(HTML.hidden([("id", credential.id)]))
            <div class="acts">\(self.cancelButton(dialog: dialog))<button class="button stop">\(remove)</button></div></form></dialog>
            """
        return """
            <li id="credential-\(credential.id)">\(icon: isPasskey ? .key : .lock)\
            <div>\(name)<small>\(facts.filter { !$0.isEmpty }.joined(separator: " · "))</small></div>
            \(if: self.isEditable && !isPasskey, change)\(if: self.isEditable && isRemovable, removal)</li>
            """
    }
}
