internal import Accounts
internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Markup
internal import OpenID
internal import Service
internal import Views

/// The table of members, which is also the editor of their roles.
struct MemberList: PanelView {
    let context: PanelContext
    /// The members that match the search.
    let found: [TeamMember]
    /// The environments with a column: the current one, and the first others.
    private let columns: [String]
    /// The number of valid tokens, by member.
    private var tokens: [String: Int] = [:]
    /// The latest sign-in with an open session, by actor.
    private var signedIn: [String: Timestamp] = [:]

    init(_ context: PanelContext, tokens: [AccessToken]) {
        let (store, id) = (context.store, context.environment)
        let search = TextSearch(context.parameter("q"))
        self.context = context
        self.found = store.members(of: id.organization).filter {
            search.matches([
                $0.name, $0.displayName ?? "", $0.role.rawValue, context.name(of: $0.role),
            ])
        }
        let others = store.environments(of: id.organization).map(\.id).filter { $0 != id }
        self.columns = ([id] + others).prefix(PanelLimits.roleColumnsMax).map(\.environment)
        for token in tokens where store.isValid(token) {
            self.tokens[token.member, default: 0] += 1
        }
        self.signedIn = store.sessionStarts(of: id.organization)
    }

    var csv: CSVTable {
        let rows = self.found.map { member -> [String] in
            [
                member.name, member.role.rawValue, Self.words(member.environmentRoles),
                String(self.tokens[member.name] ?? 0), self.signedIn[member.actor]?.rfc3339 ?? "",
                member.displayName ?? "",
            ]
        }
        return CSVTable(
            columns: [
                "member", "role", "environment_roles", "tokens", "signed_in_at", "display_name",
            ],
            rows: rows
        )
    }

    var html: HTML {
        guard !self.found.isEmpty else { return self.nobody }
        let pages = Pagination(self.context, total: self.found.count)
        let shown = self.found[pages.range]
        let accounts = self.store.accounts(of: Array(shown))
        let rows = shown.map { member in self.row(member, accounts.first { $0.name == member.name })
        }
        let table: HTML = """
            <table class="firms"><thead><tr><th>\(self.say("Member", "Miembro"))</th><th>\(self.say("Role", "Rol"))</th>\
            \(each: self.columns, { "<th>\(self.say("Role in", "Rol en")) \(self.placeName(EnvironmentID(organization: self.environment.organization, environment: $0)))</th>" })\
            <th>\(self.say("Sign-in", "Acceso"))</th>\
            <th><span class="sr">\(self.say("Action", "Acción"))</span></th></tr></thead>
            <tbody>\(rows)</tbody></table>
            """
        return """
            <form id="member-roles" method="post" action="\(self.link(to: ChangeRolesAction.self))" data-edit>
            \(PanelForm.base(RoleCells(shown)))\(HTML.scrolling(self.say("Members", "Miembros"), table))
            \(pages.footer(csv: nil))\(self.saveBar(needs: .manageAccess))</form>
            <form id="remove-member" method="post" action="\(self.link(to: RemoveMemberAction.self))"></form>
            <form id="sign-out-member" method="post" action="\(self.link(to: SignOutMemberAction.self))"></form>
            <form id="invite-member" method="post" action="\(self.link(to: InviteMemberAction.self))"></form>
            <form id="withdraw-invitation" method="post" action="\(self.link(to: WithdrawInvitationAction.self))"></form>
            """
    }

    private var nobody: HTML {
        guard self.context.parameter("q").isEmpty else {
            return
                "<p class=\"any\">\(self.say("No member matches the search.", "Ningún miembro coincide con la búsqueda."))</p>"
        }
        return self.empty(
            self.say("No members yet", "Aún no hay miembros"),
            self.say(
                "Invite your team: each person creates their own passkey or password. The audit log names who made each change.",
                "Invita a tu equipo: cada persona crea su propia passkey o contraseña. La auditoría muestra quién hizo cada cambio."
            )
        )
    }

    private func row(_ member: TeamMember, _ account: AccountSummary?) -> HTML {
        let isReader = member.actor == self.context.caller.actor
        let elsewhere = Self.words(
            member.environmentRoles.filter { !self.columns.contains($0.environment) }
        )
        let cells = ([RoleCells.general] + self.columns).map {
            self.cell(member, in: $0, isLocked: isReader)
        }
        let remove = self.button(self.say("Remove…", "Quitar…"), form: "remove-member", member)
        let signOut = self.button(
            self.say("End sessions…", "Terminar sesiones…"),
            form: "sign-out-member",
            member
        )
        let you: HTML = "<span class=\"any\">\(self.say("you", "tú"))</span>"
        let since = self.signedIn[member.actor].map { start -> HTML in
            "<small>\(self.say("Session since", "Sesión desde")) \(self.format.time(start))</small>"
        }
        return """
            <tr id="member:\(member.name)"><th scope="row">\(member.displayName ?? member.name)\(if: member.displayName != nil, "<small>\(member.name)</small>")\(if: !elsewhere.isEmpty, "<small>\(elsewhere)</small>")\(since ?? "")</th>
            \(cells)<td>\(self.credentials(of: member, account))<div class="invite">\(self.invitationButtons(member, account))\(if: since != nil, signOut)</div></td>\
            <td class="r">\(isReader ? you : remove)</td></tr>
            """
    }

    /// Readers cannot change their own role, and an administrator has the same role everywhere.
    private func cell(_ member: TeamMember, in place: String, isLocked: Bool) -> HTML {
        let isGeneral = place == RoleCells.general
        let key = RoleCells.key(member.name, place)
        let label = isGeneral ? self.say("Role", "Rol") : place
        var options = RoleGuide.memberRoles.map { ($0.rawValue, self.name(of: $0)) }
        if !isGeneral { options.insert(("", self.say("same role", "mismo rol")), at: 0) }
        let isDisabled = isLocked || (!isGeneral && member.role == .organizationAdmin)
        return """
            <td data-l="\(label)"><select name="\(key)" aria-label="\(member.name), \(label)"\(if: isDisabled, " disabled")>\
            \(HTML.options(options, chosen: RoleCells([member]).roles[key]?.rawValue ?? ""))</select>\
            \(if: !isDisabled, .hidden([("cell", key)]))</td>
            """
    }

    private func button(_ label: String, form: String, _ member: TeamMember) -> HTML {
        """
        <button class="button" form="\(form)" name="member" value="\(member.name)">\
        \(label)<span class="sr"> \(member.name)</span></button>
        """
    }

    private func invitationButtons(_ member: TeamMember, _ account: AccountSummary?) -> HTML {
        let state = account?.invitationState
        let label =
            state == nil
            ? self.say("Invite", "Invitar") : self.say("Invite again", "Volver a invitar")
        let withdraw = self.button(
            self.say("Withdraw", "Retirar"),
            form: "withdraw-invitation",
            member
        )
        return "\(self.button(label, form: "invite-member", member))\(if: state == .open, withdraw)"
    }

    private func credentials(of member: TeamMember, _ account: AccountSummary?) -> HTML {
        var ways: [String] = []
        if let count = account?.passkeys, count > 0 {
            ways.append(self.count(count, ("passkey", "passkeys"), ("passkey", "passkeys")))
        }
        if account?.hasPassword == true { ways.append(self.say("password", "contraseña")) }
        if self.context.hasIdentityProvider { ways.append("SSO") }
        if let count = self.tokens[member.name] {
            ways.append(self.count(count, ("token", "tokens"), ("token", "tokens")))
        }
        let day = account?.expiresAt.map(self.format.day) ?? ""
        let note: (icon: PanelIcon, text: String)? =
            switch account?.invitationState {
            case .open?: (.clock, self.say("invited until \(day)", "invitación hasta el \(day)"))
            case .expired?: (.warn, self.say("invitation expired", "invitación vencida"))
            default:
                ways.isEmpty
                    ? (.warn, self.say("needs an invitation", "necesita una invitación")) : nil
            }
        let state = note.map { note -> HTML in
            "<div><span class=\"state\(if: note.icon == .warn, " paused")\">\(icon: note.icon)\(note.text)</span></div>"
        }
        return "\(ways.joined(separator: ", "))\(state ?? "")"
    }

    private static func words(_ roles: [EnvironmentRole]) -> String {
        roles.map { "\($0.environment): \($0.role.rawValue)" }.joined(separator: ", ")
    }
}
