internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Service

/// Reads the state with the rights that the methods for each kind of object require.
extension CurrentState {
    /// The state that files are compared with; all their objects belong to `owner`.
    init(for desired: DesiredState, of owner: String, in context: PlanningContext) throws(Status) {
        self.init()
        // Credentials for one environment or task can read flags and segments, but not the organization.
        let isHidden = !context.caller.authority.permits(.readTenancy, organization: owner)
        if !isHidden || !desired.tenants.isEmpty {
            try self.loadTenancy(of: owner, withCompanies: !desired.companies.isEmpty, in: context)
        }
        for environment in desired.places where isHidden || self.environments[environment] != nil {
            try self.load(environment, in: context)
        }
    }

    mutating func loadTenancy(
        of owner: String,
        withCompanies: Bool,
        in context: PlanningContext
    ) throws(Status) {
        try context.demand(.readTenancy, in: EnvironmentID(organization: owner, environment: ""))
        let store = context.store
        self.organizations[owner] = store.organization(owner)?.withLogoPlaceholder
        for item in store.environments(of: owner) { self.environments[item.id] = item }
        for item in store.plans(of: owner) { self.plans["\(owner)/\(item.id)"] = item }
        guard withCompanies else { return }
        for item in store.companies(of: owner) { self.companies["\(owner)/\(item.id)"] = item }
    }

    /// Adds the segments, flags and running experiments of an environment.
    mutating func load(_ environment: EnvironmentID, in context: PlanningContext) throws(Status) {
        try context.demand(.readFlags, in: environment)
        guard let view = context.store.view(of: environment) else {
            throw .noEnvironment(environment)
        }
        let isPerson = context.caller.mayReadNames
        self.segments[environment] = Dictionary(
            uniqueKeysWithValues: view.segments().map { ($0.key, isPerson ? $0 : $0.withoutNames) }
        )
        self.flags[environment] = Dictionary(
            uniqueKeysWithValues: view.unsortedFlags.map {
                ($0.flag.key, isPerson ? $0.flag : $0.flag.withoutNames)
            }
        )
        guard context.caller.authority.permits(.readReleases, in: environment) else { return }
        for stored in context.store.experiments(in: environment) where stored.experiment.isRunning {
            self.experiments[stored.experiment.id] = stored.experiment
        }
    }
}

extension PlanningContext {
    /// The name of the cluster; `nil` if the caller cannot read its status.
    var readableCluster: String? {
        let own = self.caller.authority
        let question = StatusRequest().question(own: own)
        return own.permits(
            question.action,
            organization: question.organization,
            environment: question.environment
        ) ? self.cluster : nil
    }
}
