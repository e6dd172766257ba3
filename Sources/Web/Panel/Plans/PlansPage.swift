internal import Flags
internal import Gateway
internal import Markup
internal import Service
internal import Views

/// What each plan includes.
struct PlansPage: PanelPage {
    let context: PanelContext
    private let plans: [Plan]
    private let matrix: FeatureMatrix

    init(_ context: PanelContext) async throws {
        self.context = context
        self.plans = context.plansByTier
        let (counts, first) = (context.companiesByPlan, context.parameter("from"))
        let columns = self.plans.dropFirst(self.plans.firstIndex { $0.id == first } ?? 0).prefix(
            PanelLimits.planColumnsMax
        ).map {
            plan in
            FeatureMatrix.Column(
                id: plan.id,
                name: plan.title,
                detail: """
                    \(context.companyCount(counts[plan.id, default: 0])) · <a href="\(context.link(.plans, plan.id))">\
                    \(context.say("Edit", "Editar"))<span class="sr"> \(plan.title)</span></a>
                    """,
                known: EvaluationContext(targetingKey: "", plan: plan.id)
            )
        }
        self.matrix = try FeatureMatrix(context, level: .plan, columns: columns)
    }

    var scripts: [String] { ["matrix.js"] }

    var contents: HTML {
        let name = self.say("New plan", "Nuevo plan")
        let create = { (style: String) in
            self.opener(
                "\(icon: .plus)\(name)",
                dialog: "new-plan",
                needs: .manageTenancy,
                class: style
            )
        }
        let advice = self.say(
            "Select cells, rows or columns, then say what they give. Nothing changes before you have seen the preview.",
            "Selecciona celdas, filas o columnas y elige qué dan. Nada cambia antes de que veas la vista previa."
        )
        let first = self.empty(
            self.say("Create the first plan", "Crea el primer plan"),
            self.say(
                "A plan is what you sell, such as Free or Premium. This page then sets the features of each plan.",
                "Un plan es lo que vendes, como Gratis o Premium. Después, esta página define las funciones de cada plan."
            ),
            action: create("button go"),
            command: self.suggesting("plan put PREMIUM")
        )
        return """
            <div class="head"><div><h1>\(self.title)</h1>\(if: !self.plans.isEmpty, "<p class=\"any\">\(advice)</p>")</div>\
            \(if: !self.plans.isEmpty, create("button"))</div>
            \(self.plans.isEmpty ? first : self.matrix.html(filters: self.columnFilter))
            \(self.dialog("new-plan", title: name, SavePlanAction.self, SavePlanAction(context: self.context).fields(nil)))
            """
    }

    func download(_ name: String) async throws -> WebResponse? {
        name == "features" ? self.matrix.table.download(as: "plans") : nil
    }

    /// Chooses among more plans than fit side by side.
    private var columnFilter: HTML {
        let size = PanelLimits.planColumnsMax
        guard self.plans.count > size else { return "" }
        let ranges = stride(from: 0, to: self.plans.count, by: size).map { start in
            (
                self.plans[start].id,
                "\(self.plans[start].title) – \(self.plans[min(start + size, self.plans.count) - 1].title)"
            )
        }
        return self.filter(
            "from",
            any: self.say("First \(size) plans", "Primeros \(size) planes"),
            Array(ranges.dropFirst())
        )
    }
}

extension Plan {
    /// The name, or else the id.
    var title: String { self.name.isEmpty ? self.id : self.name }

    /// The usual words for tiers, from the lowest; the empty entry is the place of all other plans.
    private static let tiers = [
        "free gratis gratuito trial prueba", "starter inicial lite basic basico bronze bronce",
        "standard estandar silver plata", "", "plus team pro professional profesional gold oro",
        "premium business negocio platinum platino", "enterprise empresarial corporate corporativo",
    ].map { $0.split(separator: " ").map { Array($0.utf8) } }

    fileprivate var tier: Int {
        let words = TextSearch.folded("\(self.id) \(self.name)").split {
            !(0x61...0x7A).contains($0)
        }.map(Array.init)
        return Self.tiers.lastIndex { $0.contains(where: words.contains) } ?? Self.tiers.firstIndex(
            of: []) ?? 0
    }
}

extension PanelView {
    /// The plans of this organization, from the lowest tier to the highest.
    var plansByTier: [Plan] {
        self.store.plans(of: self.environment.organization).map { ($0.tier, $0) }
            .sorted { ($0.0, $0.1.id) < ($1.0, $1.1.id) }.map(\.1)
    }

    /// A plan of this organization.
    func plan(named id: String) -> Plan? {
        self.store.plans(of: self.environment.organization).first { $0.id == id }
    }

    /// How many companies of this organization have each plan.
    var companiesByPlan: [String: Int] {
        var counts: [String: Int] = [:]
        self.store.visitCompanies(of: self.environment.organization) {
            counts[$0.plan, default: 0] += 1
        }
        return counts
    }

    /// `3 companies`.
    func companyCount(_ number: Int) -> String {
        self.count(number, ("company", "companies"), ("empresa", "empresas"))
    }
}
