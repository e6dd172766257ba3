internal import BanderaClientProtocol
internal import BanderaCrypto
internal import Flags
internal import Markup
internal import Service
internal import TimeZones

/// Creates a token, and shows its secret once.
struct CreateTokenAction: PanelAction {
    static let name = "create-token"
    static let right = AccessAction.manageAccess
    /// The lifetime that the form proposes.
    private static let usualMilliseconds: Int64 = 90 * 86_400_000
    let context: PanelContext

    /// The dialog with the form.
    func html(members: [TeamMember]) -> HTML {
        let environments = self.store.environments(of: self.environment.organization).map {
            ($0.id.environment, $0.id.environment)
        }
        let day = self.format.date(self.context.now.advanced(by: Self.usualMilliseconds))
        let owner = self.say(
            "The person who signs in with it. Leave it empty for a program.",
            "La persona que entra con él. Déjalo vacío para un programa."
        )
        let inherited = ("", self.say("The member's role", "El del miembro"))
        let scopes =
            [("", self.say("No limit", "Sin límite"))]
            + TokenScope.allCases.map { ($0.rawValue, $0.rawValue) }
        let fields: HTML = """
            \(HTML.field(self.say("Name", "Nombre"), "token", "", "required maxlength=\"128\" placeholder=\"billing-api\""))
            \(HTML.field(self.say("Member", "Miembro"), "member", "", "maxlength=\"128\" list=\"member-names\"", hint: owner))
            \(HTML.datalist("member-names", members.lazy.map(\.name)))
            <div class="row">\(RoleGuide(context: self.context).field(RoleGuide.tokenRoles, after: [inherited]))
            \(HTML.choice(self.say("Environment", "Entorno"), "environment", [("", self.say("All", "Todos"))] + environments, chosen: ""))
            \(HTML.field(self.say("Expires (empty: never)", "Vence (vacío: nunca)"), "expires", day, "type=\"date\""))</div>
            \(HTML.choice(self.say("Scope, for a pipeline", "Alcance, para un pipeline"), "scope", scopes, chosen: ""))
            """
        return self.dialog(
            Self.name,
            title: self.say("New token", "Nuevo token"),
            Self.self,
            fields
        )
    }

    /// Each step makes a new secret; only that of the commit is stored and shown.
    func change(_ form: PanelForm) throws -> PanelChange {
        let scopes = form["scope"].isEmpty ? [] : [form["scope"]]
        let implied =
            scopes.isEmpty || !form["role"].isEmpty ? nil : try? TokenScope.leastRole(for: scopes)
        let role = try implied ?? self.role(in: form)
        guard role.isHuman || !form["environment"].isEmpty else {
            throw InputError(
                self.say(
                    "Choose an environment: an SDK token is valid in only one.",
                    "Elige un entorno: un token de SDK solo vale en uno."
                )
            )
        }
        let secret = TokenSecret.random(for: role.rawValue)
        let token = AccessToken(
            id: form["token"],
            organization: self.environment.organization,
            environment: form["environment"],
            role: role,
            member: form["member"],
            sha256: secret.sha256,
            expiresAt: try self.expiry(form["expires"]),
            scopes: scopes
        )
        return PanelChange(
            title: self.say("New token \(token.id)", "Nuevo token \(token.id)"),
            verb: self.say("Create token", "Crear token"),
            writes: [WriteRequest(command: .createToken(token))],
            effect: token.expiresAt == nil
                ? self.say("This token never expires.", "Este token nunca vence.") : "",
            result: self.reveal(secret),
            isSensitive: true
        )
    }

    /// The chosen role, or else the highest one that the member has in any environment.
    private func role(in form: PanelForm) throws -> Role {
        let name = form["member"]
        guard form["role"].isEmpty, !name.isEmpty else {
            return try RoleGuide(context: self.context).role(form["role"])
        }
        guard let member = self.store.member(name, of: self.environment.organization) else {
            throw InputError(
                self.say(
                    "There is no member with this name. Add the member first.",
                    "No hay un miembro con este nombre. Agrégalo primero."
                )
            )
        }
        return member.environmentRoles.map(\.role).reduce(member.role) {
            $1.rank < $0.rank ? $1 : $0
        }
    }

    /// The end of a day in the reader's time zone.
    private func expiry(_ day: String) throws -> Timestamp? {
        guard !day.isEmpty else { return nil }
        let end = (try? Timestamp(parsing: day + "T23:59:59Z")).map {
            $0.advanced(by: -self.format.zone.offsetSeconds(at: $0) * 1_000)
        }
        guard let end, end > self.context.now else {
            throw InputError(
                self.say(
                    "Choose an expiry date in the future.",
                    "Elige una fecha de vencimiento futura."
                )
            )
        }
        return end
    }

    private func reveal(_ secret: TokenSecret) -> HTML {
        let note = self.say(
            "The cluster stores only its hash. If you lose the token, create another one.",
            "El clúster solo guarda su hash. Si pierdes el token, crea otro."
        )
        return """
            <p><b>\(self.say("Copy the token now. It is shown once.", "Copia el token ahora. Solo se muestra una vez."))</b></p>
            <div class="secret"><code>\(secret.text)</code><button class="button scripted" type="button" aria-live="polite" \
            data-copied="\(self.say("Copied", "Copiado"))">\(icon: .copy)\(self.say("Copy", "Copiar"))</button></div>
            <p class="any">\(note)</p>
            """
    }
}

/// Revokes a token.
struct RevokeTokenAction: PanelAction {
    static let name = "revoke-token"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) -> PanelChange {
        let (id, caller) = (form["token"], self.context.caller)
        let isOwn = caller.token == id && !caller.authority.organization.isEmpty
        let own = self.say(
            " You signed in with this token, so your session ends.",
            " Entraste con este token, así que tu sesión termina."
        )
        let effect = self.say(
            "Programs and sessions that use it lose access within 10 seconds. This cannot be undone.",
            "Los programas y las sesiones que lo usan pierden el acceso en 10 segundos. No se puede deshacer."
        )
        return PanelChange(
            title: self.say("Revoke \(id)", "Revocar \(id)"),
            verb: self.say("Revoke token", "Revocar token"),
            writes: [WriteRequest(command: .revokeToken(self.environment.organization, id))],
            effect: isOwn ? effect + own : effect,
            isDestructive: true,
            isSensitive: true
        )
    }
}
