internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// The parts of the panel, by their names in addresses.
enum PanelSection: String, CaseIterable, Sendable {
    case overview = ""
    case flags, releases, alerts, plans, companies, segments, playground, analytics, cluster
    case report, people, audit, branding, organizations, settings, search, emergency, experiments
    case notifications, events, approvals, subscribers
    case newFlag = "new-flag"
    /// Answers inputs: see `SuggestionRoute`.
    case suggestions
    case platform
    /// Takes forms: see `PanelActions`.
    case action = "do"

    /// The entries of the navigation; `NavigationGroup` puts them into groups.
    static let navigation: [Self] = [
        .platform,
        .overview, .flags, .releases, .approvals, .experiments, .alerts, .plans, .companies,
        .segments,
        .playground,
        .analytics, .events, .subscribers, .cluster, .report, .people, .notifications, .audit,
        .branding,
        .organizations,
    ]

    /// The page at the rest of a path; `nil` if there is none.
    func page(at rest: [String]) -> (any PanelPage.Type)? {
        switch (self, rest.count) {
        // Releasing.
        case (.flags, 0): FlagsPage.self
        case (.flags, 1): FlagPage.self
        case (.flags, 2) where rest[1] == "edit": FlagEditorPage.self
        case (.flags, 2) where rest[1] == "history": FlagHistoryPage.self
        case (.flags, 2) where rest[1] == "environments": FlagEnvironmentsPage.self
        case (.flags, 2) where rest[1] == "connect": ConnectionPage.self
        case (.newFlag, 0): NewFlagPage.self
        case (.segments, 0...1): SegmentsPage.self
        case (.playground, 0): PlaygroundPage.self
        case (.releases, 0): ReleasesPage.self
        case (.releases, 1) where rest[0] == "new": ReleaseStartPage.self
        case (.releases, 1) where rest[0] == "guardrails": ReleaseGuardrailsPage.self
        case (.releases, 1): ChangeSetPage.self
        case (.approvals, 0): ApprovalsPage.self
        case (.experiments, 0): ExperimentsPage.self
        case (.experiments, 1) where rest[0] == "new": ExperimentStartPage.self
        case (.experiments, 1): ExperimentPage.self
        case (.alerts, 0): AlertsPage.self
        case (.alerts, 1): AlertPage.self
        case (.emergency, 0...1): EmergencyPage.self
        case (.search, 0): SearchPage.self

        // Monitoring.
        case (.overview, 0): OverviewPage.self
        case (.platform, 0): PlatformPage.self
        case (.analytics, 0): AnalyticsPage.self
        case (.events, 0): EventsPage.self
        case (.events, 1) where rest[0] == "breakdown": BreakdownPage.self
        case (.events, 1) where rest[0] == "metrics": SavedMetricsPage.self
        case (.subscribers, 0): SubscribersPage.self
        case (.report, 0): ReportPage.self
        case (.cluster, 0): ClusterPage.self
        case (.cluster, 1): DrillReportPage.self

        // Administration.
        case (.plans, 0): PlansPage.self
        case (.plans, 1): PlanPage.self
        case (.companies, 0): CompaniesPage.self
        case (.companies, 1): CompanyPage.self
        case (.organizations, 0): OrganizationsPage.self
        case (.organizations, 1): TenantEditPage.self
        case (.branding, 0): BrandingPage.self
        case (.notifications, 0): ChannelsPage.self
        case (.notifications, 1): ChannelPage.self
        case (.audit, 0): AuditPage.self

        // People.
        case (.people, 0): PeoplePage.self
        case (.settings, 0): SettingsPage.self

        default: nil
        }
    }

    /// The method whose right a visit needs, and as which the audit log counts it.
    func method(in id: EnvironmentID) -> MethodCall {
        let organization = id.organization == PanelAddress.none ? "" : id.organization
        return switch self {
        case .overview, .report: .overview(OverviewRequest(organization: organization))
        case .flags, .newFlag, .playground, .emergency, .suggestions:
            .listFlags(ListFlagsRequest(environment: id))
        case .releases, .approvals, .alerts: .releases(ReleasesRequest(environment: id))
        case .experiments: .experiments(ExperimentsRequest(environment: id))
        case .segments: .segments(SegmentsRequest(environment: id))
        case .subscribers: .subscribers(SubscribersRequest(environment: id))
        case .analytics: .metrics(MetricsRequest(environment: id))
        case .events: .rawEvents(RawEventsRequest(environment: id))
        case .plans, .companies, .branding, .organizations:
            .tenancy(TenancyRequest(organization: organization))
        case .people: .tenancy(TenancyRequest(organization: organization, wantsAccess: true))
        case .audit: .audit(AuditRequest(organization: organization, environment: id.environment))
        case .notifications: .channels(ChannelsRequest(organization: organization))
        case .platform: .rankOrganizations(RankOrganizationsRequest())
        case .cluster: .status(StatusRequest())
        case .settings, .search, .action: .whoAmI(WhoAmIRequest())
        }
    }

    /// Whether the section can only be shown in an environment that exists.
    var needsEnvironment: Bool {
        ![.platform, .organizations, .cluster, .settings, .search, .action].contains(self)
    }

    /// The icon and the name.
    func label(in language: Language) -> (icon: PanelIcon, name: String) {
        let say = language.either
        return switch self {
        case .overview: (.home, say("Overview", "Resumen"))
        case .flags: (.flag, "Flags")
        case .releases: (.steps, say("Releases", "Lanzamientos"))
        case .approvals: (.check, say("Approvals", "Aprobaciones"))
        case .experiments: (.split, say("Experiments", "Experimentos"))
        case .alerts: (.bolt, say("Alerts", "Alertas"))
        case .plans: (.grid, say("Plans", "Planes"))
        case .companies: (.firm, say("Companies", "Empresas"))
        case .segments: (.sets, say("Segments", "Segmentos"))
        case .playground: (.person, say("Playground", "Simulador"))
        case .analytics: (.chart, say("Analytics", "Analítica"))
        case .events: (.clock, say("Events", "Eventos"))
        case .subscribers: (.play, say("Subscribers", "Suscriptores"))
        case .cluster: (.nodes, say("Cluster", "Clúster"))
        case .platform: (.drill, say("Platform", "Plataforma"))
        case .report: (.page, say("Report", "Informe"))
        case .people: (.people, say("People", "Personas"))
        case .audit: (.log, say("Audit log", "Auditoría"))
        case .notifications: (.bell, say("Notifications", "Notificaciones"))
        case .branding: (.drop, say("Branding", "Marca"))
        case .organizations: (.globe, say("Organizations", "Organizaciones"))
        case .settings: (.edit, say("Settings", "Ajustes"))
        case .search, .suggestions: (.search, say("Search", "Buscar"))
        case .emergency: (.undo, say("Emergency rollback", "Rollback de emergencia"))
        case .newFlag: (.plus, say("New flag", "Nuevo flag"))
        case .action: (.check, say("Review", "Revisión"))
        }
    }
}
