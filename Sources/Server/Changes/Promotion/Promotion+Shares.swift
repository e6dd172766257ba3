internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging
internal import Service

/// A share belongs to its environment, so a promotion raises none that the target has chosen.
extension Promotion {
    /// Whether the target keeps its groups with their shares.
    var keepsShares: Bool {
        self.kept.contains(.rollout)
            && self.included.isDisjoint(with: Flag.audienceFields)
    }

    /// Whether all groups of the target are at 0 % for a while, as after a rollback, and not because they have yet to start.
    func isPaused(_ present: Flag) throws(Status) -> Bool {
        guard self.keepsShares, FlagGroups(present).groups.allSatisfy({ $0.share == .none }),
            let recorded = self.recorded.store.flag(self.target, present.key)?.flag
        else { return false }
        if recorded.rollout > .none { return true }
        return try self.context.ledger?.hasUsedGroups(of: recorded, in: self.target) ?? false
    }

    /// The source's flag without the targets and rules for groups that the target has limited or ended, or that the source has only readmitted.
    func yielding(_ promoted: Flag, to present: Flag, isPaused: Bool) throws(Status) -> Flag {
        guard self.keepsShares, promoted.targeting != present.targeting else { return promoted }
        let shares = FlagShares(present)
        var held =
            isPaused ? FlagGroups(present).groups.filter { !$0.condition.isEmpty } : shares.limited
        if FlagShares(promoted).exceeds(shares),
            let recorded = self.recorded.store.flag(self.target, present.key)?.flag
        {
            var ended = try self.context.ledger?.endedGroups(of: recorded, in: self.target) ?? []
            ended += try self.context.ledger?.readmittedGroups(of: promoted, in: self.source) ?? []
            held += ended.filter { shares.leavesOpen($0.condition) }
            if recorded != present { held += shares.ended(since: FlagShares(recorded)) }
        }
        return promoted.yielding(to: held, of: shares, except: self.kept.union(self.included))
    }

    /// Gives a definition the target's groups, or else its other percentages.
    ///
    /// - Parameter original: `promoted` after it has yielded.
    mutating func keepShares(
        of present: Flag,
        in wanted: inout FlagDefinition,
        from original: Flag,
        insteadOf promoted: Flag,
        isPaused: Bool
    ) throws(Status) {
        let hasYielded = original.targeting != promoted.targeting
        let hasShare = isPaused || present.rollout > .none
        var isDecided = hasYielded
        if hasShare, !hasYielded { isDecided = try self.hasOwnAudience(present, promoted) }
        let (own, given) = (FlagGroups(present).groups, FlagGroups(original).groups)
        var hasOtherGroups = false
        if !self.keepsShares
            || !promoted.needsGroups(of: present, isDecided: isDecided, isPaused: isPaused)
            || !self.kept.union(self.included).contains(.rules)
                && [promoted, present].contains(where: \.hasRearrangedShares)
        {
            let source = self.context.portableDefinition(of: original, in: self.source)
            self.keepPercentages(of: present, in: &wanted, from: source)
            if isDecided { wanted.audience = present.audience }
            if self.keepsShares, !hasShare,
                wanted.audience != present.audience || !present.isServing
            {
                self.warnOfEmptyGroups(of: original, in: wanted)
            }
        } else if !hasYielded, !isPaused, !present.isControlled,
            own.allSatisfy({ $0.share == .none })
        {
            self.clearShares(of: original, in: &wanted)
        } else if self.kept.contains(.rules) {
            wanted.audience = present.audience
        } else {
            wanted.keepGroups(
                of: present,
                withRulesOf: original,
                keepsAudience: present.isControlled
                    || !self.kept.isDisjoint(with: Flag.conditionFields),
                replacesRules: self.included.contains(.rules)
            )
            // A source without shares has no groups to bring.
            hasOtherGroups =
                given.contains { $0.share > .none }
                && Set(own.map(\.condition)) != Set(given.map(\.condition))
        }
        guard self.chosen.contains(present.key), hasYielded || hasOtherGroups else { return }
        let withheld = hasYielded ? promoted.recipientRows.groups(lackingIn: original) : []
        let byRaising = Dictionary(grouping: withheld) { [result = present.with(wanted)] in
            SwitchOutcome(turning: true, for: $0.group, from: present, to: result)?.hasGains
                != false
        }
        for (warning, isRaised) in [(Phrase.sharesStay, false), (.sharesRise, true)] {
            guard let rows = byRaising[isRaised] else { continue }
            self.draft.warnings.append(warning(present.key, self.target, self.list(rows)))
        }
        if withheld.isEmpty || hasOtherGroups {
            self.draft.warnings.append(.groupsStay(present.key, self.target))
        }
    }

    /// Sets the shares of the source's groups to 0 %.
    mutating func clearShares(of original: Flag, in wanted: inout FlagDefinition) {
        wanted.clearShares(of: original)
        self.warnOfEmptyGroups(of: original, in: wanted)
    }

    /// A bare `flag on` starts a single audience at 100 %, unless a list or a rule gives the flag to somebody.
    private mutating func warnOfEmptyGroups(of original: Flag, in wanted: FlagDefinition) {
        let hasGroups =
            original.hasGroupRules && !self.kept.contains(.rules)
            || !wanted.audience.isEverybody && Flag(unstored: wanted).isForAnybody
            || original.rollout < .all && wanted.rollout == .none
        if self.chosen.contains(original.key), hasGroups,
            FlagGroups(original).groups.contains(where: { $0.share > .none })
        {
            self.draft.warnings.append(.groupsStartEmpty(original.key, self.target))
        }
    }

    /// Whether the switch or a release has chosen the target's audience since that of the source last changed.
    ///
    /// A group that the switch has added in the source limits no other environment, whenever that was.
    private func hasOwnAudience(_ present: Flag, _ original: Flag) throws(Status) -> Bool {
        guard self.keepsShares, present.audience != original.audience,
            let ledger = self.context.ledger
        else { return false }
        let given = try ledger.lastAudienceChange(of: original, in: self.source)
        if let given, given.row.isChosen, given.isAddition,
            !present.audience.clauses.implies(original.audience.clauses)
        {
            return true
        }
        let own = try ledger.lastAudienceChange(of: present, in: self.target, countingShares: true)
        return own.map { $0.row.isChosen && $0.row.revision > given?.row.revision ?? .zero }
            ?? false
    }

    /// If the target keeps its rollout, it also keeps the percentages that an import or an edit has put elsewhere.
    private mutating func keepPercentages(
        of present: Flag,
        in wanted: inout FlagDefinition,
        from source: FlagDefinition
    ) {
        guard self.kept.contains(.rollout) || present.isControlled else { return }
        let own = present.definition
        let decided = self.kept.union(self.included)
        if !decided.contains(.rules) { wanted.takeRolloutFallback(from: own) }
        let fields = source.fieldsWithPercentages(over: own).filter { !decided.contains($0) }
        for field in fields { wanted.take(field, from: own) }
        // The audience and the rules that store groups or lists say together who gets the rollout.
        if fields.contains(.rules), self.included.isDisjoint(with: Flag.conditionFields),
            (own.targeting.rules + source.targeting.rules).contains(where: {
                $0.isGenerated || $0.isRearranged || $0.isMovedList
            })
        {
            wanted.audience = own.audience
        }
        guard !fields.isEmpty, self.chosen.contains(present.key) else { return }
        let names = Phrase.fieldNames(fields.map(\.rawValue).joined(separator: ", "))
        self.draft.warnings.append(.percentagesStay(present.key, self.target, names))
    }
}
