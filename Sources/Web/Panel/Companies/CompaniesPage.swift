internal import Changes
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Spreadsheets
internal import Views

/// The customers of an organization.
struct CompaniesPage: PanelPage {
    let context: PanelContext
    private let view: EnvironmentView
    private let plans: [Plan]
    private let found: CompanySearch
    /// The usage of 30 days by company; `nil` while the records cannot be read.
    private let usage: UsageSummary?

    init(_ context: PanelContext) async throws {
        self.context = context
        self.view = try context.existing(context.store.view(of: context.environment))
        self.plans = context.plansByTier
        self.found = CompanySearch(context, in: self.view)
        self.usage = try? await UsageReader(context: context).summary(
            UsageReader.Question(
                window: UsageSpan.month.window(at: context.now),
                grouping: .company,
                groupsMax: PanelLimits.usageDownloadGroupsMax
            )
        )
    }

    var scripts: [String] { ["import.js"] }

    var contents: HTML {
        let name = self.say("New company", "Nueva empresa")
        let buttons: HTML = """
            \(self.opener("\(icon: .plus)\(name)", dialog: "new-company", needs: .manageTenancy))
            \(self.opener("\(icon: .up)\(self.say("Import…", "Importar…"))", dialog: "import", needs: .manageTenancy, class: "button go"))
            """
        let first = self.empty(
            self.say("Add your customers", "Agrega a tus clientes"),
            self.say(
                "Import companies from a spreadsheet to see which features each one gets.",
                "Importa empresas de una hoja de cálculo para ver qué funciones recibe cada una."
            ),
            action: buttons,
            command: self.suggesting("company import companies.csv")
        )
        let isEmpty = self.store.size(of: self.environment.organization).companies == 0
        return """
            <div class="head"><h1>\(self.title)</h1><div class="acts">\(if: !isEmpty, buttons)</div></div>
            \(if: isEmpty, first)\(if: !isEmpty, "\(self.filters)\(self.list)")
            \(self.dialog("new-company", title: name, SaveCompanyAction.self, SaveCompanyAction(context: self.context).fields(nil)))
            \(ImportCompaniesAction(context: self.context).uploadDialog)
            """
    }

    func download(_ name: String) async throws -> WebResponse? {
        switch name {
        case "companies":
            let companies = self.companies(self.found.ids.sorted()[...])
            guard
                companies.reduce(0, { $0 + $1.attributes.packedBytesMax })
                    <= PanelLimits.companyExportBytesMax
            else {
                throw self.exportTooLarge(command: self.suggesting("company list"))
            }
            let export = CompanyExport(companies)
            return CSVTable(columns: export.headings, rows: export.rows).download(as: name)
        case "template":
            let example = ["C-20114", "Ferretería Lupita", self.plans.first?.id ?? "", "MX", "12"]
            return CSVTable(columns: ["id", "name", "plan", "region", "seats"], rows: [example])
                .download(as: "companies-template")
        default: return nil
        }
    }

    private func companies(_ ids: ArraySlice<String>) -> [Company] {
        ids.compactMap { self.store.company($0, of: self.environment.organization) }
    }

    private var filters: HTML {
        let (counts, limit) = (self.found.countsByPlan, PanelLimits.choicesMax)
        let label = { (name: String, count: Int) -> HTML in
            "\(name) <small>\(self.format.whole(count))</small>"
        }
        let plans = self.plans.enumerated().filter {
            $0.offset < limit || $0.element.id == self.context.parameter("plan")
        }.map(\.element)
        let tabs =
            [("", label(self.say("All", "Todas"), counts.values.reduce(0, +)))]
            + plans.map { ($0.id, label($0.title, counts[$0.id, default: 0])) }
        let flags = self.view.flags(limit: PanelLimits.companyFlagsMax).map(\.flag.key.rawValue).map
        { ($0, self.say("Has \($0)", "Tiene \($0)")) }
        let hint = self.say("Name, ID or attribute", "Nombre, ID o atributo")
        return """
            <form class="filters bounded" id="filters" role="search" data-filter>
            \(self.searchField(self.say("Search companies", "Buscar empresas"), placeholder: hint))
            \(self.filter("region", any: self.say("Any region", "Cualquier región"), self.found.regions.smallest(limit).map { ($0, self.directory.name(of: $0, .region)) }))
            \(self.filter("flag", any: self.say("Any flag", "Cualquier flag"), flags))\(self.filterButton)
            \(self.filterTabs("plan", legend: "Plan", tabs))</form>
            """
    }

    private var list: HTML {
        guard !self.found.ids.isEmpty else {
            return self.noMatch(self.say("No company matches", "Ninguna empresa coincide"))
        }
        let pages = Pagination(self.context, total: self.found.ids.count)
        let shown = self.companies(
            self.found.ids.smallest(pages.range.upperBound).suffix(pages.range.count)
        )
        var table = CompanyTable(self.context, shown, plans: self.plans, in: self.view)
        if let usage { table.add(usage) }
        return "\(HTML.scrolling(self.title, table.html))\(pages.footer(csv: "companies"))"
    }
}
