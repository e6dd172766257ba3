internal import Flags
internal import Markup

/// The groups of the side bar, in their order.
enum NavigationGroup: String, CaseIterable {
    case daily, audience, insights, administration, operations

    init(_ section: PanelSection) {
        self =
            switch section {
            case .overview, .flags, .releases, .approvals, .experiments, .alerts: .daily
            case .plans, .companies, .segments, .playground: .audience
            case .analytics, .events, .subscribers, .report, .audit: .insights
            case .platform, .cluster: .operations
            default: .administration
            }
    }

    func name(in language: Language) -> String {
        switch self {
        case .daily: language.either("Daily work", "Trabajo diario")
        case .audience: language.either("Audience", "Audiencia")
        case .insights: language.either("Insights", "Análisis")
        case .administration: language.either("Administration", "Administración")
        case .operations: language.either("Operations", "Operación")
        }
    }
}
