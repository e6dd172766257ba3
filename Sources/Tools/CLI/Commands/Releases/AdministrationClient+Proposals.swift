internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags

extension AdministrationClient {
    /// A proposal of the environment, open or not, and its effects on users if it is open.
    func proposal(
        _ id: Revision,
        in environment: EnvironmentID
    ) async throws -> (Proposal, plan: ProposalsResponse) {
        // The first one that is older than the next.
        let request = ProposalsRequest(
            environment: environment,
            includeFinished: true,
            after: Revision(id.rawValue + 1),
            effectsOf: id
        )
        let response = try await self.call(request)
        guard let found = response.proposals.first, found.id == id else {
            throw CommandFailure(
                .failed,
                code: .notFound,
                "there is no proposal \(id) in \(environment)",
                next: "'bandera proposal list --finished' lists the proposals"
            )
        }
        return (found, response)
    }

    /// What a proposal changes of the thing that it is based on.
    func difference(of proposal: Proposal) async throws -> Difference {
        let environment = proposal.environment
        // The proposal of an experiment contains the flag that results from it.
        let kind = proposal.kind == "experiment" ? "flag" : proposal.kind
        var before = Value.null
        var after = proposal.plan?.document ?? proposal.segment?.document ?? .null
        if proposal.basedOn > .zero {
            switch kind {
            case "flag":
                let flag = try await self.getFlag(
                    FlagKey(proposal.subject),
                    in: environment,
                    asOf: proposal.basedOn
                ).flag
                before = FlagDefinition(flag).document
            case "segment":
                before =
                    try await self.segments(in: environment).segments
                    .first { $0.key == proposal.subject }?.definition.document ?? .null
            case "environment":
                before =
                    try await self.tenancy(organization: environment.organization).environments
                    .first { $0.id == environment }?.document ?? .null
            case "release" where proposal.changesGuardrails:
                let running = try await self.latestRelease(
                    of: FlagKey(proposal.subject),
                    in: environment
                )
                // Once it is applied, the guardrails that it replaced are only in the history.
                if running.plan != proposal.plan { before = running.plan.document }
            default: break
            }
        }
        if let flag = proposal.flag { after = flag.document }
        if let setting = proposal.setting { after = setting.document }
        return Difference(
            kind: kind,
            subject: proposal.subject,
            before: before,
            after: after
        )
    }
}
