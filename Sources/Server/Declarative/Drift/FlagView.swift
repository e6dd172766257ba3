internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// A flag as the files of a source see it, after the switch has stored their elements in its rules.
///
/// Each element is compared where the files have it, and only a merge can write the result.
struct FlagView {
    /// The flag to merge with; it serves the same as the stored one.
    let flag: Flag
    /// The share of the files' group, if the rollout is that of another.
    let share: RolloutPercentage?
    /// The flag that the files alone would make of it.
    private let wanted: FlagDefinition
    /// The audience in the files, if they decide it: `wanted` can have another one in its rules.
    private let audience: Audience?
    /// The lists that the files leave to others.
    private let ignored: FieldSet<Flag.Field>
    private let form: FileForm

    /// `nil` if the files see the flag as it is stored.
    ///
    /// - Parameter isScheduled: whether the files take effect later.
    init?(
        of flag: Flag,
        for item: DesiredState.PlacedFlag,
        wanted: FlagDefinition,
        after base: SourceRecord,
        isScheduled: Bool
    ) {
        let (rules, rollout) = (Flag.Field.rules.rawValue, Flag.Field.rollout.rawValue)
        guard !flag.isArchived,
            flag.hasMovedLists || flag.hasGroupRules || !wanted.targeting.rules.isEmpty,
            let last = base.list(hashed: base.hashes[rules])
        else { return nil }
        let (fields, version) = (item.fields, flag.with(wanted))
        let sends = { (name: String) in !base.matches(name, in: fields) || base.sets[name] != nil }
        var form = FileForm(of: fields)
        form.hasLists =
            (flag.hasMovedLists || version.hasMovedLists)
            && (item.ignored.contains(.rules) || form.hasLists && !last.hasMovedLists)
        let hasOneGroup =
            form.hasAudience && !last.hasGroupRules && flag.release == nil
            && item.ignored.isDisjoint(with: Flag.audienceFields.union([.rules]))
        let hasShare = hasOneGroup && flag.phase == nil && !item.ignored.contains(.rollout)
        let opens =
            hasShare && sends(rules) && flag.hasFirstGroup(unlike: version)
            && (ObjectFields.audienceNames + [rollout]).allSatisfy { base.matches($0, in: fields) }
        self.flag = opens ? flag.withOpenAudience : flag
        // A revert could not take the share out of a schedule that has it as a rule.
        self.share =
            hasShare && !isScheduled && sends(rollout) ? flag.share(ofOtherGroupIn: version) : nil
        form.hasAudience = hasOneGroup && self.flag.hasMovedAudience
        guard form.hasLists || form.hasAudience || self.share != nil || opens else { return nil }
        (self.wanted, self.form) = (wanted, form)
        self.audience = hasOneGroup ? item.definition.audience : nil
        self.ignored = FieldSet(Flag.listFields.inOrder.filter(item.ignored.contains))
    }

    /// The units of the flag, and those that the files would give it.
    ///
    /// - Parameter isForMerge: whether to leave out groups and ignored elements, which a merge must see as edits of others.
    func versions(isForMerge: Bool = false) -> (live: ObjectFields, wanted: ObjectFields) {
        let stored = [self.flag, self.flag.with(self.wanted)]
        var flags = stored.map(self.form.arranging)
        flags[0].rollout = self.share ?? flags[0].rollout
        flags[1].audience = self.audience ?? flags[1].audience
        for index in flags.indices where isForMerge && self.form.hasAudience {
            let lists = self.form.hasLists ? stored[index].withListsInPlace() : stored[index]
            flags[index].targeting.rules = FlagGroups(lists).ownRules
        }
        let all = flags.map {
            ObjectFields($0.without(isForMerge ? self.ignored : []).definition.document)
        }
        return (all[0], all[1])
    }

    /// The units of another version of the flag.
    func fields(of version: FlagDefinition) -> ObjectFields {
        ObjectFields(self.form.arranging(self.flag.with(version)).definition.document)
    }

    /// Whether a unit is one of a list that the files leave to others.
    func ignores(_ name: String) -> Bool {
        ObjectFields.field(of: name).map(self.ignored.contains) == true
    }
}

extension Flag {
    /// The share of the group of another version's rollout; `nil` if that is the group of its own rollout too, or has ended.
    fileprivate func share(ofOtherGroupIn version: Flag) -> RolloutPercentage? {
        guard self.hasGroupRules, self.audience.isEverybody, self.targeting.weights.isEmpty else {
            return nil
        }
        let (groups, condition) = (FlagGroups(self), FlagGroups(version).groups[0].condition)
        guard !groups.main.condition.isSame(as: condition) else { return nil }
        let whole = groups.ownRules.filter(groups.isWholeGroup).map {
            UserGroup($0.clauses, at: .all)
        }
        return (groups.others + whole).first { $0.condition.isSame(as: condition) }?.share
    }

    /// Whether its audience is the first group of a version at 0 %, and would limit the new rules of that version.
    fileprivate func hasFirstGroup(unlike version: Flag) -> Bool {
        let givesByRule = { (flag: Flag) in
            flag.targeting.rules.contains { flag.share(of: $0.serve) > .none }
        }
        return version.rollout == .none && version.audience.isEverybody && givesByRule(version)
            && self.rollout > .none && !self.audience.isEverybody && !givesByRule(self)
    }

    fileprivate var withOpenAudience: Flag {
        var groups = FlagGroups(self)
        groups.openAudience { $0.clauses = $1 }
        return groups.stored()
    }
}
