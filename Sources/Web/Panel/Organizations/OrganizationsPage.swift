internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The current organization with its environments and, for the platform, all organizations.
struct OrganizationsPage: PanelPage {
    let context: PanelContext
    private var budget: BudgetResponse?

    init(_ context: PanelContext) async throws {
        self.context = context
        guard let id = context.organization?.id, context.may(.readTenancy) else { return }
        self.budget = try await context.ask(BudgetRequest(organization: id))
    }

    var contents: HTML {
        let name = self.say("New organization", "Nueva organización")
        let create = self.opener(
            "\(icon: .plus)\(name)",
            dialog: "new-organization",
            needs: .managePlatform,
            class: "button go"
        )
        let first = self.empty(
            self.say("Create the first organization", "Crea la primera organización"),
            self.say(
                "An organization is one tenant, with its own environments, flags, plans and members.",
                "Una organización es un tenant, con sus propios entornos, flags, planes y miembros."
            ),
            action: create,
            command: "bandera organization put acme"
        )
        let isPlatform = self.context.may(.managePlatform)
        let isFirstDay = self.context.organization == nil && self.store.organizations.isEmpty
        let dialog = self.dialog(
            "new-organization",
            title: name,
            CreateOrganizationAction.self,
            CreateOrganizationAction(context: self.context).fields
        )
        return """
            <div class="head"><h1>\(self.title)</h1>\(if: isPlatform && !isFirstDay, create)</div>
            \(self.context.organization.map(self.current) ?? "")
            \(if: isFirstDay, first)\(if: isPlatform && !isFirstDay, OrganizationList(self.context).html)\(if: isPlatform, dialog)
            """
    }

    func download(_ name: String) async throws -> WebResponse? {
        if name == "organizations", self.context.may(.managePlatform) {
            return OrganizationList(self.context).table.download(as: name)
        }
        guard name == "environments" else { return nil }
        let rows = self.store.environments(of: self.environment.organization).map {
            [
                $0.id.environment, $0.name, String(self.flagCount($0)), String($0.approvals ?? 0),
                $0.webOrigins ?? "",
            ]
        }
        return CSVTable(columns: ["id", "name", "flags", "approvals", "web_origins"], rows: rows)
            .download(as: name)
    }

    private func flagCount(_ environment: Environment) -> Int {
        self.store.view(of: environment.id)?.unarchivedCount ?? 0
    }

    private func current(_ organization: Organization) -> HTML {
        let name = self.say("New environment", "Nuevo entorno")
        let environments = self.store.environments(of: organization.id)
        let size = self.store.size(of: organization.id)
        let used = { (count: Int, quota: UInt32) in
            self.format.whole(count) + (quota == 0 ? "" : " / \(self.format.whole(quota))")
        }
        var figures = [
            (self.say("Environments", "Entornos"), self.format.whole(size.environments)),
            (
                "Flags",
                used(environments.map(self.flagCount).reduce(0, +), organization.quotas.flags)
            ),
            (
                self.say("Companies", "Empresas"),
                used(size.companies, organization.quotas.companies)
            ),
        ]
        if let budget {
            figures.append((self.say("Memory", "Memoria"), budget.memory.text))
            figures.append((self.say("Disk", "Disco"), budget.disk.text))
        }
        return """
            <section class="tenant" id="organization"><div class="head"><h2>\(organization.title) \
            <small>\(organization.id) · \(organization.timeZone.isEmpty ? "UTC" : organization.timeZone)</small></h2>
            <div class="acts"><a class="button" href="\(self.link(.organizations, "edit"))">\(icon: .edit)\
            \(self.say("Edit organization", "Editar organización"))</a>
            \(self.opener("\(icon: .plus)\(name)", dialog: "new-environment", needs: .manageTenancy))</div></div>
            <dl class="strip">\(each: figures, { "<div><dt>\($0.0)</dt><dd><b>\($0.1)</b></dd></div>" })</dl>
            \(self.table(environments))</section>
            \(self.dialog("new-environment", title: name, SaveEnvironmentAction.self, SaveEnvironmentAction(context: self.context).fields(nil)))
            """
    }

    private func table(_ environments: [Environment]) -> HTML {
        guard !environments.isEmpty else {
            return self.empty(
                self.say("Create the first environment", "Crea el primer entorno"),
                self.say(
                    "Each environment, such as production or staging, has its own flags and segments.",
                    "Cada entorno, como production o staging, tiene sus propios flags y segmentos."
                ),
                command: "bandera environment put \(self.environment.organization)/production"
            )
        }
        let table: HTML = """
            <table class="firms" id="environments"><thead><tr><th>\(self.say("Environment", "Entorno"))</th><th class="r">Flags</th>\
            <th class="r">\(self.say("Approvals", "Aprobaciones"))</th><th>\(self.say("Web origins", "Orígenes web"))</th>\
            <th><span class="sr">\(self.say("Actions", "Acciones"))</span></th></tr></thead>
            <tbody>\(each: environments, self.row)</tbody></table>
            """
        return
            "\(HTML.scrolling(self.say("Environments", "Entornos"), table))<div class=\"foot\">\(self.csvLink("environments"))</div>"
    }

    private func row(_ environment: Environment) -> HTML {
        let id = environment.id
        return """
            <tr id="environment-\(id.environment)"><th scope="row"><a href="\(PanelAddress(id, .flags).link)">\
            \(environment.name.isEmpty ? id.environment : environment.name)</a><small>\(id.description)</small></th>
            <td class="r num" data-l="Flags">\(self.format.whole(self.flagCount(environment)))</td>
            <td class="r num" data-l="\(self.say("Approvals", "Aprobaciones"))">\(self.format.whole(environment.approvals ?? 0))</td>
            <td class="clip any">\(self.flagWords.some(environment.origins))</td>
            <td class="r"><a class="button" href="\(PanelAddress(id, .organizations, ["environment"]).link)">\
            \(self.say("Edit", "Editar"))<span class="sr"> \(id.environment)</span></a></td></tr>
            """
    }
}
