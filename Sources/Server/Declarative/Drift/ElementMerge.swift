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
    ///   - digests: the lists that both have changed, as they were.
    ///   - causes: the units that are not written.
    init?(
        _ file: ObjectFields,
        into live: ObjectFields,
        of flag: Flag?,
        since digests: [String: ListDigest],
        keeping causes: [String: DriftCause]
    ) {
        var (mine, base) = (file, live)
        for (name, cause) in causes {
            // The merge must see the exceptions of others as their edits, in whichever field they are.
            let isTheirEdit =
                cause == .unchanged
                && ObjectFields.field(of: name).map(FlagMerge.recipientFields.contains) == true
            if isTheirEdit {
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
                in: flag
            )
            base.values[name] = Value.array(list).json
            if isContested { contested.append(name) }
        }
        guard let document = try? Self.merged([mine, live, base], of: flag) else { return nil }
        (self.document, self.contested) = (document, contested.sorted())
    }

    private static func merged(_ versions: [ObjectFields], of flag: Flag?) throws -> Value? {
        guard let flag else {
            let all = try versions.map { try SegmentDefinition(document: $0.document()) }
            let merge = SegmentMerge(mine: all[0], theirs: all[1], base: all[2])
            return merge.overlap == .conflict ? nil : merge.merged.document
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
        if flag.hasGroupRules, !flag.audience.isEverybody {
            // An audience before groups is none of them, so its lists are merged alone.
            let lists = [all[0], flag.definition, all[2]].map { version in
                var bare = flag.definition
                (bare.audience, bare.targeting.rules) = (version.audience, [])
                return bare
            }
            let merge = FlagMerge(mine: lists[0], theirs: flag.with(lists[1]), base: lists[2])
            guard merge.conflicts.isEmpty else { return nil }
            audience = merge.merged.audience
            (all[0].audience, all[2].audience) = (flag.audience, flag.audience)
        } else if all[0].audience != all[2].audience, flag.audience != all[2].audience,
            let share = flag.share(ofGroup: all[2].audience.clauses)
        {
            // The files have edited an audience that the switch has since made one group of several.
            let keepsShare = all[0].rollout == all[2].rollout
            for index in [0, 2] {
                all[index].targeting.rules = FlagGroups(flag.with(all[index])).ownRules
                if keepsShare { all[index].rollout = share }
            }
        }
        let merge = FlagMerge(mine: all[0], theirs: flag, base: all[2])
        guard merge.conflicts.isEmpty else { return nil }
        var merged = flag.with(merge.merged)
        // A merge that has moved the audience to the rules leaves none to replace.
        if let audience, audience != flag.audience {
            guard merged.audience == flag.audience else { return nil }
            merged.audience = audience
            merged.replaceMovedAudience(since: flag.audience)
        }
        return merged.definition.document
    }
}

extension Flag {
    /// The share of the group or rule that has a condition; `nil` if it has none.
    fileprivate func share(ofGroup condition: [Clause]) -> RolloutPercentage? {
        guard self.hasGroupRules, !condition.isEmpty else { return nil }
        let share = FlagShares(self).share(of: condition)
        return share > .none || FlagGroups(self).main.condition.isSame(as: condition) ? share : nil
    }
}
