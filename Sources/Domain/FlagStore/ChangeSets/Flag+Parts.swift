internal import BanderaReleases
package import Flags
internal import Merging

/// The parts of a waiting set as an edit of one flag.
extension Flag {
    /// The flag after some parts of a set, or after its intent.
    package func stating(_ parts: [ChangePart], of set: ChangeSet) -> Flag {
        (parts.isEmpty ? nil : set.intent.flatMap(self.switched))
            ?? self.stating(exactly: parts, of: set)
    }

    /// The flag with the fields and overrides that some parts of a set state.
    func stating(exactly parts: [ChangePart], of set: ChangeSet) -> Flag {
        var flag = self
        var overrides = Dictionary(self.targeting.overrides.map { ($0.place, $0) }) { $1 }
        for command in parts.flatMap(\.command.singleChanges) {
            switch command {
            case .updateFlag(_, _, let patch):
                var definition = flag.definition
                patch.fill(&definition)
                flag.definition =
                    patch.rules == nil ? flag.carryingGroups(into: definition) : definition
            case .setOverride(_, _, let override): overrides[override.place] = override
            case .removeOverride(_, _, let level, let subject):
                overrides[Override.Place(level: level, subject: subject)] = nil
            default: break
            }
        }
        flag.targeting.overrides = overrides.values.sorted { $0.precedes($1) }
        let added = Set(overrides.values).subtracting(self.targeting.overrides)
        // As with `CommandStamp.isExact`.
        guard set.source.isEmpty else { return flag }
        flag.keepExceptions(despite: Array(added))
        return flag.withoutSpareCopies(since: self)
    }

    /// The parts that lead from this flag to a merged one, in place of those that were written for `base`.
    ///
    /// They still state what those stated, because other schedules can run before them.
    func parts(
        leadingTo merged: FlagDefinition,
        replacing parts: [ChangePart],
        writtenFor base: Flag,
        in place: EnvironmentID
    ) -> [ChangePart] {
        var patches: [FlagPatch] = []
        var overrides: [Command] = []
        let (wanted, stated) = (
            Set(merged.targeting.overrides), parts.flatMap(\.command.singleChanges)
        )
        let places = Set(
            (merged.targeting.overrides + base.targeting.overrides + self.targeting.overrides).map(
                \.place
            )
        )
        let (removed, set) = Override.changes(
            from: self.targeting.overrides,
            to: merged.targeting.overrides
        )
        let changed = Set(set)
        for command in stated {
            switch command {
            case .updateFlag(_, _, let patch): patches.append(patch)
            case .setOverride(_, _, let override)
            where wanted.contains(override) && !changed.contains(override):
                overrides.append(command)
            case .removeOverride(_, _, let level, let subject)
            where !places.contains(Override.Place(level: level, subject: subject)):
                overrides.append(command)
            default: break
            }
        }
        var last = patches.popLast() ?? FlagPatch()
        last.state(merged, over: self.definition)
        // An override must end before its variation does, and begin after it.
        let commands =
            removed.map { Command.removeOverride(place, self.key, $0.level, subject: $0.subject) }
            + (patches + [last]).filter { !$0.isEmpty }.map { .updateFlag(place, self.key, $0) }
            + overrides + set.map { .setOverride(place, self.key, $0) }
        return commands.map { ChangePart($0, basedOn: parts.first?.basedOn ?? self.revision) }
    }
}

extension [ChangePart] {
    /// The fields that they set; `nil` unless they only edit overrides and, with their last patch, lists.
    var editedFields: FieldSet<Flag.Field>? {
        var fields: FieldSet<Flag.Field> = []
        var overrides: FieldSet<Flag.Field> = []
        for command in self.flatMap(\.command.singleChanges) {
            switch command {
            case .updateFlag(_, _, let patch) where fields.isDisjoint(with: FlagMerge.fields):
                fields = fields.union(patch.fields)
            case .setOverride, .removeOverride: overrides = [.overrides]
            default: return nil
            }
        }
        return fields.union(overrides)
    }
}

extension FlagPatch {
    /// Takes the merged values of the fields that it has, and of those that differ from the present ones.
    fileprivate mutating func state(_ merged: FlagDefinition, over present: FlagDefinition) {
        var fields = self.fields.union(merged.changes(since: present))
        if present.targeting.hasGroups(following: fields) { fields.insert(.rules) }
        if fields.contains(.rollout) { self.rollout = merged.rollout }
        if fields.contains(.plans) { self.plans = merged.audience.plans }
        if fields.contains(.roles) { self.roles = merged.audience.roles }
        if fields.contains(.companies) { self.companies = merged.audience.companies }
        if fields.contains(.regions) { self.regions = merged.audience.regions }
        if fields.contains(.tags) { self.tags = merged.labels.tags }
        if fields.contains(.variations) { self.variations = merged.variations }
        if fields.contains(.prerequisites) { self.prerequisites = merged.targeting.prerequisites }
        if fields.contains(.targets) { self.targets = merged.targeting.targets }
        if fields.contains(.rules) { self.rules = merged.targeting.rules }
    }
}
