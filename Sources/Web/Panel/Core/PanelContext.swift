internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Service
internal import TimeZones

/// One request of a person who has signed in, and the state that answers it.
struct PanelContext: Sendable {
    let backend: any PanelBackend
    let request: WebRequest
    let visit: PanelVisit
    let address: PanelAddress
    let caller: Caller
    let state: PanelState
    let format: ReaderFormat

    /// Finds the caller, who must belong to the environment of the address.
    init(
        _ request: WebRequest,
        at address: PanelAddress,
        _ backend: any PanelBackend
    ) async throws(Status) {
        self.backend = backend
        self.request = request
        self.address = address
        self.visit = PanelVisit(request, backend.settings)
        self.state = await backend.state()
        let (store, id) = (self.state.store, address.environment)
        self.caller = try backend.access.caller(
            with: self.visit.credentials,
            in: store,
            now: self.state.now
        )
        if !self.caller.authority.permits(.readFlags, in: id) {
            // Refuses in the same words whether the environment exists or not.
            try backend.authorize(PanelSection.flags.method(in: id), by: self.caller, in: store)
        }
        let organization = store.organization(id.organization)
        let isPlaceholder =
            id.environment == PanelAddress.none && !address.section.needsEnvironment
            && (organization != nil || id.organization == PanelAddress.none)
        guard store.hasEnvironment(id) || isPlaceholder else { throw .noEnvironment(id) }
        let zones = self.visit.timeZones + [organization?.timeZone ?? ""]
        self.format = ReaderFormat(
            language: self.visit.language(default: organization?.branding.locale ?? ""),
            region: self.visit.region,
            zone: zones.compactMap(backend.timeZone).first ?? .utc,
            now: self.state.now
        )
    }

    /// The state of all tenants: check `may` before reading more than the section's method shows.
    var store: FlagStore { self.state.store }
    var now: Timestamp { self.state.now }
    var environment: EnvironmentID { self.address.environment }
    /// `nil` in a cluster without organizations.
    var organization: Organization? { self.store.organization(self.environment.organization) }

    /// Whether the panel's own script asks, which wants a part of a page.
    var wantsFragment: Bool { self.request.header("bandera-fragment") != nil }

    /// Calls a method of the service layer, with the caller's rights.
    func ask<Request: MethodRequest>(_ request: Request) async throws(Status) -> Request.Answer {
        try await self.backend.ask(request, as: self.visit.credentials)
    }

    /// A parameter of the address; empty if it is missing.
    func parameter(_ name: String) -> String { self.request.address.parameter(name) ?? "" }

    /// Whether the caller has a right here.
    func may(_ action: AccessAction) -> Bool {
        let question = self.question(action)
        return self.caller.authority.permits(
            action,
            organization: question.organization,
            environment: question.environment
        )
    }

    /// Whether the caller can open a section.
    func may(open section: PanelSection) -> Bool {
        (!section.needsEnvironment || self.store.hasEnvironment(self.environment))
            && (try? self.backend.access.check(
                self.caller,
                makes: section.method(in: self.environment)
            )) != nil
    }

    /// Where a right is needed: in the platform, the organization, or the environment.
    func question(_ action: AccessAction) -> AccessQuestion {
        switch action {
        case .managePlatform, .manageCluster: AccessQuestion(action)
        case .readTenancy, .readAccess, .manageTenancy, .manageAccess:
            AccessQuestion(action, organization: self.environment.organization)
        default: AccessQuestion(action, self.environment)
        }
    }
}
