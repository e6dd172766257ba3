internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import Flags

/// The steps of one organization, which become one change set.
struct StepSet: Sendable {
    let organization: String
    let steps: [ApplyStep]
    /// The positions of the steps among all steps of the plan.
    let indices: [Int]
    /// The request that makes the steps.
    var request: any ChangeSetMessage
    /// The node's last answer to it: a plan, or the result.
    var answer: ChangeResponse?

    /// The sets of a plan, in the order of their first steps.
    static func all(
        of steps: [ApplyStep],
        source: String = "",
        on terms: CommandTerms = CommandTerms()
    ) -> [StepSet] {
        Dictionary(grouping: steps.indices) { steps[$0].organization }
            .sorted { $0.value[0] < $1.value[0] }
            .map { organization, indices in
                let own = indices.map { steps[$0] }
                var request = ChangeRequest(
                    organization: organization,
                    changes: own.flatMap(\.writes),
                    terms: ChangeTerms(listed: 1),
                    source: source
                )
                request.take(terms)
                return StepSet(
                    organization: organization,
                    steps: own,
                    indices: indices,
                    request: request
                )
            }
    }

    /// The start of an error message; the cluster names the part of a set that has several.
    var failure: String {
        self.steps.count == 1 ? self.steps[0].name : Texts.cannot("change", self.organization)
    }

    /// Refuses a plan that needs approvals.
    func checkApprovals(of plan: ChangeResponse) throws(CommandFailure) {
        guard plan.approvals > 0 else { return }
        let approvals = plan.approvals == 1 ? "1 approval" : "\(plan.approvals) approvals"
        throw CommandFailure(
            .failed,
            code: .needsApproval,
            "\(self.failure): the changes need \(approvals)",
            next: "add --propose, so that others can approve them"
        )
    }

    /// The revision of each step in an applied set, whose parts have consecutive revisions.
    ///
    /// The cluster leaves out parts that change nothing. The first step's revision reveals that, and
    /// all steps then get the last revision of the set.
    func revisions(in response: ChangeResponse) -> [Revision] {
        if self.request is ApplyRequest {
            let isListed = response.changes.count == self.steps.count
            return isListed
                ? response.changes.map(\.revision) : self.steps.map { _ in response.revision }
        }
        var next = response.revision.rawValue
        var revisions: [Revision] = []
        for step in self.steps.reversed() {
            revisions.append(Revision(next))
            next -= min(next, UInt64(step.commands.count))
        }
        guard revisions.last == response.changes.first?.revision else {
            return self.steps.map { _ in response.revision }
        }
        return revisions.reversed()
    }
}
