internal import BanderaReleases
package import Flags

/// The merge of two edits of a flag, element by element: an ID, an override, a rule, a group, a tag.
///
/// My edit takes effect after theirs. The state machine uses this from format level 5 on, so a change of its results
/// needs a new level.
package struct FlagMerge {
    /// The fields that say who gets a flag; one of them can store what people have put in another.
    package static let recipientFields = Self.groupFields.union([.overrides, .targets])
    /// The fields that have elements.
    package static let fields = Self.recipientFields.union([.tags, .variations, .prerequisites])
    private static let groupFields = Flag.audienceFields.union([.rollout, .rules])

    /// Means nothing after a conflict, unless it `hasBothEdits`.
    package private(set) var merged: FlagDefinition
    /// The fields in which both changed one element to different values, or that cannot be merged.
    package private(set) var conflicts: FieldSet<Flag.Field> = []
    /// The fields in which both made one edit.
    package private(set) var repetitions: FieldSet<Flag.Field> = []

    /// Whether the edits conflict only by naming the same users, so that `merged` has the elements of both.
    package private(set) var hasBothEdits = false

    private let mine: Flag
    private let theirs: Flag
    private let base: Flag

    /// - Parameter addsGroups: whether my edit is one of the switch, for which an audience is a group that limits no other.
    package init(mine: FlagDefinition, theirs: Flag, base: FlagDefinition, addsGroups: Bool = false)
    {
        let own = theirs.with(mine)
        self.init(
            mine: own.withoutCopies(ofTargetsEndedIn: theirs, since: base).definition,
            theirs: theirs.withoutCopies(ofTargetsEndedIn: own, since: base),
            since: base,
            addsGroups: addsGroups
        )
    }

    private init(mine: FlagDefinition, theirs: Flag, since base: FlagDefinition, addsGroups: Bool) {
        (self.mine, self.theirs, self.base) = (theirs.with(mine), theirs, theirs.with(base))
        self.merged = theirs.definition
        let (own, other) = (mine.changes(since: base), self.merged.changes(since: base))
        for field in own.inOrder {
            if other.contains(field) {
                self.note(self.merge(field), in: [field])
            } else {
                self.merged.take(field, from: mine)
            }
        }
        let areRelated =
            !own.isDisjoint(with: Self.groupFields) && !other.isDisjoint(with: Self.groupFields)
            && (addsGroups || [self.mine, theirs, self.base].contains(where: \.hasGroupRules))
        let changed = FieldSet(other.inOrder.filter(Self.recipientFields.contains))
        // A list that is a rule in one version has no field of its own.
        let hasMovedLists =
            !changed.isEmpty && !own.isDisjoint(with: Self.recipientFields)
            && [self.mine, theirs, self.base].contains(where: \.hasMovedLists)
        if areRelated || hasMovedLists
            || [.targets, .rules].contains(where: { own.contains($0) && other.contains($0) })
            || theirs.with(self.merged).passesStop(of: theirs, since: self.base)
        {
            self.mergeRecipients(changed, addsGroups: addsGroups)
        } else if addsGroups, !changed.isEmpty, !own.isDisjoint(with: Self.recipientFields) {
            // One company can be a list in one edit, and a group in the other.
            self.note(self.recipients(addingGroups: true).overlap, in: changed)
        }
        if !self.repetitions.isDisjoint(with: [.enabled, .status]), mine.enabled,
            self.endsTheirGroup
        {
            self.conflicts.insert(.enabled)
        }
        if self.conflicts.isEmpty || self.hasBothEdits,
            (try? self.merged.validatedInAnyStatus()) == nil
        {
            self.conflicts = self.conflicts.isEmpty ? other : self.conflicts
            self.hasBothEdits = false
        }
    }

    /// Merges a field that both have changed; targets and rules are left to `mergeRecipients`.
    private mutating func merge(_ field: Flag.Field) -> EditOverlap {
        switch field {
        case .targets, .rules: .none
        case .plans: self.merge(audience: \.audience.plans)
        case .roles: self.merge(audience: \.audience.roles)
        case .companies: self.merge(audience: \.audience.companies)
        case .regions: self.merge(audience: \.audience.regions)
        case .tags: self.merge(\.labels.tags) { $0 }
        case .variations: self.merge(\.variations, by: \.name)
        case .prerequisites: self.merge(\.targeting.prerequisites, by: \.flag)
        case .overrides: self.mergeOverrides()
        default:
            self.mine.definition.changes(since: self.theirs.definition).contains(field)
                ? .conflict : .repetition
        }
    }

    private mutating func merge<Item: Equatable, ID: Hashable>(
        _ list: WritableKeyPath<FlagDefinition, [Item]>,
        by id: (Item) -> ID
    ) -> EditOverlap {
        let lists = [self.mine, self.theirs, self.base].map { $0.definition[keyPath: list] }
        let merge = ListMerge(mine: lists[0], theirs: lists[1], base: lists[2], id: id)
        self.merged[keyPath: list] = merge.merged
        return merge.overlap
    }

    /// An empty list means everybody, and not nobody.
    private mutating func merge(
        audience list: WritableKeyPath<FlagDefinition, [String]>
    ) -> EditOverlap {
        let overlap = self.merge(list) { $0 }
        let lists = [
            self.mine.definition, self.theirs.definition, self.base.definition, self.merged,
        ]
        .map { $0[keyPath: list] }
        return lists.contains(where: \.isEmpty) ? EditOverlap(lists[0], lists[1]) : overlap
    }

    private mutating func mergeOverrides() -> EditOverlap {
        let overlap = self.merge(\.targeting.overrides) { [$0.level.rawValue, $0.subject] }
        self.merged.targeting.overrides.sort { $0.precedes($1) }
        return overlap
    }

    private func recipients(addingGroups addsGroups: Bool) -> RecipientMerge {
        RecipientMerge(
            mine: self.mine,
            theirs: self.theirs,
            base: self.base,
            addsGroups: addsGroups
        )
    }

    /// - Parameter changed: the fields of their edit, which a conflict names.
    private mutating func mergeRecipients(_ changed: FieldSet<Flag.Field>, addsGroups: Bool) {
        let merge = self.recipients(addingGroups: addsGroups)
        // Their elements decide, and not the fields that happen to store them.
        let decided = merge.hasPlainAudience ? [.overrides] : Self.recipientFields
        let locks = self.conflicts.contains(.overrides)
        self.conflicts.subtract(decided)
        self.repetitions.subtract(decided)
        let serves = [self.mine, self.theirs].allSatisfy {
            $0.definition.changes(since: self.base.definition).isDisjoint(with: [
                .onVariation, .offVariation, .hashing,
            ])
        }
        var flag = self.theirs.with(self.merged)
        let isMerged = serves && !locks && merge.apply(to: &flag)
        let overlap = isMerged ? merge.overlap : .conflict
        self.hasBothEdits = isMerged && overlap == .conflict && self.conflicts.isEmpty
        self.note(overlap, in: changed)
        self.merged = flag.definition
    }

    /// Whether my edit ends a group that nobody had while the flag was off, and that they have turned on with it.
    private var endsTheirGroup: Bool {
        let groups = [self.mine, self.theirs, self.base].map {
            Set(FlagGroups($0).groups.filter { $0.share > .none })
        }
        return !groups[1].intersection(groups[2]).isSubset(of: groups[0])
    }

    private mutating func note(_ overlap: EditOverlap, in fields: FieldSet<Flag.Field>) {
        if overlap == .conflict { self.conflicts = self.conflicts.union(fields) }
        if overlap == .repetition { self.repetitions = self.repetitions.union(fields) }
    }
}

extension Flag {
    /// Whether this flag, which has the fields of two edits, gives users of a stop of one edit the flag through the other.
    ///
    /// SDKs evaluate overrides before targets, and those before rules, so edits of different fields can still meet.
    ///
    /// - Parameters:
    ///   - earlier: the flag after the first edit.
    ///   - isKnown: whether the author of the second knew the first.
    package func passesStop(of earlier: Flag, since base: Flag, isKnown: Bool = false) -> Bool {
        guard self.targeting != earlier.targeting, earlier.targeting != base.targeting else {
            return false
        }
        return RowMerge(
            mine: RankedElements(self),
            theirs: RankedElements(earlier),
            base: RankedElements(base)
        )
        .passesStop(knowingTheirs: isKnown)
    }

    /// The flag without the overrides that only keep a target ahead of its new, wider one, if another edit has ended that target.
    fileprivate func withoutCopies(ofTargetsEndedIn other: Flag, since base: FlagDefinition) -> Flag
    {
        guard other.targeting.targets != base.targeting.targets,
            self.targeting.overrides != base.targeting.overrides
        else { return self }
        let added = Set(self.targeting.overrides).subtracting(base.targeting.overrides)
        guard let widest = added.map(\.level).min() else { return self }
        let listed = [base.targeting, self.targeting, other.targeting].map { targeting in
            Set(
                targeting.targets.flatMap { list in
                    list.values.map { [list.field, $0, list.variation] }
                }
            )
        }
        let ended = listed[0].intersection(listed[1]).subtracting(listed[2])
        var flag = self
        flag.targeting.overrides.removeAll {
            $0.level > widest && !$0.isLocked && added.contains($0)
                && ended.contains([$0.level.attribute, $0.subject, $0.variation])
        }
        return flag
    }

    /// Whether a release or an experiment decides its rollout.
    package var isControlled: Bool { self.release != nil || self.phase != nil }

    /// The same flag with another definition.
    package func with(_ definition: FlagDefinition) -> Flag {
        var flag = self
        flag.definition = definition
        return flag
    }
}
