package import BanderaReleases
internal import FlagStore
package import Flags

/// The part of a flag that gives a user their value.
package enum Decider: Sendable {
    /// Of one level and one variation, and all locked or none.
    case overrides([Override])
    case target(Target)
    case audience
    case rule(Rule)
    case rollout
}

/// The result of turning a flag on or off for a group, for all possible users with a targeting key.
///
/// Both flags count as on, and their prerequisites as met. A segment can have any members.
package struct SwitchOutcome: Sendable {
    private static let stepsMax = 2_000_000

    /// Whether users of the group get the flag, lose it, or get another of its values.
    package private(set) var hasGains = false
    package private(set) var hasLosses = false
    package private(set) var hasNewValues = false
    /// Whether some of those who lose it are within the group's share.
    package private(set) var hasLossesWithinShare = false
    /// The parts of the old flag that served users outside the group whose value changes.
    package private(set) var displaced: [Decider] = []
    /// The parts of the new flag that keep users of the group from what was asked.
    package private(set) var opposing: [Decider] = []
    /// The parts of the new flag from which users of the group gain it, although they are above its share.
    package private(set) var exceeding: [Decider] = []

    /// Compares two states of a flag; `nil` if they have too many conditions for that.
    package init?(turning isOn: Bool, for group: UserGroup, from before: Flag, to after: Flag) {
        let space = UserSpace(steps: Self.stepsMax, trustsTypes: true)
        // A user in the control group of a split takes part in the flag.
        var undivided = after
        if after.definition.importedOffWeight == nil { undivided.targeting.weights = [] }
        let source = FlagSource(
            at: before.updatedAt,
            flag: { _ in nil },
            segment: { SegmentDefinition(key: $0) }
        )
        let (sides, members, keyed) = space.settled {
            let outcomes = FlagOutcomes(of: source, in: space)
            outcomes.isKnown = { _ in false }
            return (
                [before, after, undivided].map { outcomes.steps(of: $0, isEdited: true) },
                outcomes.users(meeting: group.condition, true, depth: 0),
                space.users(
                    meeting: Clause(attribute: Flag.targetingKeyName, .exists),
                    isEdited: true
                )
            )
        }
        let share = space.split(
            [(group.share.thousandths, .yes), (0, .no)],
            by: after.bucketBy,
            after.rolloutHashing
        )
        var diagram = space.diagram
        func deciders(_ steps: [FlagOutcomes.Step], of users: [DecisionDiagram.Node]) -> [Decider] {
            let users = diagram.all(of: users + [keyed])
            guard users != .no else { return [] }
            let first = diagram.first(
                of: steps.enumerated().map { diagram.when($1.users, .leaf($0 + 1)) }
            )
            let found = diagram.when(users, first)
            return diagram.results(of: found).filter { $0 > 0 }.map { steps[$0 - 1].decider }
        }
        /// `nil` while the flag is off for a user.
        func value(_ outcome: Int) -> Value? {
            FlagOutcomes.Outcome.variation(outcome, of: after).flatMap {
                after.isOn($0.name) ? $0.value : nil
            }
        }
        let served = sides.map { diagram.first(of: $0.map { diagram.when($0.users, $0.result) }) }
        let (gain, loss, newValue) = (1, 2, 3)
        let moves = diagram.zip(served[0], served[1]) {
            value($0) == value($1)
                ? 0 : value($0) == nil ? gain : value($1) == nil ? loss : newValue
        }
        let ownMoves = diagram.when(diagram.all(of: [members, keyed]), moves)
        let kinds = diagram.results(of: ownMoves)
        (self.hasGains, self.hasLosses) = (kinds.contains(gain), kinds.contains(loss))
        self.hasNewValues = kinds.contains(newValue)
        let movesWithinShare = diagram.when(share, ownMoves)
        self.hasLossesWithinShare = diagram.results(of: movesWithinShare).contains(loss)
        self.displaced = deciders(
            sides[0],
            of: [diagram.not(members), diagram.test(moves) { $0 != 0 }]
        )
        self.opposing = deciders(
            sides[2],
            of: [members, share, diagram.test(served[2]) { (value($0) != nil) != isOn }]
        )
        if self.hasGains, group.share < .all {
            self.exceeding = deciders(
                sides[1],
                of: [diagram.not(share), diagram.test(ownMoves) { $0 == gain }]
            )
        }
        if diagram.isExhausted { return nil }
    }
}
