internal import BanderaReleases
package import FlagStore
package import Flags
internal import Merging

/// The flags and segments of an environment, at a time.
package struct FlagSource {
    package var now: Timestamp
    package var flag: (FlagKey) -> Flag?
    package var segment: (String) -> SegmentDefinition?

    package init(
        at now: Timestamp,
        flag: @escaping (FlagKey) -> Flag?,
        segment: @escaping (String) -> SegmentDefinition?
    ) {
        self.now = now
        self.flag = flag
        self.segment = segment
    }

    package init(_ view: EnvironmentView, at now: Timestamp) {
        self.init(
            at: now,
            flag: { view.compiledFlag($0)?.flag },
            segment: { view.compiledSegment($0)?.segment.definition }
        )
    }

    /// The same source with another state of one flag.
    package func replacing(_ flag: Flag) -> FlagSource {
        FlagSource(
            at: self.now,
            flag: { $0 == flag.key ? flag : self.flag($0) },
            segment: self.segment
        )
    }
}

/// Evaluates flags for all users at once, in the order of `CompiledFlag`.
final class FlagOutcomes {
    typealias Node = DecisionDiagram.Node

    /// The leaves of a flag's diagram.
    enum Outcome {
        /// No variation: applications use their own default.
        static let missing = 1
        /// The off variation, which meets no prerequisite.
        static let blocked = 2
        /// The first variation; the others follow.
        static let served = 3

        static func variation(_ outcome: Int, of flag: Flag) -> Variation? {
            if outcome >= Self.served { return flag.variations[outcome - Self.served] }
            return outcome == Self.blocked ? flag.variation(named: flag.offVariation) : nil
        }
    }

    /// A part of a flag, with the users whom it matches and their outcomes.
    typealias Step = (decider: Decider, users: Node, result: Node)

    private let source: FlagSource
    private let space: UserSpace
    /// The other side of a comparison.
    private let other: FlagSource?
    /// Whether to look into a prerequisite or a segment; if not, any user may meet it.
    var isKnown: (SegmentUser) -> Bool = { _ in true }
    /// The next start or end date of the flags that were evaluated.
    private(set) var nextDate: Timestamp?
    private var flags: [FlagKey: Node] = [:]
    private var segments: [String: Node] = [:]

    init(of source: FlagSource, in space: UserSpace, comparedWith other: FlagSource? = nil) {
        self.source = source
        self.space = space
        self.other = other
    }

    /// The outcome of a flag for each user.
    func outcomes(of flag: Flag?, depth: Int = 0) -> Node {
        guard let flag, !flag.isArchived, self.space.diagram.spend(1) else {
            return .leaf(Outcome.missing)
        }
        let now = self.source.now
        guard flag.isServing else { return .leaf(Outcome.blocked) }
        for case let date? in [flag.start, flag.end] where date > now {
            self.nextDate = min(self.nextDate ?? date, date)
        }
        guard !flag.isEarly(at: now), !flag.hasEnded(at: now) else { return .leaf(Outcome.blocked) }
        let targeting = flag.targeting
        let released = self.space.diagram.all(
            of: targeting.prerequisites.map { self.users(meeting: $0, depth: depth) }
        )
        guard released != .no else { return .leaf(Outcome.blocked) }
        let isEdited =
            !targeting.isEmpty
            && self.other.map { $0.flag(flag.key)?.targeting != targeting } == true
        let blocked = self.space.diagram.when(
            self.space.diagram.not(released),
            .leaf(Outcome.blocked)
        )
        let steps = self.steps(of: flag, isEdited: isEdited)
        let served = self.space.diagram.first(
            of: steps.map { self.space.diagram.when($0.users, $0.result) }
        )
        return blocked == .no ? served : self.space.diagram.first(of: [blocked, served])
    }

    /// The steps after the prerequisites; the first that matches a user decides.
    func steps(of flag: Flag, isEdited: Bool) -> [Step] {
        var steps: [Step] = []
        steps.reserveCapacity(2 + flag.targeting.targets.count + flag.targeting.rules.count)
        for group in flag.rankedOverrides {
            let level = group[0].level
            let users =
                level < .plan
                ? .yes
                : self.space.users(level.attribute, in: group.map(\.subject), isEdited: isEdited)
            steps.append((.overrides(group), users, flag.leaf(group[0].variation)))
        }
        for target in flag.targeting.targets {
            let users = self.space.users(target.attribute, in: target.values, isEdited: isEdited)
            steps.append((.target(target), users, flag.leaf(target.variation)))
        }
        steps.append((.audience, self.users(outside: flag.audience), flag.leaf(flag.offVariation)))
        for rule in flag.targeting.rules {
            let users = self.users(meeting: rule.clauses, isEdited, depth: 0)
            steps.append((.rule(rule), users, self.result(of: rule.serve, flag)))
        }
        steps.append((.rollout, .yes, self.rollout(of: flag)))
        return steps
    }

    /// The users who meet a prerequisite of a flag that is itself `depth` prerequisites deep.
    func users(meeting prerequisite: Prerequisite, depth: Int = 0) -> Node {
        let key = prerequisite.flag
        guard depth < FlagsLimits.prerequisiteDepthMax, let flag = self.source.flag(key) else {
            return .no
        }
        guard self.isKnown(.flag(key.rawValue)) else {
            return self.space.unknown("flag \(key) \(prerequisite.variations)")
        }
        let outcomes = self.flags[key] ?? self.outcomes(of: flag, depth: depth + 1)
        self.flags[key] = outcomes
        return self.space.diagram.test(outcomes) {
            $0 >= Outcome.served
                && prerequisite.variations.contains(flag.variations[$0 - Outcome.served].name)
        }
    }

    private func users(outside audience: Audience) -> Node {
        guard !audience.isEverybody else { return .no }
        let lists = Audience.fields.map { ($0.attribute, audience[keyPath: $0.list]) }
        let admitted = lists.filter { !$1.isEmpty }.map {
            self.space.users($0, in: $1, isEdited: true)
        }
        return self.space.diagram.not(self.space.diagram.all(of: admitted))
    }

    func users(meeting clauses: [Clause], _ isEdited: Bool, depth: Int) -> Node {
        let conditions = clauses.map { clause -> Node in
            guard clause.comparison == .segment else {
                return self.space.users(meeting: clause, isEdited: isEdited)
            }
            let segments = clause.values.map { value -> Node in
                guard case .string(let key) = value else { return .no }
                return self.users(inSegment: key, depth: depth)
            }
            let members = self.space.diagram.first(of: segments)
            return clause.isNegated ? self.space.diagram.not(members) : members
        }
        return self.space.diagram.all(of: conditions)
    }

    private func users(inSegment key: String, depth: Int) -> Node {
        if let users = self.segments[key] { return users }
        guard depth < FlagsLimits.segmentDepthMax, self.space.diagram.spend(1),
            let segment = self.source.segment(key)
        else { return .no }
        guard self.isKnown(.segment(key)) else { return self.space.unknown("segment \(key)") }
        let isEdited = self.other.map { $0.segment(key) != segment } ?? false
        let excluded = self.space.users(segment.attribute, in: segment.excluded, isEdited: isEdited)
        let included = self.space.users(segment.attribute, in: segment.included, isEdited: isEdited)
        var matched = segment.rules.map { self.users(meeting: $0, isEdited, depth: depth + 1) }
        if isEdited, segment.namesParts, !matched.isEmpty {
            matched.append(self.users(matched.removeLast(), knowingExclusionsOf: segment))
        }
        let users = self.space.diagram.when(
            self.space.diagram.not(excluded),
            self.space.diagram.first(of: [included] + matched)
        )
        self.segments[key] = users
        return users
    }

    /// The users of a long list, of whom those are known exactly whose exclusion begins or ends.
    private func users(_ listed: Node, knowingExclusionsOf segment: SegmentDefinition) -> Node {
        let edited = Set(segment.excluded)
            .symmetricDifference(self.other?.segment(segment.key)?.excluded ?? [])
        // Another attribute can have several values, of which one is listed and one excluded.
        guard !edited.isEmpty,
            segment.attribute.isEmpty || EvaluationContext.fieldNames.contains(segment.attribute),
            case let parts = segment.parts({ self.source.segment($0).map(Segment.init(unstored:)) }),
            !parts.isEmpty
        else { return listed }
        let members = parts.flatMap { $0.definition.included.filter(edited.contains) }
        let users = { self.space.users(segment.attribute, in: $0, isEdited: true) }
        let (known, inside) = (users(edited.sorted()), users(members))
        let others = self.space.diagram.when(self.space.diagram.not(known), listed)
        return self.space.diagram.first(of: [inside, others])
    }

    private func result(of serve: Serve, _ flag: Flag) -> Node {
        switch serve {
        case .variation(let name): return flag.leaf(name)
        case .split(let split):
            let parts = flag.parts(split.weights)
            guard !parts.isEmpty else { return .leaf(Outcome.missing) }
            let unit = split.bucketBy.isEmpty ? flag.bucketBy : split.bucketBy
            return self.space.split(parts, by: unit, flag.hashing(of: split))
        }
    }

    private func rollout(of flag: Flag) -> Node {
        let parts = flag.parts(flag.targeting.weights)
        let inside =
            parts.isEmpty
            ? flag.leaf(flag.onVariation)
            : self.space.split(parts, by: flag.bucketBy, flag.weightsHashing)
        let included = self.space.split(
            [(flag.rollout.thousandths, .yes), (0, .no)],
            by: flag.bucketBy,
            flag.rolloutHashing
        )
        return self.space.diagram.first(
            of: [self.space.diagram.when(included, inside), flag.leaf(flag.offVariation)]
        )
    }
}

extension Flag {
    /// The outcome of users who are served a variation.
    func leaf(_ variation: String) -> DecisionDiagram.Node {
        let index = self.variations.firstIndex { $0.name == variation }
        return .leaf(index.map { FlagOutcomes.Outcome.served + $0 } ?? FlagOutcomes.Outcome.missing)
    }

    fileprivate func parts(
        _ weights: [WeightedVariation]
    ) -> [(weight: UInt32, result: DecisionDiagram.Node)] {
        weights.filter { $0.weight > 0 }.map { ($0.weight, self.leaf($0.variation)) }
    }
}
