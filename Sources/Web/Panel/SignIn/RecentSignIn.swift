internal import Accounts
internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Views

/// Sensitive changes need a recent sign-in, so that an unattended browser cannot make them.
extension PanelView {
    /// The reader's session.
    var session: SignIn? { self.store.session(secret: self.context.visit[.session]) }

    /// Whether the reader has presented a credential in the last minutes.
    var isRecentlySignedIn: Bool { self.session.map { self.context.now < $0.recentUntil } ?? false }

    /// Whether the reader must sign in again before a change.
    func needsRenewal(for change: PanelChange) -> Bool {
        change.isSensitive && !self.isRecentlySignedIn
    }

    /// Opens another tab, so that the form and its review stay as they are.
    var renewalLink: HTML {
        """
        <a class="button" href="\(ReturnAddress.renewal.signIn())" target="_blank">\(icon: .key)\
        \(self.say("Sign in again in a new tab", "Volver a entrar en otra pestaña"))</a>
        """
    }

    /// The part of a review that asks for a new sign-in.
    var renewalNotice: HTML {
        let age = self.format.duration(milliseconds: SignIn.recentMilliseconds)
        let text = self.tell(
            "<b>Confirm your identity.</b> This change needs a sign-in within the last \(age). Then save it here.",
            "<b>Confirma tu identidad.</b> Este cambio requiere haber entrado en los últimos \(age). Después guárdalo aquí."
        )
        return .notice(.lock, "\(text)<p class=\"renew\">\(self.renewalLink)</p>")
    }
}
