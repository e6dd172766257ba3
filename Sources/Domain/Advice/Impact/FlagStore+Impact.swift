internal import BanderaReleases
package import FlagStore
package import Flags

/// The objects of one environment that a change wrote.
private struct Edits {
    let environment: EnvironmentID
    var flags = IndexedSet<FlagKey>()
    var segments: Set<String> = []
    var releases: [Release] = []
    /// The flags of the releases that go on at once.
    var advanced: Set<FlagKey> = []
}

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
        var places = IndexedSet<EnvironmentID>()
        var edits: [Edits] = []
        func edit(_ place: EnvironmentID, _ change: (inout Edits) -> Void) {
            let index = places.insert(place)
            if index == edits.count { edits.append(Edits(environment: place)) }
            change(&edits[index])
        }
        if case .updateFlag(let place, let key, _) = command {
            edit(place) { $0.flags.insert(key) }
        }
        var settled = self
        for case .flag(let row) in settled.takeDueSteps(after: effects, since: before)
        where row.after.definition != row.before?.definition {
            edit(row.environment) {
                $0.flags.insert(row.after.key)
                $0.advanced.insert(row.after.key)
            }
        }
        var seen: Set<Revision> = []
        for effect in effects {
            switch effect {
            case .flag(let row):
                edit(row.environment) { $0.flags.insert(row.after.key) }
            case .segment(let place, let segment):
                edit(place) { $0.segments.insert(segment.key) }
            case .release(let written) where seen.insert(written.id).inserted:
                guard
                    let release = settled.release(written.id, of: written.environment.organization),
                    settled.canGoOn(release, since: before)
                else { continue }
                edit(release.environment) { $0.releases.append(release) }
            default: continue
            }
        }
        edits.sort { $0.environment < $1.environment }
        var impact = ChangeImpact()
        for edit in edits {
            let old = before.source(of: edit.environment, at: now)
            let own = settled.impact(of: edit, from: old, through: self, limit: limit)
            guard edits.count > 1 else { return own }
            impact.add(own, in: edit.environment)
        }
        return impact
    }

    /// The impact of a patch that only replaces values, without the cost of applying it to a copy of the state.
    ///
    /// Prerequisites name variations, so no other flag is affected. `nil` if the command sets no values.
    package func impact(ofValuesIn command: Command, at now: Timestamp) -> ChangeImpact? {
        guard case .updateFlag(let environment, let key, let patch) = command,
            let variations = patch.variations, let stored = self.flag(environment, key)
        else { return nil }
        if let impact = FlagImpact(givingEverybody: variations, of: stored.compiled.flag) {
            return ChangeImpact(impact)
        }
        var flag = stored.flag
        flag.variations = variations
        let before = self.source(of: environment, at: now)
        return ChangeImpact(
            flags: [key],
            segments: [],
            dependents: [],
            from: before,
            to: before.replacing(flag)
        )
    }

    /// The impact of edits on their flags, and on the flags that depend on them in this store.
    package func impact(
        flags: [FlagKey] = [],
        segments: [String] = [],
        in environment: EnvironmentID,
        from before: FlagSource,
        to after: FlagSource,
        limit: Int = ChangeImpact.flagsMax
    ) -> ChangeImpact {
        let edited = flags.map { SegmentUser.flag($0.rawValue) } + segments.map { .segment($0) }
        return ChangeImpact(
            flags: flags,
            segments: segments,
            dependents: self.flags(reachedFrom: edited, in: environment),
            from: before,
            to: after,
            limit: limit
        )
    }

    private func impact(
        of edit: Edits,
        from old: FlagSource,
        through written: FlagStore,
        limit: Int
    ) -> ChangeImpact {
        let environment = edit.environment
        let new = self.source(of: environment, at: old.now)
        // Only the first flags are analyzed: those that users already have can lose something.
        var flags = edit.flags.elements
        if flags.count > 1 {
            let isServed = { (key: FlagKey) in old.flag(key)?.isServing == true }
            flags.sort()
            flags = flags.filter(isServed) + flags.filter { !isServed($0) }
        }
        var impact = self.impact(
            flags: flags,
            segments: edit.segments.sorted(),
            in: environment,
            from: old,
            to: new,
            limit: limit
        )
        if !edit.advanced.isEmpty {
            impact.advancesRelease = true
            let losing = Set(impact.impacts.filter { $0.loss != .nobody }.map(\.flag))
            _ = impact.addPassingLosses(
                of: edit.advanced.sorted().filter { !losing.contains($0) },
                from: old,
                to: written.source(of: environment, at: old.now)
            )
        }
        for release in edit.releases.prefix(limit) {
            let reached = self.flags(reachedFrom: [.flag(release.flag.rawValue)], in: environment)
            impact.addLaterSteps(
                of: release,
                at: self.time,
                movesGroups: self.movesGroups,
                dependents: reached,
                in: new
            )
        }
        guard self.hasOpenExperiments || self.hasWaitingChanges(in: environment.organization) else {
            return impact
        }
        let edited =
            flags.map { SegmentUser.flag($0.rawValue) } + edit.segments.map { .segment($0) }
        for key in self.flags(reachedFrom: edited, in: environment).prefix(
            min(limit, ChangeImpact.flagsMax)
        ) {
            self.addEventualGains(of: key, in: environment, from: old, to: new, into: &impact)
        }
        return impact
    }

    private func source(of environment: EnvironmentID, at now: Timestamp) -> FlagSource {
        self.view(of: environment).map { FlagSource($0, at: now) }
            ?? FlagSource(at: now, flag: { _ in nil }, segment: { _ in nil })
    }
}

extension Command {
    /// Whether the answer to a write needs a plan for its impact; this looks at no state, so frequent writes stay cheap.
    ///
    /// New values that are distinct and not Boolean need only `impact(ofValuesIn:at:)`.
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
