internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
internal import Flags
package import Service

extension ReleasesRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> ReleasesResponse {
        let releases = context.store.releases(
            in: self.environment,
            flag: self.flag.isEmpty ? nil : FlagKey(self.flag),
            includeFinished: self.includeFinished
        )
        guard let releases else { throw .noEnvironment(self.environment) }
        let revision = context.store.applied
        let marked = releases.lazy.filter { self.after == .zero || $0.id < self.after }.map {
            release in
            var release = release
            release.problem = context.store.obstacle(to: release)?.english ?? ""
            return release
        }
        let page = AnswerPage(
            marked,
            for: context,
            limit: self.limit
        ) { ReleasesResponse(revision: revision, releases: [$0]) }
        return ReleasesResponse(revision: revision, releases: page.elements, hasMore: page.hasMore)
    }
}

extension ProposalsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> ProposalsResponse {
        let proposals = context.store.proposals(
            in: self.environment,
            includeFinished: self.includeFinished
        )
        guard let proposals else { throw .noEnvironment(self.environment) }
        let revision = context.store.applied
        let problems = try await context.problems(
            in: self.environment.organization,
            if: proposals.contains { $0.finishedAt == nil }
        )
        let marked = proposals.lazy.filter { self.after == .zero || $0.id < self.after }.map {
            proposal in
            var proposal = proposal
            proposal.problem = problems[proposal.id] ?? ""
            return proposal
        }
        let page = AnswerPage(
            marked,
            for: context,
            limit: self.limit
        ) { ProposalsResponse(revision: revision, proposals: [$0]) }
        let answer = ProposalsResponse(
            revision: revision,
            proposals: page.elements,
            hasMore: page.hasMore
        )
        let store = context.store
        let planning = PlanningContext(context)
        let authority = context.caller.authority
        guard let proposal = proposals.first(where: { $0.id == self.effectsOf }),
            store.places(of: proposal).allSatisfy({ authority.permits(.readReleases, in: $0) })
        else { return answer }
        let explained = { @Sendable () -> ProposalsResponse in
            var answer = answer
            let plan = ChangePlan(proposal, in: planning)
            answer.effects = plan.impact.onceApproved.effects
            guard authority.mayRead(proposal, in: store)
            else { return answer }
            answer.warnings = ((plan.problem.map { [$0] } ?? []) + plan.warnings).map(\.english)
            return answer
        }
        guard store.changeSet(of: proposal) != nil else { return explained() }
        return try await context.compute(for: self.environment.organization) { explained() }
    }
}

extension AlertsRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AlertsResponse {
        let alerts = context.store.alerts(
            of: context.caller.scope(self.organization),
            includeAcknowledged: self.includeAcknowledged
        )
        let environment = context.caller.environment(self.environment)
        let revision = context.store.applied
        let page = AnswerPage(
            alerts.lazy.filter { alert in
                (self.after == .zero || alert.id < self.after)
                    && (environment.isEmpty || alert.environment.environment == environment)
                    && (self.flag.isEmpty || alert.flag.rawValue == self.flag)
            },
            for: context,
            limit: self.limit
        ) { AlertsResponse(revision: revision, alerts: [$0]) }
        return AlertsResponse(revision: revision, alerts: page.elements, hasMore: page.hasMore)
    }
}
