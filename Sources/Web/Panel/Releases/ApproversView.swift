internal import BanderaClientProtocol
internal import BanderaReleases
internal import Changes
internal import Flags
internal import Markup
internal import Views

/// Names the people who can approve a change.
struct ApproversView: PanelView {
    let context: PanelContext

    private static let namesMax = 5

    /// The notice of a review; empty if the change needs no approval.
    func notice(for run: PlanView) -> HTML {
        guard run.needsApproval else { return "" }
        let approvers = self.store.approvers(in: run.plan.reviewedPlaces)
        let text = self.tell(
            "<b>This change requires approval</b>, and takes effect after that.",
            "<b>Este cambio requiere aprobación</b> y se aplica después."
        )
        let limit = self.say(
            "Bandera cannot tell whether two members are one person: as an administrator you could add a second member for yourself, which the audit log would show.",
            "Bandera no puede saber si dos miembros son una misma persona: como administrador podrías agregarte como segundo miembro, y la auditoría lo mostraría."
        )
        let notice = HTML.notice(
            .people,
            "<p>\(text) \(self.names(approvers))</p>\(if: approvers?.canAuthorAddMembers == true, "<small>\(limit)</small>")"
        )
        return
            "<div data-approvers>\(approvers?.names.isEmpty == true ? self.warning(approvers) : "\(notice)\(self.warning(approvers))")</div>"
    }

    /// The people for whom an open proposal waits.
    func html(_ proposal: Proposal) -> HTML {
        guard proposal.state == .open, let approvers = self.store.approvers(of: proposal) else {
            return ""
        }
        return
            "\(if: !approvers.names.isEmpty, "<p>\(self.names(approvers))</p>")\(self.warning(approvers))"
    }

    /// The attributes of a button that approves.
    func attributes(_ obstacle: ApprovalObstacle?) -> HTML {
        self.reason(obstacle).map(HTML.disabled) ?? ""
    }

    /// The reason why the reader cannot approve; `nil` if there is none.
    func reason(_ obstacle: ApprovalObstacle?) -> String? {
        switch obstacle {
        case nil: nil
        case .ownChange:
            self.say("You cannot approve your own change.", "No puedes aprobar tu propio cambio.")
        case .approvedAlready: self.say("You have already approved.", "Ya diste tu aprobación.")
        case .sharedToken(let other):
            self.say(
                "You and \(self.person(other)) count as one person, because one of you created the other's token. Both of you need a credential of your own.",
                "Tú y \(self.person(other)) cuentan como una sola persona, porque uno creó el token del otro. Ambos necesitan una credencial propia."
            )
        case .noRight(let place):
            self.say(
                "Only release managers and administrators of \(place.environment) can approve.",
                "Solo pueden aprobar los release managers y administradores de \(place.environment)."
            )
        }
    }

    private func names(_ approvers: Approvers?) -> String {
        guard let names = approvers?.names, !names.isEmpty else { return "" }
        let list = self.flagWords.some(names, max: Self.namesMax)
        return self.say(
            "Can approve: \(list).",
            names.count == 1 ? "Puede aprobar: \(list)." : "Pueden aprobar: \(list)."
        )
    }

    private func warning(_ approvers: Approvers?) -> HTML {
        guard let warning = approvers?.warning else { return "" }
        let link: HTML =
            " <a href=\"\(self.link(.people))\">\(self.say("Open People", "Abrir Personas"))</a>"
        return .notice(
            .warn,
            "<p>\(self.clusterMessage(warning)).\(if: self.context.may(open: .people), link)</p>"
        )
    }
}
