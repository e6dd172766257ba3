internal import BanderaReleases
package import FlagStore
package import Flags

extension FlagStore {
    /// The impact on users of the effects that led from `before` to this state.
    ///
    /// - Parameters:
    ///   - command: their cause, if it is one. A patch that changes nothing still says who has its flag.
    ///   - limit: the number of flags of each environment that are analyzed.
    package func impact(
        of effects: [Effect],
        causedBy command: Command? = nil,
        since before: FlagStore,
        at now: Timestamp,
        limit: Int = ChangeImpact.flagsMax
    ) -> ChangeImpact {
        var edits:
            [EnvironmentID: (flags: Set<FlagKey>, segments: Set<String>, releases: Set<Revision>)] =
                [:]
        if case .updateFlag(let place, let key, _) = command { edits[place] = ([key], [], []) }
        for effect in effects {
            switch effect {
            case .flag(let row):
                edits[row.environment, default: ([], [], [])].flags.insert(row.after.key)
            case .segment(let place, let segment):
                edits[place, default: ([], [], [])].segments.insert(segment.key)
            case .release(let release):
                edits[release.environment, default: ([], [], [])].releases.insert(release.id)
            default: continue
            }
        }
        var impact = ChangeImpact()
        for (environment, edit) in edits.sorted(by: { $0.key < $1.key }) {
            guard let view = self.view(of: environment) else { continue }
            let old = before.view(of: environment).map { FlagSource($0, at: now) }
            // Only the first flags are analyzed: those that users already have can lose something.
            let flags = edit.flags.sorted()
            let isServed = { (key: FlagKey) in old?.flag(key)?.isServing == true }
            let own = self.impact(
                flags: flags.filter(isServed) + flags.filter { !isServed($0) },
                segments: edit.segments.sorted(),
                releases: edit.releases.sorted(),
                in: environment,
                from: old ?? FlagSource(at: now, flag: { _ in nil }, segment: { _ in nil }),
                to: FlagSource(view, at: now),
                limit: limit
            )
            impact.add(own, in: edits.count > 1 ? environment : nil)
        }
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
        to after: FlagSource,
        limit: Int = ChangeImpact.flagsMax
    ) -> ChangeImpact {
        let edited = flags.map { SegmentUser.flag($0.rawValue) } + segments.map { .segment($0) }
        var impact = ChangeImpact(
            flags: flags,
            segments: segments,
            dependents: self.flags(reachedFrom: edited, in: environment),
            from: before,
            to: after,
            limit: limit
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
