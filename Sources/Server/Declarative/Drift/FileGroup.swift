internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// The group that files state with their audience and rollout, in a flag to which others have added groups.
struct FileGroup {
    private enum Place: Equatable {
        case main, absent
        case other(Int)
        /// A group at 100 % is a rule beside a smaller share.
        case rule(Int)
    }

    /// Its users and their share in the flag; if the flag lacks it, those that it is to have, at 0 %.
    let audience: Audience
    let share: RolloutPercentage
    private let flag: Flag
    /// Those of the flag, without its audience.
    private let groups: FlagGroups
    private let place: Place
    /// The audience that the files give it, and their share unless they leave that to others.
    private let wanted: (audience: Audience, share: RolloutPercentage?)

    /// `nil` if a merge of the audience and of the rollout is enough, or if the flag's groups cannot be edited one by one.
    ///
    /// - Parameters:
    ///   - stated: the audiences that the group can have, the most likely first.
    ///   - isStated: whether files have written a rule.
    ///   - hasStatedShare: whether the flag's rollout is the one of those files.
    init?(
        in flag: Flag,
        stated: [Audience],
        wanted: (audience: Audience, share: RolloutPercentage?),
        isStated: (Rule) -> Bool,
        hasStatedShare: Bool
    ) {
        var groups = FlagGroups(flag)
        guard groups.isExact, !flag.isControlled, flag.targeting.weights.isEmpty,
            !flag.hasGroupRules || flag.audience.isEverybody
        else { return nil }
        let pilots = groups.rules.indices.filter {
            groups.isWholeGroup(groups.rules[$0].rule) && !isStated(groups.rules[$0].rule)
        }
        groups.openAudience { $0.clauses = $1 }
        let places = stated.lazy.compactMap { audience -> (Place, Audience)? in
            let isSame = { (condition: [Clause]) in condition.isSame(as: audience.clauses) }
            if isSame(groups.main.condition) { return (.main, audience) }
            return groups.others.firstIndex { isSame($0.condition) }.map { (.other($0), audience) }
                ?? pilots.first { isSame(groups.rules[$0].rule.clauses) }.map {
                    (.rule($0), audience)
                }
        }
        // Others can have edited the lists of the group, or replaced them.
        let (lists, rest) = groups.main.condition.audienceAndRest
        let isOpen = wanted.share == nil && lists.isEverybody
        let overlaps =
            rest.isEmpty && (isOpen || stated.prefix(2).contains(where: lists.sharesEntry))
        let isOnly = wanted.share == nil && groups.others.isEmpty
        let isEdited = overlaps || rest.isEmpty && (hasStatedShare || isOnly)
        // Without a share in the files, nothing tells their group from a pilot within the rollout.
        let exact = places.first { [main = groups.main.condition] _, audience in
            !overlaps || wanted.share != nil || !audience.clauses.implies(main)
        }
        (self.place, self.audience) =
            exact ?? (isEdited ? (.main, lists) : (.absent, wanted.audience))
        if self.place == .main, !flag.hasGroupRules, !flag.audience.isEverybody || pilots.isEmpty {
            // One side can have named more users, and the other a larger share.
            let (present, share) = (self.audience.clauses, wanted.share ?? flag.rollout)
            let crosses =
                share < flag.rollout
                ? !hasStatedShare && !wanted.audience.clauses.implies(present)
                : share > flag.rollout && !stated.contains { present.implies($0.clauses) }
            guard crosses else { return nil }
        }
        self.share =
            switch self.place {
            case .main: groups.main.share
            case .other(let index): groups.others[index].share
            case .rule: .all
            case .absent: .none
            }
        (self.flag, self.groups, self.wanted) = (flag, groups, wanted)
    }

    /// The group of a source's last files that took effect, or else of its last files or of those before.
    ///
    /// - Parameter hasEarlyAccess: whether the rollout is the share of a group that somebody has added, even at the files' value.
    init?(
        in flag: Flag,
        for item: DesiredState.PlacedFlag,
        after base: SourceRecord,
        hasEarlyAccess: Bool,
        hasRun: SourceMerge.HasRun
    ) {
        let file = item.fields
        let known =
            flag.items(standingFor: Flag.Field.plans.rawValue)
            + flag.audience.clauses.flatMap(\.values)
        let present = ObjectFields(FileForm(of: file).listing(flag).definition.document)
        var settled: [String: String] = [:]
        for name in ObjectFields.audienceNames {
            let hash = SourceRecord.hash(of: name, in: present)
            settled[name] = base.settled(name, present: hash, hasRun)
        }
        let versions = [settled, base.hashes, base.hashes.merging(base.earlier) { $1 }]
        let stated = versions.compactMap { hashes in
            var lists: [String: Value] = [:]
            for name in ObjectFields.audienceNames {
                guard let digest = base.list(hashed: hashes[name]) else { return Audience?.none }
                lists[name] = .array(
                    digest.base(of: file.lists[name] ?? [], [], elsewhere: known).list
                )
            }
            var definition = flag.definition
            (try? FlagPatch(document: .object(of: lists)))?.fill(&definition)
            return definition.audience
        }
        guard !stated.isEmpty, let rules = base.list(hashed: base.hashes[Flag.Field.rules.rawValue])
        else { return nil }
        let keys = Set(rules.entries.map(\.key))
        self.init(
            in: flag,
            stated: stated,
            wanted: (
                item.definition.audience,
                item.ignored.contains(.rollout) ? nil : item.definition.rollout
            ),
            isStated: { keys.contains(ListElement.all(in: [$0.document])[0].key) },
            hasStatedShare: !hasEarlyAccess
                && base.hasStated(
                    Flag.Field.rollout.rawValue,
                    in: ObjectFields(flag.definition.document),
                    hasRun
                )
        )
    }

    /// Whether the files can add it: only a new share brings back a group that has ended, and none lowers a wider one.
    func canBeAdded(withNewShare isNew: Bool) -> Bool {
        guard let share = self.wanted.share else { return false }
        return isNew
            ? share >= FlagShares(self.flag).share(of: self.audience.clauses) : share == .none
    }

    /// Whether the flag has it beside the group of its rollout.
    var isSecondary: Bool { self.place != .main && !self.isAbsent }

    var isAbsent: Bool { self.place == .absent }

    /// The rule that stores it, unless the flag's groups generate that.
    var rule: Rule? {
        if case .rule(let index) = self.place { self.groups.rules[index].rule } else { nil }
    }

    /// The flag in which the group has other users or another share; the groups of others stay.
    func flag(with audience: Audience, at share: RolloutPercentage) -> Flag {
        let old = self.audience.clauses
        guard share != self.share || !self.isAbsent && !old.isSame(as: audience.clauses) else {
            return self.flag
        }
        let (new, kept) = self.parts(of: audience, at: share)
        var groups = self.groups
        for (index, own) in groups.rules.enumerated() where !self.isAbsent {
            groups.rules[index].yieldsTo = own.yieldsTo.map {
                $0.isSame(as: old) ? new.condition : $0
            }
        }
        switch self.place {
        case .main: groups.main = new
        case .other(let index): groups.others[index] = new
        case .rule(let index) where share == .all && !new.condition.isEmpty:
            groups.rules[index].rule = Rule(if: new.condition, serve: groups.serve(.all))
        case .rule(let index):
            groups.rules.remove(at: index)
            groups.others.append(new)
        case .absent: groups.others.append(new)
        }
        groups.others += [kept].compactMap(\.self)
        // As with the switch, the rollout is for everybody if that is a group.
        if let index = groups.others.firstIndex(where: { $0.condition.isEmpty && $0.share > .none })
        {
            (groups.main, groups.others[index]) = (groups.others[index], groups.main)
        }
        // A group that waits at 0 %, as after a rollback, only gets other users.
        let paused = self.groups.others + (self.isSecondary && self.share == .none ? [new] : [])
        groups.others.removeAll { [main = groups.main] in
            $0.share == .none && (!paused.contains($0) || $0 == new && self.share > .none)
                || $0.condition.isSame(as: main.condition) && $0.share <= main.share
        }
        // Others can have made this edit already.
        let isSame =
            groups.ownRules == self.groups.ownRules && Set(groups.groups) == Set(self.groups.groups)
        return isSame ? self.flag : groups.stored()
    }

    /// The merge of both sides' audiences and shares, as two groups if the users of one would get the larger share of the other.
    private func parts(
        of audience: Audience,
        at share: RolloutPercentage
    ) -> (own: UserGroup, theirs: UserGroup?) {
        let whole = UserGroup(audience.clauses, at: share)
        let part = { (users: Audience, limit: RolloutPercentage) in
            audience.limited(to: users).map { UserGroup($0.clauses, at: min(share, limit)) }
        }
        guard let limit = self.wanted.share, min(share, limit) != min(share, self.share),
            let own = part(self.wanted.audience, limit), !own.covers(whole)
        else { return (whole, nil) }
        let theirs = part(self.audience, self.share)
        return theirs?.covers(whole) == true ? (whole, nil) : (own, theirs)
    }
}

extension Audience {
    /// The users that it has in common with another; `nil` if there are none.
    fileprivate func limited(to other: Audience) -> Audience? {
        var both = self
        for (_, list) in Self.fields where !other[keyPath: list].isEmpty {
            let own = Set(self[keyPath: list])
            both[keyPath: list] = other[keyPath: list].filter { own.isEmpty || own.contains($0) }
            if both[keyPath: list].isEmpty { return nil }
        }
        return both
    }

    /// Whether both name one plan, role, company or region.
    func sharesEntry(with other: Audience) -> Bool {
        Self.fields.contains { !Set(self[keyPath: $1]).isDisjoint(with: other[keyPath: $1]) }
    }
}
