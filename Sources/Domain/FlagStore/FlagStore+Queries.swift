package import BanderaReleases
package import BanderaUsage
package import Flags

extension FlagStore {
    /// The flag named `key`, archived or not; `nil` when there is none.
    package func flag(_ environment: EnvironmentID, _ key: FlagKey) -> StoredFlag? {
        self.states[environment]?.flags[key]
    }

    /// The environment's flags, sorted by key; `nil` when there is no such environment.
    package func flags(
        in environment: EnvironmentID,
        includeArchived: Bool = false
    ) -> [StoredFlag]? {
        guard let state = self.states[environment] else { return nil }
        return EnvironmentView(state).flags(includeArchived: includeArchived)
    }

    /// One environment as it is now; `nil` when there is no such.
    package func view(of environment: EnvironmentID) -> EnvironmentView? {
        self.states.read(environment) { EnvironmentView($0) }
    }

    /// What the flag named `key` is for `context` at `now`.
    package func evaluate(
        _ environment: EnvironmentID,
        _ key: FlagKey,
        _ context: EvaluationContext,
        now: Timestamp
    ) -> Evaluation {
        guard let state = self.states[environment], let flag = state.compiledFlag(key) else {
            return Evaluation(error: .flagNotFound)
        }
        return flag.evaluate(context, now: now, in: state)
    }

    /// How what the flag named `key` is for `context` at `now` comes about; `nil` when there is no
    /// such flag.
    package func explain(
        _ environment: EnvironmentID,
        _ key: FlagKey,
        _ context: EvaluationContext,
        now: Timestamp
    ) -> Explanation? {
        guard let state = self.states[environment] else { return nil }
        var explanation = state.compiledFlag(key)?.explain(context, now: now, in: state)
        if let step = self.unusedPlan(
            context,
            of: state.flags[key]?.compiled.flag,
            in: environment.organization
        ) {
            explanation?.steps.insert(step, at: 0)
        }
        return explanation
    }

    /// That a context has no plan, though its company does and the flag asks for plans.
    private func unusedPlan(
        _ context: EvaluationContext,
        of flag: Flag?,
        in organization: String
    ) -> Explanation.Step? {
        guard let flag, context.plan.isEmpty,
            let company = self.tenants[organization]?.companies[context.company],
            !company.plan.isEmpty, flag.asksForPlans
        else { return nil }
        return Explanation.Step(
            name: "context",
            inputs: [
                Value.Field(name: "company", value: .string(company.id)),
                Value.Field(name: "plan of the company", value: .string(company.plan)),
            ],
            outcome: "has no plan: the plan of the company is not used"
        )
    }

    /// All organizations, sorted by id.
    package var organizations: [Organization] {
        self.tenants.values.map(\.organization).sorted { $0.id < $1.id }
    }

    /// All environments, or those of one organization, sorted by id.
    package func environments(of organization: String? = nil) -> [Environment] {
        self.states.values.map(\.environment)
            .filter { organization == nil || $0.id.organization == organization }
            .sorted { $0.id < $1.id }
    }

    /// The environment named `id`; `nil` when there is none.
    package func environment(_ id: EnvironmentID) -> Environment? { self.states[id]?.environment }

    /// Whether there is an environment named `id`.
    package func hasEnvironment(_ id: EnvironmentID) -> Bool { self.states[id] != nil }

    /// All plans, or those of one organization, sorted by organization and id.
    package func plans(of organization: String? = nil) -> [Plan] {
        self.chosenTenants(organization).flatMap { $0.plans.values.sorted { $0.id < $1.id } }
    }

    /// All companies, or those of one organization, sorted by organization and id.
    package func companies(of organization: String? = nil) -> [Company] {
        self.chosenTenants(organization).flatMap { $0.companies.values.sorted { $0.id < $1.id } }
    }

    /// Calls `body` with each company of an organization, in no particular order.
    package func visitCompanies(of organization: String, _ body: (Company) -> Void) {
        guard let companies = self.tenants[organization]?.companies else { return }
        for company in companies.values { body(company) }
    }

    /// The size of an organization, without reading its objects.
    package func size(of organization: String) -> (environments: Int, companies: Int, members: Int)
    {
        guard let tenant = self.tenants[organization] else { return (0, 0, 0) }
        return (tenant.environments.count, tenant.companies.count, tenant.members.count)
    }

    /// The distinct users of all flags of an organization, estimated.
    package func users(of organization: String) -> UInt64 {
        self.tenants[organization]?.users.estimate ?? 0
    }

    /// A company of an organization; `nil` when there is none.
    package func company(_ id: String, of organization: String) -> Company? {
        self.tenants[organization]?.companies[id]
    }

    /// The organization named `id`; `nil` when there is none.
    package func organization(_ id: String) -> Organization? { self.tenants[id]?.organization }

    /// The first `limit` companies of an organization whose ids come after one, sorted by id.
    package func companies(of organization: String, after id: String, limit: Int) -> [Company] {
        guard let companies = self.tenants[organization]?.companies else { return [] }
        return companies.keys.lazy.filter { id.isEmpty || $0 > id }.smallest(limit)
            .compactMap { companies[$0] }
    }

    /// All members, or those of one organization, sorted by organization and name.
    package func members(of organization: String? = nil) -> [TeamMember] {
        self.chosenTenants(organization).flatMap { $0.members.values.sorted { $0.name < $1.name } }
    }

    /// A member of an organization; `nil` when there is none.
    package func member(_ name: String, of organization: String) -> TeamMember? {
        self.tenants[organization]?.members[name]
    }

    /// The environment's segments, sorted by key; `nil` when there is no such environment.
    package func segments(in environment: EnvironmentID) -> [Segment]? {
        self.view(of: environment)?.segments()
    }

    /// The segment named `key`; `nil` when there is none.
    package func segment(_ environment: EnvironmentID, _ key: String) -> Segment? {
        self.states[environment]?.segments[key]?.segment
    }

    /// The releases of an environment, or of one flag, newest first; `nil` when there is no such
    /// environment.
    package func releases(
        in environment: EnvironmentID,
        flag: FlagKey? = nil,
        includeFinished: Bool = true
    ) -> [Release]? {
        guard self.hasEnvironment(environment) else { return nil }
        let releases = self.tenants[environment.organization]?.releases.sorted ?? []
        return releases.reversed().map(\.release).filter { release in
            release.environment == environment && (flag == nil || release.flag == flag)
                && (includeFinished || release.isUnfinished)
        }.map(self.current)
    }

    /// The proposals of an environment, newest first; `nil` when there is no such environment.
    package func proposals(
        in environment: EnvironmentID,
        includeFinished: Bool = true
    ) -> [Proposal]? {
        guard self.hasEnvironment(environment) else { return nil }
        let proposals = self.tenants[environment.organization]?.proposals.sorted ?? []
        return proposals.reversed().filter { proposal in
            (includeFinished || proposal.state == .open)
                && self.places(of: proposal).contains(environment)
        }.map(self.current)
    }

    /// The alerts of an organization, or of all, newest first.
    package func alerts(
        of organization: String? = nil,
        includeAcknowledged: Bool = true
    ) -> [Alert] {
        self.chosenTenants(organization).flatMap { Array($0.alerts.values) }
            .filter { includeAcknowledged || $0.acknowledgedAt == nil }
            .sorted { $0.id > $1.id }
    }

    /// The alert that revision `id` raised; `nil` when there is none, or it was forgotten.
    package func alert(_ id: Revision) -> Alert? {
        guard let organization = self.alertHomes[id] else { return nil }
        return self.tenants[organization]?.alerts[id]
    }

    /// Everything that was ever reported of the environment's flags, sorted by flag.
    package func totals(in environment: EnvironmentID) -> [UsageTotals] {
        (self.states[environment]?.totals.values).map { $0.sorted { $0.flag < $1.flag } } ?? []
    }

    /// Whether latencies were reported of a flag of the environment whose last report is not older than `time`.
    package func hasLatencies(in environment: EnvironmentID, since time: Timestamp) -> Bool {
        self.states[environment]?.totals.values.contains {
            $0.lastUpdated >= time && $0.hasLatencies
        } ?? false
    }

    /// Everything that was ever reported of one flag; `nil` when nothing was.
    package func totals(_ environment: EnvironmentID, _ key: FlagKey) -> UsageTotals? {
        self.states[environment]?.totals[key]
    }

    /// How a flag does; `nil` when nothing was ever reported of it.
    package func metrics(_ environment: EnvironmentID, _ key: FlagKey) -> FeatureMetrics? {
        guard let totals = self.states[environment]?.totals[key],
            let flag = self.states[environment]?.flags[key]?.flag
        else { return nil }
        return FeatureMetrics(totals, of: flag)
    }

    /// How the environment's flags do that were ever used, sorted by key; `nil` when there is no
    /// such environment.
    package func metrics(in environment: EnvironmentID) -> [FeatureMetrics]? {
        guard self.hasEnvironment(environment) else { return nil }
        return self.totals(in: environment).compactMap { self.metrics(environment, $0.flag) }
    }

    /// How the first `limit` of those flags do whose keys come after one, sorted by key.
    package func metrics(
        in environment: EnvironmentID,
        after key: String,
        limit: Int
    ) -> [FeatureMetrics] {
        guard let totals = self.states[environment]?.totals else { return [] }
        return totals.keys.lazy.filter { key.isEmpty || $0.rawValue > key }.smallest(limit)
            .compactMap { self.metrics(environment, $0) }
    }

    /// The session that revision `id` opened; `nil` when it never was or has ended.
    package func session(_ id: Revision) -> Session? {
        self.sessions.slot(of: id).flatMap { self.sessions[$0] }
    }

    /// How many sessions are open.
    package var sessionCount: Int { self.sessions.count }

    func chosenTenants(_ organization: String?) -> [Tenant] {
        guard let organization else {
            return self.tenants.values.sorted { $0.organization.id < $1.organization.id }
        }
        return self.tenants[organization].map { [$0] } ?? []
    }
}

extension Flag {
    fileprivate var asksForPlans: Bool {
        !self.audience.plans.isEmpty || self.targeting.overrides.contains { $0.level == .plan }
            || self.targeting.rules.contains { $0.clauses.contains { $0.attribute == "plan" } }
    }
}

/// The plans, companies and members of an organization, by their IDs.
package struct TenantDirectory {
    package let plans: PersistentDictionary<String, Plan>
    package let companies: PersistentDictionary<String, Company>
    package let members: PersistentDictionary<String, TeamMember>
}

extension FlagStore {
    /// Looks up and samples an organization's objects without sorting them.
    package func directory(of organization: String) -> TenantDirectory? {
        self.tenants[organization].map {
            TenantDirectory(
                plans: $0.plans.base,
                companies: $0.companies.base,
                members: $0.members.base
            )
        }
    }

    /// The fields that each waiting change set claims; `nil` if none waits.
    package func claims(of organization: String) -> PersistentDictionary<Revision, Claims>? {
        self.changeSets.claims[organization]
    }

    /// A proposal as it is stored, even if its object has changed since.
    package func storedProposal(_ id: Revision, of organization: String) -> Proposal? {
        self.tenants[organization]?.proposals[id]
    }

    /// Whether any experiment or guarded release lacks its final result.
    package var hasOpenExperiments: Bool { !self.openExperimentHomes.isEmpty }
}
