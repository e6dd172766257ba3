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
    /// The group of the files, if they edit it among the groups of others.
    let group: FileGroup?
    /// The flag that the files alone would make of it.
    private let wanted: FlagDefinition
    /// The audience in the files, if they decide it: `wanted` can have another one in its rules.
    private let audience: Audience?
    /// The fields that the files leave to others.
    private let ignored: FieldSet<Flag.Field>
    private let form: FileForm

    /// `nil` if the files see the flag as it is stored.
    init?(
        of flag: Flag,
        for item: DesiredState.PlacedFlag,
        wanted: FlagDefinition,
        after base: SourceRecord,
        hasEarlyAccess: Bool,
        hasRun: SourceMerge.HasRun
    ) {
        let (rules, rollout) = (Flag.Field.rules.rawValue, Flag.Field.rollout.rawValue)
        guard !flag.isArchived, let last = base.list(hashed: base.hashes[rules]) else { return nil }
        let (fields, version) = (item.fields, flag.with(wanted))
        let sends = { (name: String) in !base.matches(name, in: fields) || base.sets[name] != nil }
        let statesShare = !item.ignored.contains(.rollout)
        let statesRules = !item.ignored.contains(.rules)
        var form = FileForm(of: fields)
        form.hasLists =
            (flag.hasMovedLists || version.hasMovedLists)
            && (!statesRules || form.hasLists && !last.hasMovedLists)
        let hasOneGroup =
            form.hasAudience && !last.hasGroupRules && flag.release == nil
            && item.ignored.isDisjoint(with: Flag.audienceFields)
        let opens =
            hasOneGroup && statesShare && statesRules && flag.phase == nil && sends(rules)
            && flag.hasFirstGroup(unlike: version)
            && (ObjectFields.audienceNames + [rollout]).allSatisfy { base.matches($0, in: fields) }
        self.flag = opens ? flag.withOpenAudience : flag
        let sendsShare = statesShare && sends(rollout)
        let others = ObjectFields.audienceNames + [Flag.Field.onVariation.rawValue]
        let editsGroup = hasOneGroup && (sendsShare || others.contains(where: sends))
        let group =
            editsGroup
            ? FileGroup(
                in: self.flag,
                for: item,
                after: base,
                hasEarlyAccess: hasEarlyAccess,
                hasRun: hasRun
            ) : nil
        // Files that ignore the rules leave it to them who the rollout is for.
        let mayAdd = statesRules && group?.canBeAdded(withNewShare: sendsShare) == true
        self.group = group?.isAbsent == false || mayAdd ? group : nil
        form.hasAudience =
            hasOneGroup
            && (self.group != nil
                || statesRules && [self.flag, version].contains(where: \.hasMovedAudience))
        guard form.hasLists || form.hasAudience || opens else { return nil }
        (self.wanted, self.form) = (wanted, form)
        self.audience =
            hasOneGroup && (statesRules || self.group != nil) ? item.definition.audience : nil
        self.ignored = item.ignored
    }

    /// The units of the flag, and those that the files would give it.
    ///
    /// - Parameter isForMerge: whether to leave out groups and ignored elements, which a merge must see as edits of others.
    func versions(isForMerge: Bool = false) -> (live: ObjectFields, wanted: ObjectFields) {
        let stored = [self.flag, self.flag.with(self.wanted)]
        var flags = stored.map(self.form.arranging)
        flags[1].audience = self.audience ?? flags[1].audience
        for index in flags.indices where isForMerge && self.form.hasAudience {
            let lists = self.form.hasLists ? stored[index].withListsInPlace() : stored[index]
            flags[index].targeting.rules =
                self.ignored.contains(.rules) ? [] : FlagGroups(lists).ownRules
        }
        if let group {
            (flags[0].audience, flags[0].rollout) = (group.audience, group.share)
            if self.ignored.contains(.rollout) { flags[1].rollout = group.share }
            for index in flags.indices {
                flags[index].targeting.rules.removeAll { $0 == group.rule }
            }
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
        ObjectFields.field(of: name).map {
            self.ignored.contains($0) && Flag.listFields.contains($0)
        } == true
    }
}

extension Flag {
    /// Whether its audience is the first group of a version at 0 %, and would limit the new rules of that version.
    fileprivate func hasFirstGroup(unlike version: Flag) -> Bool {
        version.rollout == .none && version.audience.isEverybody && version.givesByRule
            && self.rollout > .none && !self.audience.isEverybody && !self.givesByRule
    }

    /// Whether one of its rules gives it to somebody.
    var givesByRule: Bool { self.targeting.rules.contains { self.share(of: $0.serve) > .none } }

    fileprivate var withOpenAudience: Flag {
        var groups = FlagGroups(self)
        groups.openAudience { $0.clauses = $1 }
        return groups.stored()
    }
}
