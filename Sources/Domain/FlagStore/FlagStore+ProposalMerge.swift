internal import BanderaReleases
internal import Flags
internal import Merging

/// The proposals of single changes follow the changes that they do not conflict with.
extension FlagStore {
    /// Carries effects into the open proposals of their flags and segments.
    mutating func rebaseProposals(of organization: String, after effects: [Effect]) -> [Effect] {
        guard self.tenants.read(organization, { $0.proposals.hasUnended }) == true,
            let proposals = self.tenants[organization]?.proposals
        else { return [] }
        let changes = Dictionary(grouping: effects.compactMap(Alteration.init), by: \.object)
        let affected = proposals.values.filter {
            $0.state == .open && $0.object.flatMap { changes[$0] } != nil
        }
        var budget = MergeBudget()
        return affected.sorted { $0.id < $1.id }.compactMap { before in
            var proposal = before
            // A change set can change one flag several times.
            for change in before.object.flatMap({ changes[$0] }) ?? [] {
                if let row = change.row {
                    self.rebase(&proposal, over: row, &budget)
                } else {
                    self.rebase(&proposal, overSegment: change, &budget)
                }
            }
            guard proposal.basedOn != before.basedOn else { return nil }
            _ = self.store(proposal)
            return .proposal(proposal)
        }
    }

    /// Bases a proposal on the flag after a row, unless the two conflict.
    private func rebase(
        _ proposal: inout Proposal,
        over row: HistoryRow,
        _ budget: inout MergeBudget
    ) {
        guard let before = row.before, before.revision == proposal.basedOn,
            row.revision > proposal.basedOn,
            !row.isRollback, row.action != .remove
        else { return }
        let changed = FieldSet(row.after.changedFields(since: before))
        guard changed.isDisjoint(with: before.unguardedFields) else { return }
        guard var flag = proposal.flag else {
            let claimed = proposal.kind == "flag" ? Flag.evaluatedFields : Claims.reach
            if changed.isDisjoint(with: claimed) { proposal.basedOn = row.revision }
            return
        }
        // A release or an experiment that began or ended decides which fields can be changed.
        guard changed.isDisjoint(with: [.archived, .release, .phase]) else { return }
        if self.rules.mergesWaitingChanges, !changed.isDisjoint(with: FlagMerge.fields) {
            guard budget.spend(on: row.after) else { return }
            let merge = FlagMerge(mine: flag, theirs: row.after, base: before.definition)
            // Its share was not proposed for the users whom the rollout has gained.
            let isWidened =
                flag.rollout > before.rollout
                && !FlagGroups(row.after).groups[0].condition.implies(
                    FlagGroups(before).groups[0].condition
                )
            guard merge.conflicts.isEmpty, merge.repetitions.isEmpty, !isWidened else { return }
            flag = merge.merged
        } else {
            guard changed.isDisjoint(with: flag.changes(since: before.definition)) else { return }
            for field in changed.inOrder { flag.take(field, from: row.after.definition) }
            guard (try? flag.validatedInAnyStatus()) != nil else { return }
        }
        (proposal.flag, proposal.basedOn) = (flag, row.revision)
    }

    /// The same for a segment.
    private func rebase(
        _ proposal: inout Proposal,
        overSegment change: Alteration,
        _ budget: inout MergeBudget
    ) {
        guard self.rules.mergesWaitingChanges, let mine = proposal.segment, budget.spend(on: mine),
            case (_, let before?, let after?)? = change.segments,
            before.revision == proposal.basedOn
        else { return }
        let merge = SegmentMerge(mine: mine, theirs: after.definition, base: before.definition)
        guard
            merge.overlap == .none
                || merge.overlap == .repetition && merge.merged != after.definition,
            (try? merge.merged.validate(at: self.evaluationLevel)) != nil
        else { return }
        (proposal.segment, proposal.basedOn) = (merge.merged, after.revision)
    }
}

extension Proposal {
    /// The flag or the segment of a single change.
    fileprivate var object: ChangedObject? {
        let isAboutFlag = ["flag", "release", "experiment"].contains(self.kind)
        guard isAboutFlag || self.segment != nil else { return nil }
        return ChangedObject(
            isAboutFlag ? .flag : .segment,
            self.subject,
            in: self.environment.environment
        )
    }
}
