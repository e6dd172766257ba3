internal import Flags
internal import Markup

/// The name and the description of one plan.
struct PlanPage: PanelPage {
    let context: PanelContext
    private let plan: Plan

    init(_ context: PanelContext) async throws {
        self.context = context
        self.plan = try context.existing(context.plan(named: context.address.rest[0]))
    }

    var title: String { self.plan.title }

    var contents: HTML {
        let id = self.plan.id
        return """
            \(self.sectionCrumb)<div class="head"><div><h1>\(self.title)</h1><p class="any"><code>\(id)</code> · \
            <a href="\(self.link(.companies, query: [("plan", id)]))">\(self.companyCount(self.companiesByPlan[id, default: 0]))</a></p></div>
            \(self.removeButton(RemovePlanAction.self, id: id))</div>\(self.readOnlyNotice(.manageTenancy))
            <form class="object" id="plan" method="post" action="\(self.link(to: SavePlanAction.self))" data-edit>
            \(SavePlanAction(context: self.context).fields(self.plan))\(self.saveBar(needs: .manageTenancy))</form>
            """
    }
}
