internal import BanderaClientProtocol
internal import BanderaCrypto
internal import Flags
internal import Markup
internal import Service
internal import TimeZones
internal import Views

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

    /// The button for a token with which a server evaluates a flag of this environment.
    func sdkButton(for key: FlagKey) -> HTML {
        self.button(
            "\(icon: .key)\(self.say("Create an SDK token…", "Crear un token de SDK…"))",
            Self.self,
            self.fields("sdk", .serverSDK) + [("flag", key.rawValue)]
        )
    }

    /// The button for a link to the example shop, which needs a token of its own.
    var shopButton: HTML {
        guard self.hasShop(self.environment), self.context.may(Self.right) else { return "" }
        let label = self.tell("Example shop…", "Tienda de ejemplo…")
        return self.button(label, Self.self, self.fields("shop", .clientSDK))
    }

    private func hasShop(_ id: EnvironmentID) -> Bool {
        self.store.flag(id, FlagKey("crm_advanced_features")) != nil
    }

    private func fields(_ name: String, _ role: Role) -> [(String, String)] {
        let environment = self.environment.environment
        return [
            ("token", self.freeName(like: "\(name)-\(environment)")), ("role", role.rawValue),
            ("environment", environment),
            ("expires", self.format.date(self.context.now.advanced(by: Self.usualMilliseconds))),
        ]
    }

    /// The name itself, or else the name with the lowest number that no token has.
    func freeName(like name: String) -> String {
        let taken = Set(self.store.tokens(of: self.environment.organization).map(\.id))
        guard taken.contains(name) else { return name }
        let parts = name.split(separator: "-", omittingEmptySubsequences: false)
        let isNumbered = parts.count > 1 && parts.last.flatMap { UInt8($0) } != nil
        let stem = (isNumbered ? parts.dropLast().joined(separator: "-") : name).prefix(120)
        return (2...).lazy.map { "\(stem)-\($0)" }.first { !taken.contains($0) } ?? name
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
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
        let token = AccessToken(
            id: form["token"],
            organization: self.environment.organization,
            environment: form["environment"],
            role: role,
            member: form["member"],
            sha256: "",
            expiresAt: try self.expiry(form["expires"]),
            scopes: scopes
        )
        return await self.change(creating: token, flag: form["flag"])
    }

    /// Each step makes a new secret; only that of the commit is stored and shown.
    func change(creating token: AccessToken, flag: String = "") async -> PanelChange {
        let secret = TokenSecret.random(for: token.role.rawValue)
        var token = token
        token.sha256 = secret.sha256
        let guide = await self.guide(for: token, secret, flag: flag)
        return PanelChange(
            title: self.say("New token \(token.id)", "Nuevo token \(token.id)"),
            verb: self.say("Create token", "Crear token"),
            writes: [WriteRequest(command: .createToken(token))],
            effect: token.expiresAt == nil
                ? self.say("This token never expires.", "Este token nunca vence.") : "",
            result: "\(self.reveal(secret))\(guide)",
            isSensitive: true
        )
    }

    /// The first use of an SDK token: the shop, or programs for the named flag or else the latest one.
    private func guide(for token: AccessToken, _ secret: TokenSecret, flag: String) async -> HTML {
        let id = EnvironmentID(organization: token.organization, environment: token.environment)
        if token.role == .clientSDK, self.hasShop(id) {
            let link = "\(PanelAddress.prefix.get())/shop/#token=\(secret.text)&environment=\(id)"
            return
                "<p><a href=\"\(link)\" target=\"shop\">\(self.say("Open the example shop", "Abrir la tienda de ejemplo"))</a></p>"
        }
        guard token.role == .serverSDK else { return "" }
        let context = self.context.moved(to: id)
        let key = flag.isEmpty ? FlagSelection(context) { _ in "" }.keys.first : FlagKey(flag)
        guard let found = key.flatMap({ self.store.flag(id, $0) }) else { return "" }
        return await ConnectionGuide(context, flag: found).result(for: token.id)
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
    fileprivate func expiry(_ day: String) throws -> Timestamp? {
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

/// Creates the successor of a token, with the same permissions and lifetime.
struct RenewTokenAction: PanelAction {
    static let name = "renew-token"
    static let right = AccessAction.manageAccess
    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let tokens = self.store.tokens(of: self.environment.organization)
        let old = try self.existing(tokens.first { $0.id == form["token"] })
        let creation = CreateTokenAction(context: self.context)
        // The end of a day, so that the commit has the date of the review.
        let end = old.expiresAt.map {
            self.format.date(self.context.now.advanced(by: $0.milliseconds(since: old.createdAt)))
        }
        var token = old
        token.id = creation.freeName(like: old.id)
        token.expiresAt = try creation.expiry(end ?? "")
        var change = await creation.change(creating: token)
        change.title = self.say("Renew \(old.id)", "Renovar \(old.id)")
        change.effect = self.say(
            "The new token \(token.id) has the same permissions. \(old.id) does not change: revoke it when your programs use the new one.",
            "El token nuevo \(token.id) tiene los mismos permisos. \(old.id) no cambia: revócalo cuando tus programas usen el nuevo."
        )
        return change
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
