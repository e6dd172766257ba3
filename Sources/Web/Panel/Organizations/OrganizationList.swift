internal import Flags
internal import Markup
internal import Service
internal import Views

/// All organizations of the cluster that match the search; only for those who manage the platform.
struct OrganizationList: PanelView {
    let context: PanelContext
    private let organizations: [Organization]

    init(_ context: PanelContext) {
        let search = TextSearch(context.parameter("q"))
        self.context = context
        self.organizations = context.store.organizations.filter {
            search.matches([$0.id, $0.name, $0.branding.host])
        }
    }

    var table: CSVTable {
        CSVTable(
            columns: ["id", "name", "host", "time_zone", "environments", "companies", "members"],
            rows: self.organizations.map {
                [$0.id, $0.name, $0.branding.host, $0.timeZone] + self.counts($0).map { String($0) }
            }
        )
    }

    var html: HTML {
        let title = self.say("All organizations", "Todas las organizaciones")
        let pages = Pagination(self.context, total: self.organizations.count)
        let table: HTML = """
            <table class="firms" id="organizations"><thead><tr><th>\(self.say("Organization", "Organización"))</th>\
            <th>\(self.say("Host", "Dominio"))</th>\(each: self.countNames, { "<th class=\"r\">\($0)</th>" })</tr></thead>
            <tbody>\(each: self.organizations[pages.range], self.row)</tbody></table>
            """
        let none = self.noMatch(
            self.say("No organization matches", "Ninguna organización coincide")
        )
        let hint = self.say("Name, ID or host", "Nombre, ID o dominio")
        return """
            <section id="all"><h2>\(title)</h2><form class="filters" id="filters" role="search" data-filter>
            \(self.searchField(self.say("Search organizations", "Buscar organizaciones"), placeholder: hint))\(self.filterButton)</form>
            \(self.organizations.isEmpty ? none : HTML.scrolling(title, table))\(pages.footer(csv: "organizations"))</section>
            """
    }

    private var countNames: [String] {
        [
            self.say("Environments", "Entornos"), self.say("Companies", "Empresas"),
            self.say("Members", "Miembros"),
        ]
    }

    private func counts(_ organization: Organization) -> [Int] {
        let size = self.store.size(of: organization.id)
        return [size.environments, size.companies, size.members]
    }

    private func row(_ organization: Organization) -> HTML {
        let cells = zip(self.countNames, self.counts(organization))
        return """
            <tr id="organization-\(organization.id)"><th scope="row">\
            <a href="\(self.organizationLink(organization.id))">\(organization.title)</a><small>\(organization.id)</small></th>\
            <td class="clip">\(organization.branding.host)</td>\
            \(each: cells, { "<td class=\"r num\" data-l=\"\($0.0)\">\(self.format.whole($0.1))</td>" })</tr>
            """
    }
}

extension PanelView {
    /// The page of an organization: in its environment `production` if it has one, other than `removed`.
    func organizationLink(_ id: String, without removed: EnvironmentID? = nil) -> String {
        let production = EnvironmentID(organization: id, environment: "production")
        let exists = self.store.hasEnvironment(production) && production != removed
        return PanelAddress(
            exists ? production : EnvironmentID(organization: id, environment: PanelAddress.none),
            .organizations
        ).link
    }
}
