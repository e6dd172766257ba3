package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
internal import Flags
package import Service

extension ReleasePlansRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> ReleasePlansResponse {
        guard context.store.organization(self.organization) != nil else {
            throw Status(code: .notFound, message: .releasePlansOfNobody(self.organization))
        }
        let plans = context.store.releasePlans(of: self.organization)
        return ReleasePlansResponse(releasePlans: plans)
    }
}

extension FitReleasePlanRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> FitReleasePlanResponse {
        try context.store.releasePlan(
            self.name,
            for: self.key,
            in: self.environment,
            at: context.now
        )
    }
}

extension SaveReleasePlanRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> WriteResponse {
        let named = NamedReleasePlan(name: self.name, plan: self.plan)
        do throws(FlagsError) {
            try named.validate()
        } catch {
            throw .invalid(error.phrase)
        }
        let store = context.store
        _ = try self.plan.resolvingHours(of: self.organization, in: store, node: context.node)
        let kind = NamedReleasePlan.kind
        let present = try store.resource(ofReleasePlan: self.name, of: self.organization)
        let countMax = NamedReleasePlan.countMax
        guard present != nil || store.resources(kind, of: self.organization).count < countMax else {
            throw Status(Refusal(code: .limitExceeded, message: .tooManyReleasePlans(countMax)))
        }
        let resource = Resource(
            kind: kind,
            name: present?.name ?? named.resourceName,
            content: named.content
        )
        let edit = ResourceEdit(resource: resource, isUnconditional: true)
        return try await context.write(
            ResourceChange([edit], of: self.organization, needing: .release),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

extension RemoveReleasePlanRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> WriteResponse {
        guard
            let present = try context.store.resource(
                ofReleasePlan: self.name,
                of: self.organization
            )
        else { throw .noReleasePlan(self.name, of: self.organization) }
        let edit = ResourceEdit(resource: present, isRemoval: true, isUnconditional: true)
        return try await context.write(
            ResourceChange([edit], of: self.organization, needing: .release),
            reason: self.reason,
            isDryRun: self.isDryRun
        )
    }
}

extension FlagStore {
    /// The steps of a named plan for one flag.
    func releasePlan(
        _ name: String,
        for key: FlagKey,
        in environment: EnvironmentID,
        at now: Timestamp
    ) throws(Status) -> FitReleasePlanResponse {
        guard let flag = self.flag(environment, key)?.flag else { throw .noFlag(key, environment) }
        let plans = self.releasePlans(in: environment, for: key, at: now)
        guard let named = plans.first(where: { $0.isNamed(name) })
        else { throw .noReleasePlan(name, of: environment.organization) }
        guard let plan = named.plan.fitted(to: flag, at: now) else {
            let passed = Phrase.releasePlanPassed(key, flag.rollout, TextRules.quoted(named.name))
            let isForAll = FlagGroups(flag).groups[0].condition.isEmpty
            throw Status(
                code: .failedPrecondition,
                message: isForAll ? passed : .releaseToEverybody(passed, key, environment)
            )
        }
        return FitReleasePlanResponse(flagRevision: flag.revision, plan: plan)
    }

    /// A plan as it runs: without steps, it gets those of the default plan, and its guardrails if it has none.
    func completing(
        _ given: ReleasePlan,
        for key: FlagKey,
        in environment: EnvironmentID,
        node: NodeProfile
    ) throws(Status) -> ReleasePlan {
        var plan = given
        if plan.steps.isEmpty {
            let name = NamedReleasePlan.defaultName
            let usual = try self.releasePlan(name, for: key, in: environment, at: self.time).plan
            plan.steps = usual.steps
            if plan.guardrails.isEmpty { plan.guardrails = usual.guardrails }
        }
        // Before level 5, a step would limit all rules by the lists that it only repeats from the rollout.
        if !self.movesGroups, let flag = self.flag(environment, key)?.flag {
            let limit = flag.rolloutAudience(for: plan)
            for (_, list) in Audience.fields {
                for index in plan.steps.indices
                where plan.steps[index].audience?[keyPath: list] == limit[keyPath: list] {
                    plan.steps[index].audience?[keyPath: list] = flag.audience[keyPath: list]
                }
            }
        }
        return try plan.resolvingHours(of: environment.organization, in: self, node: node)
    }

    /// The resource that a write of this name changes; throws for a built-in plan.
    fileprivate func resource(
        ofReleasePlan name: String,
        of organization: String
    ) throws(Status) -> Resource? {
        let saved = self.resources(NamedReleasePlan.kind, of: organization).first {
            NamedReleasePlan($0)?.isNamed(name) == true
        }
        guard saved != nil || !NamedReleasePlan.builtIn.contains(where: { $0.isNamed(name) }) else {
            throw .invalid(.releasePlanBuiltIn(TextRules.quoted(name)))
        }
        return saved
    }
}

extension Status {
    fileprivate static func noReleasePlan(_ name: String, of organization: String) -> Status {
        Status(code: .notFound, message: .noReleasePlan(TextRules.quoted(name), organization))
    }
}
