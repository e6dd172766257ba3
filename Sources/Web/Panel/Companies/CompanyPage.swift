internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// One company: the features that it gets, and its fields.
struct CompanyPage: PanelPage {
    let context: PanelContext
    private let company: Company
    private let matrix: FeatureMatrix

    init(_ context: PanelContext) async throws {
        self.context = context
        self.company = try context.existing(
            context.store.company(context.address.rest[0], of: context.environment.organization)
        )
        let column = FeatureMatrix.Column(
            id: self.company.id,
            name: context.say("Its users get", "Sus usuarios reciben"),
            detail: "",
            known: self.company.knownContext
        )
        self.matrix = try FeatureMatrix(context, level: .company, columns: [column])
    }

    var title: String { self.company.title }
    var scripts: [String] { ["matrix.js"] }

    var contents: HTML {
        let company = self.company
        let facts = [company.id, self.plan(named: company.plan)?.title ?? "", company.region].filter
        { !$0.isEmpty }
        let playground = self.link(
            .playground,
            query: [("company", company.id), ("plan", company.plan), ("region", company.region)]
        )
        let history = self.link(.audit, query: [("kind", "company"), ("subject", company.id)])
        let note = self.say(
            "The table assumes that your application sends this company, plan and region in the evaluation context.",
            "La tabla supone que tu aplicación envía esta empresa, plan y región en el contexto de evaluación."
        )
        return """
            \(self.sectionCrumb)<div class="head"><div><h1>\(self.title)</h1><p class="any">\(facts.joined(separator: " · "))</p></div>
            <div class="acts"><a class="button" href="\(playground)">\(self.say("Try a user", "Probar un usuario"))</a>
            <a class="button" href="\(history)">\(self.say("History", "Historial"))</a>
            \(self.removeButton(RemoveCompanyAction.self, id: company.id))</div></div>
            <div class="flagcols"><div>\(self.matrix.html())</div>
            <div class="why"><h2>\(self.say("Company", "Empresa"))</h2>\(self.readOnlyNotice(.manageTenancy))
            <form class="object" id="company" method="post" action="\(self.link(to: SaveCompanyAction.self))" data-edit>
            \(SaveCompanyAction(context: self.context).fields(company))\(self.saveBar(needs: .manageTenancy))</form>
            <small>\(note)</small></div></div>
            """
    }

    func download(_ name: String) async throws -> WebResponse? {
        name == "features" ? self.matrix.table.download(as: "features-\(self.company.id)") : nil
    }
}
