internal import Advice
internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Markup
internal import OpenID
internal import Views

/// Adds members with one role, and invites them.
struct AddMembersAction: PanelAction {
    static let name = "add-members"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    private var title: String { self.say("Invite people", "Invitar personas") }

    /// The dialog with the form.
    var html: HTML {
        let fields: HTML = """
            <label class="field">\(self.say("Names or email addresses", "Nombres o correos"))\
            <textarea name="names" rows="3" required placeholder="Camila Rojas &lt;camila@acme.example&gt;"></textarea>\
            <small>\(self.say("Up to \(PanelLimits.differencesMax), one per line. The full name in front is optional.", "Hasta \(PanelLimits.differencesMax), uno por línea. El nombre completo al inicio es opcional."))</small></label>
            \(RoleGuide(context: self.context).field(RoleGuide.memberRoles))
            """
        return self.dialog(Self.name, title: self.title, Self.self, fields)
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let people = form.lines("names").map(TeamMember.names)
        let (organization, names, limit) = (
            self.environment.organization, people.map(\.name), PanelLimits.differencesMax
        )
        guard (1...limit).contains(names.count) else {
            throw InputError(
                self.say("Enter 1 to \(limit) names.", "Escribe de 1 a \(limit) nombres.")
            )
        }
        // Adding a member again would change their role.
        let folded = Set(names.map { $0.lowercased() })
        if let name = self.store.members(of: organization).map(\.name).first(where: {
            folded.contains($0.lowercased())
        }) {
            throw InputError(
                self.say(
                    "\(name) is already a member. Change the role in the table.",
                    "\(name) ya es miembro. Cambia su rol en la tabla."
                )
            )
        }
        let role = try RoleGuide(context: self.context).role(form["role"])
        let writes = people.map { person in
            var member = TeamMember(organization: organization, name: person.name, role: role)
            member.displayName = person.displayName
            return WriteRequest(command: .putMember(member))
        }
        let effect =
            !self.context.hasIdentityProvider
            ? self.say(
                "You get a link for each person, with which they create their own passkey or password.",
                "Recibirás un enlace para cada persona, con el que creará su propia passkey o contraseña."
            )
            : self.say(
                "They can use single sign-on at once.",
                "Podrán usar el inicio de sesión único de inmediato."
            )
        return PanelChange(
            title: self.title,
            verb: self.title,
            writes: writes,
            effect: effect,
            followUp: {
                ($0, await InviteMemberAction(context: self.context).links(of: names))
            },
            isSensitive: true
        )
    }
}

/// Gives a member a full name, or removes it.
struct NameMemberAction: PanelAction {
    static let name = "name-member"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    var title: String { self.say("Set a full name", "Poner un nombre completo") }

    /// The dialog with the form.
    var html: HTML {
        let fields: HTML = """
            \(HTML.field(self.say("Member", "Miembro"), "named", "", "required data-suggest=\"person\""))
            \(HTML.field(self.say("Full name", "Nombre completo"), "display_name"))
            """
        return self.dialog(Self.name, title: self.title, Self.self, fields)
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let name = form["named"].trimmed
        let members = self.store.members(of: self.environment.organization)
        guard var member = members.first(where: { MemberName.isSame($0.name, name) }) else {
            throw InputError(
                self.say("There is no member \(name).", "No existe el miembro \(name)."),
                field: "named"
            )
        }
        member.displayName = form["display_name"].trimmed
        return PanelChange(
            title: self.title,
            verb: self.say("Save", "Guardar"),
            writes: [WriteRequest(command: .putMember(member), basedOn: member.revision)]
        )
    }
}

/// Saves the table of roles.
struct ChangeRolesAction: PanelAction {
    static let name = "change-roles"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let keys = form.all("cell")
        guard keys.count <= PanelLimits.rowsMax * (PanelLimits.roleColumnsMax + 1) else {
            throw Status.unreadableForm
        }
        let owner = { (key: String) in
            self.store.member(String(key.prefix { $0 != "/" }), of: self.environment.organization)
        }
        let members = Set(keys.compactMap(owner)).sorted { $0.name < $1.name }
        let current = RoleCells(members)
        var edited = current
        for key in keys where owner(key) != nil {
            edited.roles[key] =
                form[key].isEmpty ? nil : try RoleGuide(context: self.context).role(form[key])
        }
        let merged = try form.merge(edited, with: current)
        let changes = members.map { (before: $0, after: merged.applied(to: $0)) }.filter {
            $0.before != $0.after
        }
        let writes = changes.map {
            WriteRequest(
                command: self.store.replacement(of: $0.after),
                basedOn: $0.before.revision
            )
        }
        let whom = changes.count == 1 ? changes[0].before.name : self.say("members", "miembros")
        return PanelChange(
            title: self.say("Change the roles of \(whom)", "Cambiar los roles de \(whom)"),
            verb: self.say("Save roles", "Guardar roles"),
            writes: writes,
            effect: self.say(
                "New roles also apply to open sessions. A token never exceeds the role that it was created with.",
                "Los nuevos roles también se aplican a las sesiones abiertas. Un token nunca supera el rol con el que se creó."
            ),
            isSensitive: true
        )
    }
}

/// Removes a member, with their tokens and sessions.
struct RemoveMemberAction: PanelAction {
    static let name = "remove-member"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) -> PanelChange {
        let name = form["member"]
        return PanelChange(
            title: self.say("Remove \(name)", "Quitar a \(name)"),
            verb: self.say("Remove and revoke tokens", "Quitar y revocar tokens"),
            writes: [WriteRequest(command: .removeMember(self.environment.organization, name))],
            effect: self.say(
                "Their sessions end, and their tokens, passkeys and password are revoked. The audit log keeps their changes.",
                "Sus sesiones terminan y se revocan sus tokens, sus passkeys y su contraseña. La auditoría conserva sus cambios."
            ),
            isDestructive: true,
            isSensitive: true
        )
    }
}

/// Ends all sessions of a member.
struct SignOutMemberAction: PanelAction {
    static let name = "sign-out-member"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) -> PanelChange {
        let name = form["member"]
        let command = TenancyCommand(kind: .signOutMember(self.environment.organization, name))
        return PanelChange(
            title: self.say("End the sessions of \(name)", "Terminar las sesiones de \(name)"),
            verb: self.say("End sessions", "Terminar sesiones"),
            writes: [WriteRequest(command: .tenancy(command))],
            effect: self.say(
                "Their passkeys and password stay valid. To replace these, invite the member again.",
                "Sus passkeys y su contraseña siguen vigentes. Para reemplazarlas, vuelve a invitar al miembro."
            ),
            summary: "",
            isDestructive: true
        )
    }
}

/// Replaces the name of a former member with an alias.
struct EraseMemberAction: PanelAction {
    static let name = "erase-member"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    var title: String { self.say("Erase a former member", "Borrar a un exmiembro") }

    /// The dialog with the form.
    var html: HTML {
        let field = HTML.field(self.say("Former member", "Exmiembro"), "former", "", "required")
        return self.dialog(Self.name, title: self.title, Self.self, field)
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        let name = form["former"].trimmed
        let organization = self.environment.organization
        let history = try await self.context.ask(
            AuditRequest(
                organization: organization,
                kind: ObjectHistoryRow.Kind.member.rawValue,
                subject: name,
                limit: 1
            )
        )
        let unknown = self.say(
            "The audit log has no member \(name). Check the spelling.",
            "La auditoría no tiene ningún miembro \(name). Revisa cómo se escribe."
        )
        // A typing error must not pass for an erasure.
        if history.rows.isEmpty, history.prunedThrough == .zero { throw InputError(unknown) }
        return PanelChange(
            title: self.title,
            verb: self.say("Erase the name", "Borrar el nombre"),
            writes: [
                WriteRequest(
                    command: .tenancy(TenancyCommand(kind: .erasePerson(organization, name)))
                )
            ],
            effect: self.say(
                "An alias replaces \(name) in the audit log, and as author, approver and owner. This cannot be undone.",
                "Un alias reemplaza a \(name) en la auditoría, y como autor, aprobador y responsable. No se puede deshacer."
            ),
            advice: history.rows.isEmpty ? [unknown] : [],
            summary: "",
            confirmation: name,
            isDestructive: true,
            isSensitive: true
        )
    }
}
