internal import FlagStore
internal import Flags
internal import Service
internal import Views

/// The companies that match the filters of an address, found in one pass.
struct CompanySearch {
    /// Unsorted.
    private(set) var ids: [String] = []
    /// The matches of all filters but the plan.
    private(set) var countsByPlan: [String: Int] = [:]
    /// The regions of all companies.
    private(set) var regions: Set<String> = []

    init(_ context: PanelContext, in view: EnvironmentView) {
        let search = TextSearch(context.parameter("q"))
        let (plan, region, key) = (
            context.parameter("plan"), context.parameter("region"), context.parameter("flag")
        )
        let compiled = view.compiledFlag(FlagKey(key))
        context.store.visitCompanies(of: context.environment.organization) { company in
            if !company.region.isEmpty { self.regions.insert(company.region) }
            guard region.isEmpty || company.region == region, search.matches(company.searchTexts)
            else { return }
            if !key.isEmpty {
                guard let compiled, !compiled.flag.isArchived,
                    FlagReach(compiled, for: company.knownContext, in: view, now: context.now)
                        .isAvailable(compiled.flag)
                else { return }
            }
            self.countsByPlan[company.plan, default: 0] += 1
            if plan.isEmpty || company.plan == plan { self.ids.append(company.id) }
        }
    }
}

extension Company {
    /// The name, or else the id.
    var title: String { self.name.isEmpty ? self.id : self.name }

    /// What the contexts of all its users have in common.
    var knownContext: EvaluationContext {
        EvaluationContext(targetingKey: "", company: self.id, plan: self.plan, region: self.region)
    }

    fileprivate var searchTexts: [String] {
        var texts = [self.id, self.name]
        for attribute in self.attributes {
            if case .string(let text) = attribute.value { texts.append(text) }
        }
        return texts
    }
}
