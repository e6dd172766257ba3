internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import TimeZones

/// Prints proposals.
enum ProposalRendering {
    /// Proposals, a row each.
    ///
    /// - Parameters:
    ///   - needed: how many must approve each.
    ///   - sets: the change sets that they propose.
    static func document(
        _ response: ProposalsResponse,
        needed: Int,
        sets: [ChangeSet],
        in zone: TimeZoneRules
    ) -> Document {
        let byID = Dictionary(sets.map { ($0.id, $0) }) { $1 }
        let table = Table(
            [
                .numbers("ID"), .words("CHANGE"), .words("STATE"), .words("PROPOSED"),
                .words("APPROVALS"), .words("REASON"),
            ],
            rows: response.proposals.map { proposal in
                [
                    proposal.id.description, self.sentence(proposal, byID[proposal.id], in: zone),
                    proposal.state != .outdated && !proposal.problem.isEmpty
                        ? "blocked" : self.state(proposal, byID[proposal.id]),
                    "\(zone.rfc3339(proposal.proposedAt)) \(proposal.proposedBy)",
                    self.approvals(of: proposal, needed: needed), proposal.reason,
                ]
            }
        )
        return Document(
            table: table,
            json: NamedList("proposals", response.proposals.map { self.heading($0, byID[$0.id]) })
        )
    }

    /// A proposal and what it changes.
    static func document(
        _ proposal: Proposal,
        _ difference: Difference,
        _ plan: ProposalsResponse
    ) -> Document {
        let warnings = plan.warnings.map { "\n" + Table.printable("warning: \($0)") }.joined()
        let changes = [difference].filter { !$0.isEmpty }
        return Document(
            text: (self.title(proposal) + self.measurement(proposal)).joined(separator: "\n")
                + "\n\(DifferenceRendering.text(changes))" + plan.effects.lines + warnings
                + self.comments(proposal)
        ) { json in
            json.beginObject()
            json.member("proposal", self.heading(proposal))
            json.member("changes", changes)
            plan.effects.writeMember(to: &json)
            if !plan.warnings.isEmpty { json.member("warnings", plan.warnings) }
            json.endObject()
        }
    }

    /// The proposal of a change set, and the set's plan.
    static func document(
        _ proposal: Proposal,
        _ set: ChangeSetsResponse,
        _ rendering: ScheduleRendering
    ) -> Document {
        let lines = self.title(proposal, set.changeSets.first) + rendering.lines(of: set)
        return Document(text: lines.joined(separator: "\n") + self.comments(proposal)) { json in
            json.beginObject()
            json.member("proposal", self.heading(proposal, set.changeSets.first))
            json.member("changes", set.plans.flatMap(\.changes).map(\.difference))
            set.plans.flatMap(\.effects).writeMember(to: &json)
            if let plan = set.plans.first, !plan.warnings.isEmpty {
                json.member("warnings", plan.warnings)
            }
            if let found = set.changeSets.first { json.member("change_set", found.document) }
            if !set.problem.isEmpty { json.member("problem", set.problem) }
            json.endObject()
        }
    }

    /// Proposals of several environments, a row each.
    static func inbox(
        _ proposals: [Proposal],
        sets: [ChangeSet],
        in zone: TimeZoneRules
    ) -> Document {
        let byID = Dictionary(sets.map { ($0.id, $0) }) { $1 }
        let table = Table(
            [
                .numbers("ID"), .words("ENVIRONMENT"), .words("CHANGE"), .words("PROPOSED"),
                .words("REASON"),
            ],
            rows: proposals.map { proposal in
                [
                    proposal.id.description, proposal.environment.description,
                    self.sentence(proposal, byID[proposal.id], in: zone),
                    "\(zone.rfc3339(proposal.proposedAt)) \(proposal.proposedBy)", proposal.reason,
                ]
            }
        )
        return Document(
            table: table,
            json: NamedList("proposals", proposals.map { self.heading($0) })
        )
    }

    /// A line with its author, and one with its state.
    private static func title(_ proposal: Proposal, _ set: ChangeSet? = nil) -> [String] {
        let reason = proposal.reason.isEmpty ? "" : ": \(proposal.reason)"
        let title = "proposal \(proposal.id) of \(proposal.proposedBy)\(reason)"
        let state = self.state(proposal, set)
        var heading = state == proposal.state.rawValue ? state : "approved"
        if !proposal.finishedBy.isEmpty { heading += " by \(proposal.finishedBy)" }
        if !proposal.finishedReason.isEmpty { heading += ": \(proposal.finishedReason)" }
        if let set, state != proposal.state.rawValue {
            heading += "; change set \(set.state.rawValue)"
        }
        return [title, heading].map(Table.printable)
    }

    /// Its state; after the last approval of a change set, that of the set, which can wait for its time.
    private static func state(_ proposal: Proposal, _ set: ChangeSet?) -> String {
        proposal.isApprovedSet ? set?.state.rawValue ?? "approved" : proposal.state.rawValue
    }

    /// One line for each comment, each after a line break.
    private static func comments(_ proposal: Proposal) -> String {
        proposal.comments.map {
            "\n" + Table.printable("comment of \($0.actor), \($0.time.rfc3339): \($0.body)")
        }.joined()
    }

    /// The experiment that it starts or stops, or the guardrails of its release.
    private static func measurement(_ proposal: Proposal) -> [String] {
        let rendering = ExperimentRendering()
        switch proposal.experimentCommand?.kind {
        case .startExperiment(_, _, let plan):
            return ["Starts an experiment"] + rendering.lines(plan)
        case .stopExperiment(_, _, winner: ""): return ["Stops the experiment without a winner"]
        case .stopExperiment(_, let key, let winner):
            return [
                Table.printable("Stops the experiment with the winner \"\(winner)\""),
                "  '\(Invocation.current.suggesting("experiment show \(key)"))' shows whether the data support it",
            ]
        default: return [rendering.rules(proposal.plan?.guardrails ?? [])].filter { !$0.isEmpty }
        }
    }

    /// Such as `1 of 2: luis`; of what is finished, who approved it.
    private static func approvals(of proposal: Proposal, needed: Int) -> String {
        let names = proposal.approvals.map(\.actor).joined(separator: ", ")
        guard proposal.state == .open else { return names }
        let count = "\(proposal.approvals.count) of \(max(1, needed))"
        return names.isEmpty ? count : "\(count): \(names)"
    }

    /// Such as `rollout_update of flag new_checkout`.
    private static func sentence(
        _ proposal: Proposal,
        _ set: ChangeSet?,
        in zone: TimeZoneRules
    ) -> String {
        let time = set?.at.map { " at \(zone.rfc3339($0))" } ?? ""
        return proposal.kind == ChangeSet.kind
            ? (set.map(ScheduleRendering.summary) ?? "change set") + time
            : "\(proposal.action) of \(proposal.kind) \(proposal.subject)"
    }

    /// The proposal without what will come of it.
    private static func heading(_ proposal: Proposal, _ set: ChangeSet? = nil) -> Value {
        var heading = proposal
        (heading.flag, heading.segment, heading.plan, heading.setting) = (nil, nil, nil, nil)
        guard case .object(let fields) = heading.document else { return heading.document }
        let state = Value.Field(name: "state", value: .string(self.state(proposal, set)))
        return .object(fields.map { $0.name == state.name ? state : $0 })
    }
}

extension Proposal {
    /// Whether it is the proposal of a change set, and got its last approval.
    var isApprovedSet: Bool { self.kind == ChangeSet.kind && self.state == .applied }
}
