package import Flags

extension FlagStore {
    /// The impact that a command has on users if it succeeds, as if it were approved.
    ///
    /// The cost depends on the flags that the command affects, and not on the size of the store.
    package func impact(of command: Command, stamp: CommandStamp) -> ChangeImpact {
        let now = max(self.time, stamp.time)
        guard let environment = command.place, let view = self.view(of: environment) else {
            return ChangeImpact()
        }
        let before = FlagSource(view, at: now)
        var after = before
        switch self.result(of: command, stamp, at: now) {
        case .flag(let flag):
            after.flag = { $0 == flag.key ? flag : before.flag($0) }
            return self.impact(flags: [flag.key], in: environment, from: before, to: after)
        case .segment(let segment):
            after.segment = { $0 == segment.key ? segment.definition : before.segment($0) }
            return self.impact(segments: [segment.key], in: environment, from: before, to: after)
        case .segmentRemoved, nil: return ChangeImpact()
        }
    }

    /// The impact of edits on their flags, and on the flags that depend on them in this store.
    package func impact(
        flags: [FlagKey] = [],
        segments: [String] = [],
        in environment: EnvironmentID,
        from before: FlagSource,
        to after: FlagSource
    ) -> ChangeImpact {
        let edited = flags.map { SegmentUser.flag($0.rawValue) } + segments.map { .segment($0) }
        return ChangeImpact(
            flags: flags,
            segments: segments,
            dependents: self.flags(reachedFrom: edited, in: environment),
            from: before,
            to: after
        )
    }

    /// The flag or segment as a command would leave it.
    private func result(
        of command: Command,
        _ stamp: CommandStamp,
        at now: Timestamp
    ) -> Change.Item? {
        switch command {
        case .createFlag(_, let definition):
            return (try? definition.validated()).map {
                .flag(Flag(creating: $0, time: now, actor: stamp.actor, revision: stamp.revision))
            }
        case .updateFlag(let environment, let key, let patch):
            guard var flag = self.flag(environment, key)?.flag else { return nil }
            patch.fill(&flag.definition)
            return .flag(flag)
        default:
            guard command.mayAffectUsers else { return nil }
            // The other commands are rare, and their result takes the state machine.
            var trial = self
            trial.time = now
            return (try? trial.effects(of: command, stamp))?.lazy.compactMap(\.item).first
        }
    }
}

extension Effect {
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
            guard others.isDisjoint(with: ChangeImpact.evaluatedFields) else { return true }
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
            case .decideProposal, .startExperiment, .stopExperiment: return true
            default: return false
            }
        default: return false
        }
    }
}
