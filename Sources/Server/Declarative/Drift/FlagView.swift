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
        guard !flag.isArchived, let last = base.list(hashed: base.hashes[rules]) else { return nil }
        let (fields, version) = (item.fields, flag.with(wanted))
        let sends = { (name: String) in !base.matches(name, in: fields) || base.sets[name] != nil }
        var form = FileForm(of: fields)
        form.hasLists =
            (flag.hasMovedLists || version.hasMovedLists)
            && (item.ignored.contains(.rules) || form.hasLists && !last.hasMovedLists)
        let hasOneGroup =
            form.hasAudience && !last.hasGroupRules && flag.release == nil
            && item.ignored.isDisjoint(with: Flag.audienceFields.union([.rules]))
        let statesShare = !item.ignored.contains(.rollout)
        let opens =
            hasOneGroup && statesShare && flag.phase == nil && sends(rules)
            && flag.hasFirstGroup(unlike: version)
            && (ObjectFields.audienceNames + [rollout]).allSatisfy { base.matches($0, in: fields) }
        self.flag = opens ? flag.withOpenAudience : flag
        let sendsShare = statesShare && sends(rollout)
        let editsGroup =
            sendsShare
            || (ObjectFields.audienceNames + [Flag.Field.onVariation.rawValue]).contains(
                where: sends
            )
        // A revert could not take the share out of a schedule that has it as a rule.
        var group =
            hasOneGroup && editsGroup && !(isScheduled && sendsShare)
            ? FileGroup(
                in: self.flag,
                after: base,
                rules: last,
                for: fields,
                wanted: item.definition.audience
            ) : nil
        if group?.isAbsent == true {
            // Only a new share brings back a group that others have ended, and none lowers their wider one.
            let isDark = statesShare && wanted.rollout == .none
            let wider = FlagShares(self.flag).share(of: item.definition.audience.clauses)
            if sendsShare ? wider > wanted.rollout : !isDark { group = nil }
        }
        self.group = group
        form.hasAudience = hasOneGroup && (group != nil || self.flag.hasMovedAudience)
        guard form.hasLists || form.hasAudience || opens else { return nil }
        (self.wanted, self.form) = (wanted, form)
        self.audience = hasOneGroup ? item.definition.audience : nil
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
            flags[index].targeting.rules = FlagGroups(lists).ownRules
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

extension FileGroup {
    /// The group of a source's last files, or of those before if they still wait.
    fileprivate init?(
        in flag: Flag,
        after base: SourceRecord,
        rules: ListDigest,
        for file: ObjectFields,
        wanted: Audience
    ) {
        let known = flag.items(standingFor: "") + flag.audience.clauses.flatMap(\.values)
        let stated = [base.hashes, base.hashes.merging(base.earlier) { $1 }].compactMap { hashes in
            var patch: [String: Value] = [:]
            for name in ObjectFields.audienceNames {
                guard let digest = base.list(hashed: hashes[name]) else { return Audience?.none }
                patch[name] = .array(
                    digest.base(of: file.lists[name] ?? [], [], elsewhere: known).list
                )
            }
            var definition = flag.definition
            (try? FlagPatch(document: .object(of: patch)))?.fill(&definition)
            return definition.audience
        }
        guard !stated.isEmpty else { return nil }
        let keys = Set(rules.entries.map(\.key))
        self.init(
            in: flag,
            stated: stated,
            wanted: wanted,
            isStated: { keys.contains(ListElement.all(in: [$0.document])[0].key) },
            hasStatedShare: base.matches(
                Flag.Field.rollout.rawValue,
                in: ObjectFields(flag.definition.document)
            )
        )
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
