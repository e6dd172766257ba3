internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The members of an organization, their roles, and its tokens.
struct PeoplePage: PanelPage {
    let context: PanelContext
    private let members: MemberList
    private let tokens: TokenList

    init(_ context: PanelContext) {
        let tokens = context.store.tokens(of: context.environment.organization)
        self.context = context
        self.members = MemberList(context, tokens: tokens)
        self.tokens = TokenList(context, tokens: tokens)
    }

    var scripts: [String] { ["copy.js"] }
    var style: String { "people" }

    var contents: HTML {
        let add: HTML = "\(icon: .plus)\(self.say("Invite people…", "Invitar personas…"))"
        let create: HTML = "\(icon: .key)\(self.say("New token…", "Nuevo token…"))"
        let erase = EraseMemberAction(context: self.context)
        let naming = NameMemberAction(context: self.context)
        let all = self.say("Also revoked and expired", "También revocados y vencidos")
        return """
            <div class="head"><h1>\(self.title)</h1><div class="acts">\(self.downloads)\
            \(self.opener(add, dialog: AddMembersAction.name, needs: .manageAccess, class: "button go"))</div></div>
            <form class="filters" id="filters" role="search" aria-label="\(self.title)" data-filter>
            \(self.searchField(self.say("Search members and tokens", "Buscar miembros y tokens"), placeholder: self.say("Name or role", "Nombre o rol")))
            \(self.filter("tokens", any: self.say("Valid tokens", "Tokens vigentes"), [("all", all)]))\(self.filterButton)</form>
            <div id="members">\(self.members.html)</div>
            <p class="acts">\(self.opener("\(naming.title)…", dialog: NameMemberAction.name, needs: .manageAccess))\
            \(self.opener("\(erase.title)…", dialog: EraseMemberAction.name, needs: .manageAccess))</p>
            <section aria-labelledby="roles"><h2 id="roles">Roles</h2>\(RoleGuide(context: self.context).html)</section>
            <section aria-labelledby="tokens"><div class="head"><h2 id="tokens">Tokens</h2>\
            \(self.opener(create, dialog: CreateTokenAction.name, needs: .manageAccess))</div>
            \(self.tokens.html)</section>
            \(AddMembersAction(context: self.context).html)\(naming.html)\(erase.html)
            \(CreateTokenAction(context: self.context).html(members: self.members.found))
            """
    }

    /// The menu of the three tables, with the filters of the page.
    private var downloads: HTML {
        let tables = [
            ("members", self.say("Members", "Miembros")), ("tokens", "Tokens"), ("roles", "Roles"),
        ]
        let links = tables.map { table -> HTML in
            "<a href=\"\(self.link(changing: ["download": table.0, "page": ""]))\" download>\(table.1)</a>"
        }
        return """
            <details class="menu more"><summary class="button">\(self.say("Download CSV", "Descargar CSV"))\(icon: .down)</summary>
            <div class="sheet">\(links)</div></details>
            """
    }

    func download(_ name: String) -> WebResponse? {
        switch name {
        case "members": self.members.csv.download(as: name)
        case "tokens": self.tokens.csv.download(as: name)
        case "roles": RoleGuide(context: self.context).csv.download(as: name)
        default: nil
        }
    }
}
