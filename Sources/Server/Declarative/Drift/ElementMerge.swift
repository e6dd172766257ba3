internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The merge of an object of the files with the cluster's, after both have changed one of its lists.
struct ElementMerge {
    let document: Value
    /// The lists in which both have changed one element.
    let contested: [String]

    /// `nil` if the edits cannot be merged, so that each list of the files replaces the cluster's.
    ///
    /// - Parameters:
    ///   - flag: `nil` for a segment.
    ///   - group: the group of the files, if the flag has others.
    ///   - digests: the lists that both have changed, as they were.
    ///   - kept: the units that are not written.
    ///   - statesGroups: whether the files have groups in their rules, as an export can.
    init?(
        _ file: ObjectFields,
        into live: ObjectFields,
        of flag: Flag?,
        group: FileGroup?,
        since digests: [String: ListDigest],
        keeping kept: some Sequence<String>,
        statesGroups: Bool
    ) {
        var (mine, base) = (file, live)
        for name in kept {
            // The merge must see the exceptions of others as their edits, in whichever field they are.
            if ObjectFields.field(of: name).map(FlagMerge.recipientFields.contains) == true {
                base.values[name] = file[name]
            } else {
                mine.values[name] = live[name]
            }
        }
        var contested: [String] = []
        for (name, digest) in digests {
            let (list, isContested) = digest.base(
                of: file.lists[name] ?? [],
                live.lists[name] ?? [],
                elsewhere: flag?.items(standingFor: name) ?? []
            )
            // Others have opened the flag to everybody, which no merge of entries can keep.
            let isOpened =
                ObjectFields.audienceNames.contains(name) && live[name] == nil && file[name] != nil
                && !list.isEmpty && (group != nil || flag?.hasGroupRules == false)
            base.values[name] = isOpened ? nil : Value.array(list).json
            if isContested || isOpened { contested.append(name) }
        }
        guard
            let result = try? Self.merged(
                [mine, live, base],
                of: flag,
                group: group,
                statesGroups: statesGroups
            )
        else { return nil }
        self.document = result.document
        self.contested = (result.isContested ? Array(digests.keys) : contested).sorted()
    }

    /// - Returns: the object, and whether both sides have decided about the same users.
    private static func merged(
        _ versions: [ObjectFields],
        of flag: Flag?,
        group: FileGroup?,
        statesGroups: Bool
    ) throws -> (document: Value, isContested: Bool)? {
        guard var flag else {
            let all = try versions.map { try SegmentDefinition(document: $0.document()) }
            let merge = SegmentMerge(mine: all[0], theirs: all[1], base: all[2])
            return merge.overlap == .conflict ? nil : (merge.merged.document, false)
        }
        var all = try versions.map { try FlagDefinition(document: $0.document()) }
        // An exception stays, in place of a new rule for its users.
        let stopped = Set(
            flag.targeting.rules.filter { !$0.isGenerated && flag.share(of: $0.serve) == .none }
                .filter { !all[2].targeting.rules.contains($0) }.map(\.clauses.key)
        )
        let known = Set(all[2].targeting.rules.map(\.id))
        all[0].targeting.rules.removeAll {
            !known.contains($0.id) && flag.share(of: $0.serve) > .none
                && stopped.contains($0.clauses.key)
        }
        var audience: Audience?
        let hasWeights = flag.phase != nil || !flag.targeting.weights.isEmpty
        let editsMovedList = flag.storesList(editedIn: all[0].audience, since: all[2].audience)
        var edit = AudienceMerge(mine: all[0].audience, base: all[2].audience)
        if let group {
            flag = group.flag(
                with: edit.merged(into: group.audience),
                at: all[0].rollout == all[2].rollout ? group.share : all[0].rollout
            )
            // The audience also limits the rules of the files, so it stays for them, as a group without users.
            if !flag.with(all[0]).givesByRule { all[0].audience = all[2].audience }
            (all[0].rollout, all[2].rollout) = (.none, .none)
        } else if flag.hasGroupRules, !flag.audience.isEverybody, !editsMovedList {
            // An audience before groups is none of them, so its lists are merged alone.
            audience = edit.merged(into: flag.audience)
            (all[0].audience, all[2].audience) = (flag.audience, flag.audience)
        } else if editsMovedList
            || flag.release == nil && all[0].audience != all[2].audience
                && (flag.hasMovedAudience
                    ? hasWeights : !statesGroups && flag.hasListsBeforeCondition)
        {
            // The same for the lists of the rollout's group, and for the users that weights divide.
            var groups = FlagGroups(flag)
            guard groups.isExact else { return nil }
            groups.rolloutAudience = edit.merged(into: flag.rolloutAudience)
            (flag, all[0].audience) = (groups.stored(), all[2].audience)
        } else if all[0].audience != all[2].audience, flag.audience != all[2].audience,
            !statesGroups,
            let share = flag.share(ofGroup: all[2].audience.clauses)
        {
            // The files have edited an audience that the switch has since made one group of several.
            let keepsShare = all[0].rollout == all[2].rollout
            for index in [0, 2] {
                all[index].targeting.rules = FlagGroups(flag.with(all[index])).ownRules
                if keepsShare { all[index].rollout = share }
            }
        }
        let merge = FlagMerge(mine: all[0], theirs: flag, base: all[2], addsGroups: group != nil)
        guard merge.conflicts.isEmpty || merge.hasBothEdits else { return nil }
        var merged = flag.with(flag.carryingGroups(into: merge.merged))
        if let rule = group?.rule, let index = merged.targeting.rules.firstIndex(of: rule) {
            merged.targeting.rules[index].serve = .variation(merged.onVariation)
        }
        if merge.hasBothEdits { merged.keepStoppedIDs(of: flag, since: flag.with(all[2])) }
        // A merge that has moved the audience to the rules leaves none to replace.
        if let audience, audience != flag.audience {
            guard merged.audience == flag.audience else { return nil }
            merged.audience = audience
            merged.replaceMovedAudience(since: flag.audience)
        }
        return (merged.definition.document, merge.hasBothEdits || edit.isContested)
    }
}

/// The edit of an audience by files, which others can have edited too.
private struct AudienceMerge {
    let mine: Audience
    let base: Audience
    /// Whether a list of the files has replaced one of others.
    private(set) var isContested = false

    init(mine: Audience, base: Audience) { (self.mine, self.base) = (mine, base) }

    /// The lists with the edits of both sides; the files decide where one version is empty, which means everybody.
    mutating func merged(into theirs: Audience) -> Audience {
        var result = theirs
        for (_, list) in Audience.fields {
            let (own, other) = (self.mine[keyPath: list], theirs[keyPath: list])
            let old = self.base[keyPath: list]
            guard own != old, own != other else { continue }
            let merged = ListMerge(mine: own, theirs: other, base: old) { $0 }.merged
            let isReplaced = other != old && [own, other, old, merged].contains([])
            result[keyPath: list] = isReplaced ? own : merged
            self.isContested = self.isContested || isReplaced
        }
        return result
    }
}

extension Flag {
    /// Whether its rules store a list that files have edited, beside an audience or another condition of the rollout.
    fileprivate func storesList(editedIn mine: Audience, since base: Audience) -> Bool {
        guard self.release == nil, self.hasGroupRules else { return false }
        let stored = self.rolloutAudience
        let isOwn =
            !self.audience.isEverybody || !self.hasMovedAudience && stored.sharesEntry(with: base)
        return isOwn
            && Audience.fields.contains { _, list in
                mine[keyPath: list] != base[keyPath: list]
                    && self.audience[keyPath: list] != stored[keyPath: list]
            }
    }

    /// Whether its rollout has a condition that no audience can state, and its rules store lists, which none must limit.
    fileprivate var hasListsBeforeCondition: Bool {
        self.hasMovedLists && !FlagGroups(self).main.condition.audienceAndRest.rest.isEmpty
    }

    /// The share of the group or rule that has a condition; `nil` if it has none.
    fileprivate func share(ofGroup condition: [Clause]) -> RolloutPercentage? {
        guard self.hasGroupRules, !condition.isEmpty else { return nil }
        let main = FlagGroups(self).main
        // Within the rollout, a larger share can be that of a pilot.
        guard !condition.implies(main.condition) else { return main.share }
        let share = FlagShares(self).share(of: condition)
        return share > .none ? share : nil
    }

    /// Takes the IDs that a version has turned off out of the lists that would give them the flag.
    fileprivate mutating func keepStoppedIDs(of version: Flag, since base: Flag) {
        for row in version.stoppedLists(since: base) where row.form == .target {
            self.unlist(Array(row.ids), of: row.field ?? "", where: version.isOn)
        }
    }
}
