internal import Advice
internal import BanderaReleases
internal import Flags
internal import Merging

/// `ignore` for the lists of a flag, one of which can store the elements of another.
extension Flag {
    static let listFields: FieldSet<Field> = [.overrides, .targets, .rules]

    /// The result of a file, with the ignored elements of this flag in their places, and new lists behind its exceptions.
    ///
    /// - Parameter result: has the ignored fields as this flag stores them.
    func keeping(
        _ ignored: FieldSet<Field>,
        in result: FlagDefinition,
        of file: FlagDefinition
    ) -> FlagDefinition {
        let (stated, hasRules) = (self.with(file), ignored.contains(.rules))
        guard self.hasMovedLists || stated.hasMovedLists || hasRules && self.hasExceptions else {
            return result
        }
        var mine = self.with(result)
        if hasRules {
            mine.removeFromMovedLists { _, _, _ in true }
            let lists = stated.withListsInPlace().targeting
            (mine.targeting.overrides, mine.targeting.targets) = (lists.overrides, lists.targets)
        }
        // The ignored elements count as an edit of others, which neither the file nor its base has.
        let merge = FlagMerge(
            mine: mine.without(ignored).definition,
            theirs: self,
            base: (hasRules ? self.withListsInPlace() : self).without(ignored).definition
        )
        return merge.conflicts.isEmpty || merge.hasBothEdits ? merge.merged : result
    }

    private var hasExceptions: Bool { FlagRanking(self).rows.contains(where: \.isException) }

    /// The flag without some kinds of lists; of its rules, only the exceptions go before new lists.
    func without(_ fields: FieldSet<Field>) -> Flag {
        guard !fields.isDisjoint(with: Self.listFields) else { return self }
        var flag = self
        flag.removeFromMovedLists { _, origin, _ in fields.contains(origin) }
        if fields.contains(.overrides) { flag.targeting.overrides = [] }
        if fields.contains(.targets) { flag.targeting.targets = [] }
        if fields.contains(.rules) {
            let rules = FlagRanking(flag).rows.filter { !$0.isException }.compactMap(\.own?.rule)
            flag.targeting.rules = flag.rules(withOwn: rules)
        }
        return flag
    }
}

extension FlagDefinition {
    /// Takes the groups of a flag whose rollout stays, unless it states the condition of the only one; returns whether it did.
    mutating func keepGroups(of flag: Flag) -> Bool {
        let statesGroup =
            self.targeting.rules.contains(where: \.isRolloutCondition) || !self.audience.isEverybody
        if let group = self.secondaryGroup(in: flag) {
            // Its own group must not get the share of another.
            self.audience = flag.audience
            self.targeting.rules = [group.rule].compactMap(\.self)
        } else if statesGroup, !flag.targeting.storesGroups {
            return false
        }
        self.takeGroups(of: flag)
        return true
    }

    /// The group of its audience in a flag whose rollout has other users; `nil` if that audience also limits rules.
    private func secondaryGroup(in flag: Flag) -> FileGroup? {
        let audience = self.audience
        guard !audience.isEverybody, self.targeting.rules.isEmpty, flag.hasGroupRules,
            !flag.rolloutAudience.sharesEntry(with: audience)
        else { return nil }
        let group = FileGroup(
            in: flag,
            stated: [audience],
            wanted: (audience, nil),
            isStated: \.isNamed,
            hasStatedShare: false
        )
        return group?.isSecondary == true ? group : nil
    }
}
