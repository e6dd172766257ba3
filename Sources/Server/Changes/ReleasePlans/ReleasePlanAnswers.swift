package import BanderaClientProtocol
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
        let store = context.store
        let organization = self.environment.organization
        guard let flag = store.flag(self.environment, self.key)?.flag else {
            throw .noFlag(self.key, self.environment)
        }
        let plans = store.releasePlans(in: self.environment, for: self.key, at: context.now)
        guard let named = plans.first(where: { $0.isNamed(self.name) })
        else { throw .noReleasePlan(self.name, of: organization) }
        guard let plan = named.plan.fitted(to: flag, at: context.now) else {
            throw Status(
                code: .failedPrecondition,
                message: .releasePlanPassed(self.key, flag.rollout, TextRules.quoted(named.name))
            )
        }
        return FitReleasePlanResponse(flagRevision: flag.revision, plan: plan)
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
