internal import BanderaReleases
package import Flags
internal import Merging

extension FlagStore {
    /// Removes overrides, and then puts others in the place of those of the same level and subject.
    mutating func changeOverrides(
        of key: FlagKey,
        in environment: EnvironmentID,
        removing removed: [Override] = [],
        setting set: [Override] = [],
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let time = self.time
        let tenants = self.tenants
        let equality = self.equality
        let keepsExceptions = self.rules.overridesKeepExceptions && !stamp.isExact
        let action: HistoryAction = set.isEmpty ? .overrideRemove : .overrideSet
        let row = try self.change(key, in: environment, stamp, reason: stamp.reason) {
            (previous) throws(Refusal) in
            var flag = previous
            let stored = Set(flag.targeting.overrides.map(\.place))
            let moved = keepsExceptions ? Set(flag.movedOverrides) : []
            // An override that is set again stays behind its exceptions.
            let set = set.filter { !moved.contains($0) || stored.contains($0.place) }
            let places = Set((removed + set).map(\.place))
            let taken = stored.union(moved.map(\.place))
            for override in flag.targeting.overrides where places.contains(override.place) {
                try stamp.authority.demand(override.accessAction, in: environment)
            }
            if let missing = removed.first(where: { !taken.contains($0.place) }) {
                throw Refusal(
                    code: .notFound,
                    message: missing.subject.isEmpty
                        ? .noOverride(key, missing.level.phrase)
                        : .noOverrideOfSubject(key, missing.level.phrase, missing.subject)
                )
            }
            flag.targeting.overrides.removeAll { places.contains($0.place) }
            if !moved.isEmpty { flag.removeMovedOverrides { places.contains($0.place) } }
            flag.targeting.overrides = (flag.targeting.overrides + set).sorted { $0.precedes($1) }
            guard !equality.holds(flag, previous) else { return nil }
            if keepsExceptions {
                flag.keepExceptions(despite: set)
                flag = flag.withoutSpareCopies(since: previous)
            }
            try Refusal.checking { () throws(FlagsError) in
                _ = try FlagDefinition(flag).validatedInAnyStatus()
            }
            if let release = flag.release {
                let running = tenants[environment.organization]?.releases[release]?.release
                try running?.checkRest(of: flag, at: time, movesGroups: false)
            }
            return (flag, action)
        }
        return row.map { [.flag($0)] } ?? []
    }
}

extension Override {
    /// A level and a subject: a flag has one override for each.
    struct Place: Hashable, Sendable {
        let level: OverrideLevel
        let subject: String
    }

    var place: Place { Place(level: self.level, subject: self.subject) }

    /// Whether both are of the same level and subject: a flag has one for each.
    func hasPlace(of other: Override) -> Bool {
        self.level == other.level && self.subject == other.subject
    }

    /// The order in which a flag has its overrides: by level and subject.
    func precedes(_ other: Override) -> Bool {
        (self.level.depth, self.subject) < (other.level.depth, other.subject)
    }
}

extension Flag {
    /// Refuses to add, change or remove an override that `authority` could not set.
    func checkOverrides(
        since before: Flag,
        _ authority: Authority,
        in environment: EnvironmentID
    ) throws(Refusal) {
        let kept = Set(before.targeting.overrides).intersection(self.targeting.overrides)
        for override in before.targeting.overrides + self.targeting.overrides
        where !kept.contains(override) {
            try authority.demand(override.accessAction, in: environment)
        }
    }

    /// Refuses to change what an override gives that `authority` could not set.
    ///
    /// An override names a variation, so another value of the variation would be another override. A lock on
    /// the off variation also holds while the flag is disabled: that must not give something else.
    func checkForced(
        since before: Flag,
        _ authority: Authority,
        in environment: EnvironmentID
    ) throws(Refusal) {
        guard !before.targeting.overrides.isEmpty,
            self.variations != before.variations || self.offVariation != before.offVariation
        else {
            return
        }
        for override in before.targeting.overrides
        where !authority.permits(override.accessAction, in: environment) {
            let forced = before.variation(named: override.variation)?.value
            let off = before.variation(named: before.offVariation)?.value
            let isOff = override.isLocked && forced == off
            guard self.variation(named: override.variation)?.value == forced,
                !isOff || self.variation(named: self.offVariation)?.value == off
            else {
                throw Refusal(
                    code: .permissionDenied,
                    message: .overrideProtectsVariation(
                        override.level.phrase,
                        self.key,
                        override.variation
                    ),
                    needed: AccessQuestion(override.accessAction, environment)
                )
            }
        }
    }
}

extension Command {
    /// The single changes that a change of several overrides stands for; otherwise the command itself.
    package var singleChanges: [Command] {
        guard case .tenancy(let command) = self,
            case .changeOverrides(let environment, let key, let removed, let set) = command.kind
        else { return [self] }
        return removed.map { .removeOverride(environment, key, $0.level, subject: $0.subject) }
            + set.map { .setOverride(environment, key, $0) }
    }
}
