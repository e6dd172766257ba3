internal import BanderaReleases
package import Flags
internal import Merging

/// The commands that give a flag a definition.
extension FlagDefinition {
    /// The commands that create the flag with any status.
    ///
    /// A flag can only be created as draft or active. To reach another status, it passes through
    /// these while it is disabled, so that no user gets it.
    package func creation(in place: EnvironmentID) -> [Command] {
        guard self.status != .draft, self.status != .active else {
            return [.createFlag(place, self)]
        }
        var first = self
        first.status = .active
        first.enabled = false
        var last = FlagPatch()
        last.status = self.status
        last.enabled = self.enabled
        return [.createFlag(place, first), .updateFlag(place, self.key, last)]
    }

    /// The commands that turn `present` into this definition; none if they are equal.
    package func update(
        from present: FlagDefinition,
        in place: EnvironmentID
    ) throws(FlagsError) -> [Command] {
        let patch = try FlagPatch(from: present, to: self)
        let overrides = Override.changes(
            from: present.targeting.overrides,
            to: self.targeting.overrides
        )
        // Overrides of removed variations must be removed before the patch, and overrides of new
        // variations set after it.
        let lasting = self.variations.map(\.name)
        let replaced = present.targeting.overrides.filter { old in
            !lasting.contains(old.variation)
                && overrides.set.contains { $0.level == old.level && $0.subject == old.subject }
        }
        return (overrides.removed + replaced).map { override in
            .removeOverride(place, self.key, override.level, subject: override.subject)
        }
            + (patch.isEmpty ? [] : [.updateFlag(place, self.key, patch)])
            + overrides.set.map { .setOverride(place, self.key, $0) }
    }

    /// Takes the groups that a flag stores in rules, which belong to its rollout.
    mutating func takeGroups(of flag: Flag) {
        guard self.targeting.rules != flag.targeting.rules else { return }
        var stated = flag
        stated.definition = self
        let hasGroups = [stated, flag].contains {
            $0.targeting.storesGroups
                || $0.rolloutAudience != $0.audience
        }
        guard hasGroups || flag.hasGroupRules && !stated.hasGroupRules else { return }
        // A file can lack the rollout, without which its groups cannot be read.
        let present = FlagGroups(flag).ownRules
        let (known, given) = (Set(present.map(\.id)), Set(self.targeting.rules.map(\.id)))
        // A share that belongs to no group stays, although the flag has another ID for it.
        var renamed = Dictionary(
            grouping: present.filter { $0.isRearranged && !given.contains($0.id) }.reversed(),
            by: \.clauses
        )
        let own = self.targeting.rules.compactMap { rule in
            let isOwn = known.contains(rule.id) || !rule.isGenerated && !rule.isRolloutFallback
            return isOwn ? rule : rule.followsRollout ? renamed[rule.clauses]?.popLast() : nil
        }
        self.targeting.rules = flag.rules(withOwn: own)
    }

    /// Stores its groups anew after an edit of an exported file: of the rollout, of a share, or by rules at the end.
    mutating func settleGroups(of flag: Flag) {
        guard self.targeting.storesGroups,
            self.rollout != flag.rollout || self.targeting.rules != flag.targeting.rules
        else { return }
        var stated = flag
        stated.definition = self
        let added = Array(
            self.targeting.rules.reversed().prefix { !$0.isGenerated && !$0.isRolloutFallback }
                .reversed()
        )
        stated.targeting.rules.removeLast(added.count)
        // Its overlaps were written for this rollout, for the share of the last one, or for one below all groups.
        let overlap = self.targeting.rules.last { $0.id.hasSuffix(Rule.overlapSuffix) }
        for share in [self.rollout, overlap.map { stated.share(of: $0.serve) } ?? .none, .none] {
            stated.rollout = share
            var groups = FlagGroups(stated)
            guard groups.isExact else { continue }
            guard groups.main.share != self.rollout || !added.isEmpty else { return }
            groups.moveRollout(to: self.rollout, isAlone: true)
            groups.ownRules += added
            self = groups.stored().definition
            return
        }
    }

    /// Takes the fields that a running release or experiment controls from the flag that has it.
    package mutating func keepControlled(of flag: Flag) {
        guard flag.release != nil || flag.phase != nil else { return }
        let fields: FieldSet<Flag.Field> =
            flag.release == nil
            ? [.salt, .bucketBy, .prerequisites] : Flag.audienceFields
        self.takeGroups(of: flag)
        for field in fields.union([.rollout, .weights, .hashing, .weightsHashing]).inOrder {
            self.take(field, from: flag.definition)
        }
    }
}
