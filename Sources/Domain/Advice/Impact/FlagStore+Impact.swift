package import BanderaReleases
package import FlagStore
package import Flags

extension FlagStore {
    /// The impact that a command has on users if it succeeds, as if it were approved.
    ///
    /// The cost depends on the flags that the command affects, and not on the size of the store.
    package func impact(of command: Command, stamp: CommandStamp) -> ChangeImpact {
        let now = max(self.time, stamp.time)
        guard let environment = command.place else { return ChangeImpact() }
        if self.changeSet(approvedBy: command) != nil {
            let (trial, effects) = self.dryRun(command, stamp)
            return trial.impact(of: effects, since: self, at: now)
        }
        return self.impact(of: self.result(of: command, stamp, at: now), in: environment, at: now)
    }

    /// The impact that a proposal has on users once it is approved; none unless it can still be.
    package func impact(of proposal: Proposal, now: Timestamp) -> ChangeImpact {
        guard self.current(proposal).state == .open else { return ChangeImpact() }
        let stamp = CommandStamp(
            revision: Revision(self.applied.rawValue + 1),
            time: max(self.time, now),
            actor: proposal.proposedBy
        )
        if let stored = self.changeSet(of: proposal) {
            return self.impact(of: stored, stamp).onceApproved
        }
        // Not with the author's rights, which may return before the last approval.
        let effects = self.dryRun(proposal, stamp)
        return self.impact(of: effects.result, in: proposal.environment, at: stamp.time)
            .onceApproved
    }

    private func impact(
        of result: (Change.Item?, Release?),
        in environment: EnvironmentID,
        at now: Timestamp
    ) -> ChangeImpact {
        guard let view = self.view(of: environment) else { return ChangeImpact() }
        let before = FlagSource(view, at: now)
        var after = before
        var impact = ChangeImpact()
        let (item, release) = result
        switch item {
        case .flag(let flag):
            after = before.replacing(flag)
            impact = self.impact(flags: [flag.key], in: environment, from: before, to: after)
        case .segment(let segment):
            after.segment = { $0 == segment.key ? segment.definition : before.segment($0) }
            impact = self.impact(segments: [segment.key], in: environment, from: before, to: after)
        case .segmentRemoved, nil: break
        }
        if let release { self.addLaterLosses(of: release, in: after, to: &impact) }
        return impact
    }

    /// The impact of edits on their flags, and on the flags that depend on them in this store.
    ///
    /// `releases` are those that the edits started or moved on.
    package func impact(
        flags: [FlagKey] = [],
        segments: [String] = [],
        releases: [Revision] = [],
        in environment: EnvironmentID,
        from before: FlagSource,
        to after: FlagSource
    ) -> ChangeImpact {
        let edited = flags.map { SegmentUser.flag($0.rawValue) } + segments.map { .segment($0) }
        var impact = ChangeImpact(
            flags: flags,
            segments: segments,
            dependents: self.flags(reachedFrom: edited, in: environment),
            from: before,
            to: after
        )
        for id in releases {
            guard let release = self.release(id, of: environment.organization) else { continue }
            self.addLaterLosses(of: release, in: after, to: &impact)
        }
        return impact
    }

    private func addLaterLosses(
        of release: Release,
        in source: FlagSource,
        to impact: inout ChangeImpact
    ) {
        let reached = self.flags(
            reachedFrom: [.flag(release.flag.rawValue)],
            in: release.environment
        )
        impact.addLaterLosses(of: release, dependents: reached, in: source)
    }

    /// The flag or segment, and the release, as a command would leave them.
    private func result(
        of command: Command,
        _ stamp: CommandStamp,
        at now: Timestamp
    ) -> (Change.Item?, Release?) {
        switch command {
        case .createFlag(_, let definition):
            guard let valid = try? definition.validated() else { return (nil, nil) }
            let flag = Flag(
                creating: valid,
                time: now,
                actor: stamp.actor,
                revision: stamp.revision
            )
            return (.flag(flag), nil)
        case .updateFlag(let environment, let key, let patch):
            guard var flag = self.flag(environment, key)?.flag else { return (nil, nil) }
            patch.fill(&flag.definition)
            return (.flag(flag), nil)
        default:
            guard command.mayAffectUsers else { return (nil, nil) }
            // The other commands are rare, and their result takes the state machine.
            return self.dryRun(command, stamp).effects.result
        }
    }
}

extension [Effect] {
    fileprivate var result: (Change.Item?, Release?) {
        (self.compactMap(\.item).first, self.compactMap(\.changedRelease).first)
    }
}

extension Effect {
    fileprivate var changedRelease: Release? {
        if case .release(let release) = self { release } else { nil }
    }

    fileprivate var item: Change.Item? {
        switch self {
        case .flag(let row): .flag(row.after)
        case .segment(_, let segment): .segment(segment)
        default: nil
        }
    }
}

extension Command {
    /// Whether the answer to a write needs its impact; this looks at no state, so frequent writes stay cheap.
    ///
    /// New values that are distinct and not Boolean take the feature from nobody.
    package var mayAffectUsers: Bool {
        switch self {
        case .updateFlag(_, _, let patch):
            var others = patch.fields
            others.subtract([.variations])
            guard others.isDisjoint(with: Flag.evaluatedFields) else { return true }
            guard let variations = patch.variations else { return false }
            return variations.indices.contains { index in
                let value = variations[index].value
                return value.kind == .bool || variations[..<index].contains { $0.value == value }
            }
        case .createFlag, .archiveFlag, .restoreFlag, .setOverride, .removeOverride,
            .emergencyRollback, .startRelease, .controlRelease, .putSegment:
            return true
        case .tenancy(let command):
            switch command.kind {
            case .decideProposal, .startExperiment, .stopExperiment, .changeOverrides: return true
            default: return false
            }
        default: return false
        }
    }
}
