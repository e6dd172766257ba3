internal import BanderaCrypto
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The users whom a reader has saved in the playground; a cookie keeps them.
struct TestUsers: PanelView {
    let context: PanelContext

    /// One query string for each user of any organization, oldest first.
    private var lines: [String] {
        let text = String(
            decoding: Base64Address.decode(self.context.visit[.testUsers]) ?? [],
            as: UTF8.self
        )
        return text.split(separator: "\n").map(String.init)
    }

    /// The beginning of the lines of this organization.
    private var prefix: String { "organization=\(self.environment.organization)&" }

    private var users: [TrialUser] {
        self.lines.filter { $0.hasPrefix(self.prefix) }.suffix(PanelLimits.testUsersMax).compactMap
        { line in
            let fields = WebAddress.parameters(line[...]) ?? []
            return try? TrialUser(self.context) { name in
                fields.first { $0.name == name }?.value ?? ""
            }
        }
    }

    /// Saves the user of the address, in place of one with the same name, or removes one.
    func save() throws -> WebResponse {
        let form = try PanelForm(self.context.request)
        let new = form.has("remove") ? nil : try TrialUser(self.context)
        let name = new?.user.targetingKey ?? form.exact("remove")
        let users = self.users.filter { $0.user.targetingKey != name } + [new].compactMap(\.self)
        var lines =
            self.lines.filter { !$0.hasPrefix(self.prefix) }
            + users.map { self.prefix + WebAddress.encode(query: $0.query) }
        func cookie() -> String { Base64Address.encode(Array(lines.joined(separator: "\n").utf8)) }
        // The users of other organizations make room.
        while cookie().utf8.count > PanelLimits.testUserBytesMax, lines.count > users.count {
            lines.removeFirst()
        }
        guard users.count <= PanelLimits.testUsersMax,
            cookie().utf8.count <= PanelLimits.testUserBytesMax
        else {
            throw InputError(
                self.say(
                    "A browser keeps up to \(PanelLimits.testUsersMax) test users, of 2 KB in all. Remove one, or some attributes.",
                    "Un navegador guarda hasta \(PanelLimits.testUsersMax) usuarios de prueba, de 2 KB en total. Quita uno, o algunos atributos."
                )
            )
        }
        return .redirect(
            to: self.link(changing: [:]),
            [self.context.visit.set(.testUsers, cookie())]
        )
    }

    private var heading: String { self.say("Test users", "Usuarios de prueba") }

    /// The list of the playground, with the button that saves its current user.
    var list: HTML {
        let kept = ["flag", "at"].map { ($0, self.context.parameter($0)) }
        let rows = self.users.map { user -> HTML in
            """
            <li><span><a href="\(self.link(.playground, query: kept + user.query))">\(user.name)</a><small>\(user.traits)</small></span>\
            <button class="icon" name="remove" value="\(user.user.targetingKey)" \
            aria-label="\(self.say("Remove", "Quitar")) \(user.name)">\(icon: .x)</button></li>
            """
        }
        let name = self.context.parameter("user").trimmed
        let add: HTML =
            "<button class=\"link\">\(icon: .plus)\(self.say("Save \(name) as a test user", "Guardar a \(name) como usuario de prueba"))</button>"
        let advice = self.say(
            "Explain a user, then save them in this browser. The editor shows what each one gets before you save a flag.",
            "Explica un usuario y guárdalo en este navegador. El editor muestra qué recibe cada uno antes de guardar un flag."
        )
        return """
            <form id="test-users" method="post" action="\(self.link(changing: [:]))"><h2>\(self.heading)</h2>
            \(rows.isEmpty ? HTML("<p class=\"any\">\(advice)</p>") : HTML("<ul class=\"pins\">\(rows)</ul>"))\(if: !name.isEmpty, add)</form>
            """
    }

    /// The result of a flag for each user, now and after a change; empty without test users.
    func results(of flag: Flag, after: CallerView? = nil) -> HTML {
        let (id, now) = (self.environment, self.context.now)
        guard let old = self.store.view(of: id), let new = (after ?? self.store).view(of: id)
        else { return "" }
        let rows = self.users.map { user -> HTML in
            let (was, will) = (
                old.evaluate(flag.key, user.user, now: now),
                new.evaluate(flag.key, user.user, now: now)
            )
            let before: HTML =
                was.value == will.value
                ? "\(if: after != nil, "<small>\(self.say("same", "igual"))</small>")"
                : "\(self.result(was, of: flag))\(icon: .right)"
            let link = self.link(.playground, query: [("flag", flag.key.rawValue)] + user.query)
            return """
                <li><span><a href="\(link)">\(user.name)</a><small>\(user.traits)</small></span>\
                <span data-result>\(before) \(self.result(will, of: after?.flag(id, flag.key) ?? flag))</span></li>
                """
        }
        guard !rows.isEmpty else { return "" }
        return "<h3>\(self.heading)</h3><ul class=\"pins testers\">\(rows)</ul>"
    }
}
