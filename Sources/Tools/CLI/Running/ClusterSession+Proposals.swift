internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import Panel
internal import Service

extension ClusterSession {
    /// Makes a change; if it needs approvals, a terminal offers to propose it.
    func offeringProposal<Result>(
        on terms: CommandTerms,
        _ make: (CommandTerms) async throws -> Result
    ) async throws -> Result {
        do {
            return try await make(terms)
        } catch let error as BanderaError where error.status?.cause == .needsApproval {
            guard !terms.isProposal, !terms.isUnattended, Confirmation.isPossible,
                Confirmation.ask("This change needs an approval. Propose it?")
            else { throw error }
            var proposal = terms
            proposal.isProposal = true
            return try await make(proposal)
        }
    }

    /// Prints the page of a proposal, for a person to pass on; nothing if no node serves the panel.
    func printLink(toProposal id: Revision, in environment: EnvironmentID) async {
        guard self.format == .table, StandardStreams.isOutputTerminal,
            let nodes = try? await self.client.call(TopologyRequest()).nodes,
            let node = nodes.first(where: { !$0.isRelay && !$0.webURL.isEmpty })
        else { return }
        let link = node.webURL + PanelAddress.link(toProposal: id, flag: "", in: environment)
        StandardStreams.output(Table.printable(link) + "\n")
    }
}
