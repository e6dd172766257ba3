internal import Flags
internal import Markup
internal import Service
internal import Views

/// The table of an organization's tokens.
struct TokenList: PanelView {
    /// A token that expires sooner gets a warning.
    static let warningMilliseconds: Int64 = 14 * 86_400_000

    let context: PanelContext
    private let found: [AccessToken]
    private let hasAny: Bool

    init(_ context: PanelContext, tokens: [AccessToken]) {
        let search = TextSearch(context.parameter("q"))
        let showsAll = context.parameter("tokens") == "all"
        self.context = context
        self.hasAny = !tokens.isEmpty
        self.found = tokens.filter { token in
            (showsAll || context.store.isValid(token))
                && search.matches(
                    [
                        token.id, token.member, token.role.rawValue, context.name(of: token.role),
                        token.environment,
                    ] + token.scopes
                )
        }
    }

    var csv: CSVTable {
        let rows = self.found.map { token -> [String] in
            let times: [Timestamp?] = [token.createdAt, token.expiresAt, token.revokedAt]
            return [
                token.id, token.member, token.role.rawValue, token.environment, token.createdBy,
            ] + times.map { $0?.rfc3339 ?? "" } + [
                token.scopes.joined(separator: " "), self.store.lastUse(of: token)?.rfc3339 ?? "",
            ]
        }
        return CSVTable(
            columns: [
                "token", "member", "role", "environment", "created_by", "created_at", "expires_at",
                "revoked_at", "scopes", "last_used_at",
            ],
            rows: rows
        )
    }

    var html: HTML {
        guard !self.found.isEmpty else {
            let text =
                self.hasAny
                ? self.say(
                    "No token matches the filters.",
                    "Ningún token coincide con los filtros."
                )
                : self.say(
                    "No tokens yet. Create one for each application.",
                    "Aún no hay tokens. Crea uno para cada aplicación."
                )
            return "<p class=\"any\">\(text)</p>"
        }
        let pages = Pagination(self.context, total: self.found.count, parameter: "token_page")
        let table: HTML = """
            <table class="firms"><thead><tr><th>Token</th>\(each: self.labels, { "<th>\($0)</th>" })\
            <th><span class="sr">\(self.say("Action", "Acción"))</span></th></tr></thead>
            <tbody>\(self.found[pages.range].map(self.row))</tbody></table>
            """
        return "\(HTML.scrolling("Tokens", table))\(pages.footer(csv: nil))"
    }

    private var labels: [String] {
        [
            self.say("Role", "Rol"), self.say("Environment", "Entorno"),
            self.say("Expires", "Vence"), self.say("Last used", "Último uso"),
            self.say("Created", "Creado"),
        ]
    }

    private func row(_ token: AccessToken) -> HTML {
        let scopes: HTML =
            " <small>\(self.say("only", "solo")) \(token.scopes.joined(separator: ", "))</small>"
        let cells: [HTML] = [
            "\(self.name(of: token.role))\(if: !token.scopes.isEmpty, scopes)",
            token.environment.isEmpty
                ? "<span class=\"any\">\(self.say("All", "Todos"))</span>" : "\(token.environment)",
            self.expiry(of: token),
            self.store.lastUse(of: token).map(self.format.time)
                ?? "<span class=\"any\">\(self.say("no use recorded", "sin uso registrado"))</span>",
            "\(self.format.day(token.createdAt)), \(self.person(token.createdBy))",
        ]
        let name: HTML = "<span class=\"sr\"> \(token.id)</span>"
        let fields = [("token", token.id)]
        let buttons: [HTML] = [
            self.button("\(self.say("Renew…", "Renovar…"))\(name)", RenewTokenAction.self, fields),
            " ",
            self.button(
                "\(self.say("Revoke…", "Revocar…"))\(name)",
                RevokeTokenAction.self,
                fields
            ),
        ]
        return """
            <tr id="token:\(token.id)"><th scope="row">\(token.id)\
            <small>\(token.member.isEmpty ? self.say("Program", "Programa") : token.member)</small></th>
            \(each: zip(self.labels, cells), { "<td data-l=\"\($0.0)\">\($0.1)</td>" })
            <td class="r">\(if: token.revokedAt == nil, "\(buttons)")</td></tr>
            """
    }

    private func expiry(of token: AccessToken) -> HTML {
        if let revoked = token.revokedAt {
            return
                "<span class=\"any\">\(self.say("revoked", "revocado el")) \(self.format.day(revoked))</span>"
        }
        guard let end = token.expiresAt else { return "\(self.say("never", "nunca"))" }
        switch end.milliseconds(since: self.context.now) {
        case ...0:
            return
                "<span class=\"any\">\(self.say("expired", "venció el")) \(self.format.day(end))</span>"
        case Self.warningMilliseconds...: return "\(self.format.day(end))"
        case let rest:
            return
                "<span class=\"state paused\">\(icon: .warn)\(self.say("in", "en")) \(self.format.duration(milliseconds: rest, units: 1))</span>"
        }
    }
}
