internal import FlagStore
package import Flags

/// The users whose value of one flag differs after a change, during one period.
package struct FlagImpact: Hashable, Sendable {
    package let flag: FlagKey
    /// `nil` if the period has begun.
    package var from: Timestamp?
    /// `nil` if the period has no end.
    package var until: Timestamp?
    /// The users who lose the feature.
    package var loss = UserShare.nobody
    /// The users who gain it.
    package var gain = UserShare.nobody
    /// The other users who get another value.
    package var change = UserShare.nobody
    /// The users who have the feature before and after the change; `nil` if that would mislead.
    var reach: Reach?
    /// The values that each group gets, unless these are the usual `true` and `false`.
    var values = Values()
    /// Whether the overrides, targets and rules of an existing flag decided for nobody before, and do now.
    var opensTargeting = false
    /// The rollout of a flag that is on, before and after; empty if it stays.
    var rollouts: [RolloutPercentage] = []

    struct Values: Hashable, Sendable {
        var loss: [Value]?
        var gain: [Value]?
        var change: [Value]?
    }

    struct Reach: Hashable, Sendable {
        let before: UserShare
        let after: UserShare
        /// The users who have the feature both before and after.
        let kept: UserShare
    }

    private var shares: (UserShare, UserShare, UserShare) { (self.loss, self.gain, self.change) }
}

extension FlagImpact {
    /// The periods between start and end dates that are compared.
    private static let periodsMax = 6

    /// Compares flags for all users, now and after each of their dates; `steps` limits the work.
    ///
    /// If the steps do not suffice, every flag that serves users possibly affects them.
    static func all(
        of keys: [FlagKey],
        from before: FlagSource,
        to after: FlagSource,
        steps: Int
    ) -> [FlagImpact] {
        // A measured group is stored as limits of the rollout, which differ from its rule only for wrong types.
        let changesForm = keys.contains { key in
            let (old, new) = (
                before.flag(key)?.targeting.rules ?? [], after.flag(key)?.targeting.rules ?? []
            )
            return old.contains(where: \.followsRollout) && new.limitsAttributes
                && !old.limitsAttributes
                || new.contains(where: \.followsRollout) && old.limitsAttributes
                    && !new.limitsAttributes
        }
        let space = UserSpace(steps: steps, trustsTypes: changesForm)
        var before = before
        var after = after
        var impacts: [FlagImpact] = []
        for period in 0..<Self.periodsMax {
            let (found, next) = space.settled { () -> ([FlagImpact], Timestamp?) in
                let old = FlagOutcomes(of: before, in: space, comparedWith: after)
                let new = FlagOutcomes(of: after, in: space, comparedWith: before)
                let found = keys.map {
                    FlagImpact($0, (before.flag($0), old), (after.flag($0), new), in: space)
                }
                return (found, [old.nextDate, new.nextDate].compactMap(\.self).min())
            }
            guard !space.diagram.isExhausted else {
                return keys.compactMap { FlagImpact(guessing: $0, from: before, to: after) }
            }
            for var impact in found {
                let open = impacts.lastIndex { $0.until == nil && $0.flag == impact.flag }
                if let position = open {
                    guard impacts[position].shares != impact.shares else { continue }
                    impacts[position].until = after.now
                }
                guard impact.shares != (.nobody, .nobody, .nobody) else { continue }
                if period > 0 { impact.from = after.now }
                impacts.append(impact)
            }
            // Different times compare the two sides of a date that has come.
            guard let next, before.now == after.now else { break }
            before.now = next
            after.now = next
        }
        return impacts
    }

    /// The impact of a new value for a flag that gives everybody the same one; `nil` if it takes an analysis.
    ///
    /// Programs write such settings often.
    init?(givingEverybody variations: [Variation], of flag: Flag) {
        guard flag.isServing, flag.rollout == .all, flag.start == nil, flag.end == nil,
            flag.targeting.isEmpty, flag.audience == Audience(),
            let old = flag.variation(named: flag.onVariation)?.value,
            let new = variations.first(where: { $0.name == flag.onVariation })?.value,
            let off = variations.first(where: { $0.name == flag.offVariation })?.value,
            new != old, new != off, old != flag.offValue, new.kind != .bool
        else { return nil }
        self.init(flag: flag.key, change: .percentage(.all), values: Values(change: [new]))
    }

    private static func value(_ outcome: Int, _ flag: Flag?) -> Value? {
        flag.flatMap { FlagOutcomes.Outcome.variation(outcome, of: $0)?.value }
    }

    private init?(guessing key: FlagKey, from before: FlagSource, to after: FlagSource) {
        self.flag = key
        if before.flag(key)?.isServing == true { self.loss = .possibly }
        if after.flag(key)?.isServing == true { self.gain = .possibly }
        if self.loss == .nobody, self.gain == .nobody { return nil }
        self.opensTargeting = before.flag(key)?.isServing == false
    }

    private init(
        _ key: FlagKey,
        _ before: (flag: Flag?, evaluator: FlagOutcomes),
        _ after: (flag: Flag?, evaluator: FlagOutcomes),
        in space: UserSpace
    ) {
        self.flag = key
        var old = before.evaluator.outcomes(of: before.flag)
        var new = after.evaluator.outcomes(of: after.flag)
        let closed: [DecisionDiagram.Node] = [
            .leaf(FlagOutcomes.Outcome.missing), .leaf(FlagOutcomes.Outcome.blocked),
        ]
        self.opensTargeting = before.flag != nil && closed.contains(old) && !closed.contains(new)
        if let was = before.flag?.clientSide, let isVisible = after.flag?.clientSide,
            was != isVisible
        {
            let missing = DecisionDiagram.Node.leaf(FlagOutcomes.Outcome.missing)
            let browsers = space.diagram.when(space.unknown("browser"), missing)
            if was { new = space.diagram.first(of: [browsers, new]) }
            if isVisible { old = space.diagram.first(of: [browsers, old]) }
        }
        let differences = space.diagram.zip(old, new) {
            ServedChange(
                from: Self.value($0, before.flag),
                of: before.flag,
                to: Self.value($1, after.flag),
                of: after.flag
            ).rawValue
        }
        let isPlain = after.flag?.offValue == false
        // A group's size, and its outcomes if a sentence names their values.
        func group(_ difference: ServedChange) -> (UserShare, DecisionDiagram.Node?) {
            let users = space.diagram.test(differences) { $0 == difference.rawValue }
            guard users != .no else { return (.nobody, nil) }
            let isNamed = !isPlain || difference == .change
            return (space.share(of: users), isNamed ? space.diagram.when(users, new) : nil)
        }
        func values(of outcomes: DecisionDiagram.Node) -> [Value] {
            space.diagram.results(of: outcomes).reduce(into: []) {
                if let value = Self.value($1, after.flag), !$0.contains(value) { $0.append(value) }
            }
        }
        var named:
            (
                loss: DecisionDiagram.Node?, gain: DecisionDiagram.Node?,
                change: DecisionDiagram.Node?
            )
        (self.loss, named.loss) = group(.loss)
        (self.gain, named.gain) = group(.gain)
        (self.change, named.change) = group(.change)
        defer {
            self.values = Values(
                loss: named.loss.map(values),
                gain: named.gain.map(values),
                change: named.change.map(values)
            )
        }
        if before.flag == nil {
            self.reach = Reach(before: .nobody, after: self.gain, kept: .nobody)
        }
        // With another off value, "having the feature" means something else on each side.
        guard self.loss != .nobody || self.gain != .nobody, let first = before.flag,
            let last = after.flag, first.offValue == last.offValue
        else { return }
        if first.rollout != last.rollout, !closed.contains(old), !closed.contains(new) {
            self.rollouts = [first.rollout, last.rollout]
        }
        let had = space.diagram.test(old) { first.givesFeature(Self.value($0, first)) }
        let has = space.diagram.test(new) { last.givesFeature(Self.value($0, last)) }
        // The sentence about a gain is about all who then have the feature.
        if named.gain != nil { named.gain = space.diagram.when(has, new) }
        self.reach = Reach(
            before: space.share(of: had),
            after: space.share(of: has),
            kept: space.share(of: space.diagram.when(had, has))
        )
    }
}

extension [Rule] {
    /// Whether they limit the rollout by other attributes than the fields of a context.
    fileprivate var limitsAttributes: Bool {
        self.contains { rule in
            rule.isRolloutCondition
                && rule.clauses.contains {
                    $0.comparison != .segment
                        && !EvaluationContext.fieldNames.contains($0.attribute)
                }
        }
    }
}
