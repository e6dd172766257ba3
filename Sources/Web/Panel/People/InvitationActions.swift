internal import Accounts
internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Views

/// Creates a member's invitation, in place of an earlier one.
struct InviteMemberAction: PanelAction {
    static let name = "invite-member"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) -> PanelChange {
        let name = form["member"]
        let title = self.say("Invite \(name)", "Invitar a \(name)")
        let account = self.store.member(name, of: self.environment.organization)
            .flatMap { self.store.accounts(of: [$0]).first }
        let warning = self.say(
            "Using this link replaces the passkeys and the password of \(name), and ends their sessions. Their tokens stay valid.",
            "Usar este enlace reemplaza las passkeys y la contraseña de \(name), y termina sus sesiones. Sus tokens siguen vigentes."
        )
        var change = PanelChange(title: title, verb: title, writes: [], isSensitive: true)
        change.followUp = { _ in
            let answer = try await self.invite(name)
            let notice = HTML.notice(.warn, "\(warning)")
            let links = self.links([self.row(name, answer)])
            return (answer.revision, "\(if: account?.hasCredentials == true, notice)\(links)")
        }
        return change
    }

    /// The links of members who were just added; a failure stands in place of its link.
    func links(of names: [String]) async -> HTML {
        var rows: [HTML] = []
        for name in names {
            do {
                rows.append(self.row(name, try await self.invite(name)))
            } catch {
                let text = self.say(
                    "\(name) was added, but not invited:",
                    "Se agregó a \(name), pero sin invitación:"
                )
                let failure = PanelFailure(error, language: self.format.language)
                rows.append(.notice(.bad, "\(text) \(failure.detail)"))
            }
        }
        return self.links(rows)
    }

    private func invite(_ name: String) async throws -> InviteResponse {
        let request = InviteRequest(
            organization: self.environment.organization,
            name: name
        )
        return try await ChangeCommit(context: self.context, reason: "").ask(
            request,
            isRepeatable: false
        )
    }

    private func row(_ name: String, _ answer: InviteResponse) -> HTML {
        """
        <p><b>\(name)</b></p><div class="secret"><code data-invitation="\(name)">\(self.context.visit.origin.base + answer.path)</code>\
        <button class="button scripted" type="button" aria-live="polite" data-copied="\(self.say("Copied", "Copiado"))">\
        \(icon: .copy)<span class="sr">\(name): </span>\(self.say("Copy", "Copiar"))</button></div>
        """
    }

    private func links(_ rows: [HTML]) -> HTML {
        let until = self.format.moment(self.context.now.advanced(by: Invitation.milliseconds))
        let text = self.tell(
            "<b>Send each link to that person only. It is shown once.</b> It works one time, until \(until).",
            "<b>Envía cada enlace solo a esa persona. Se muestra una vez.</b> Sirve una sola vez, hasta el \(until)."
        )
        return "<p>\(text)</p>\(rows)"
    }
}

/// Makes an unused invitation invalid.
struct WithdrawInvitationAction: PanelAction {
    static let name = "withdraw-invitation"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) -> PanelChange {
        let title = self.say("Withdraw the invitation", "Retirar la invitación")
        let request = WithdrawInvitationRequest(
            organization: self.environment.organization,
            name: form["member"]
        )
        var change = PanelChange(title: title, verb: title, writes: [])
        change.call = { try await self.context.ask(request).revision }
        return change
    }
}

extension AccountSummary {
    var hasCredentials: Bool { self.passkeys > 0 || self.hasPassword }
    var invitationState: Invitation.State? { Invitation.State(rawValue: self.invitation) }
}
