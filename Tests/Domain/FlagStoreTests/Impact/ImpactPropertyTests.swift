import Advice
import FlagStore
import Flags
import PropertyTestKit
import Testing

/// Holds the analysis of random changes against the evaluator.
struct ImpactPropertyTests {
    /// The analysis never misses a difference; without buckets and opaque clauses it never invents one.
    @Test(arguments: [true, false])
    func agreesWithTheEvaluator(isExact: Bool) throws {
        let seed = PropertyCases.seed("impact")
        var changes = RandomChanges(random: SeededGenerator(seed: seed), isExact: isExact)
        var log = Log.prepared(isCurrent: true)
        var count = 0
        let cases = PropertyCases.count(200)
        // A short run continues until it has checked a change of values.
        for index in 0..<max(cases, 200) where index < cases || count == 0 {
            if index % 30 == 0 { log = RandomChanges.start() }
            let (before, command) = (log.store, changes.command(now: log.time))
            let impact = log.impact(of: command)
            guard log.apply(command, after: 0).refusal == nil else { continue }
            count += impact.impacts.count
            let contexts = changes.contexts()
            for key in RandomChanges.keys {
                for offset in [0, 15, 25] as [Int64] {
                    let now = Timestamp(milliseconds: log.time + offset)
                    let (old, new) = (
                        try Results(before, key, contexts, now),
                        try Results(log.store, key, contexts, now)
                    )
                    let found = impact.impacts.first {
                        $0.flag == key && $0.from ?? now <= now && $0.until.map { now < $0 } ?? true
                    }
                    Self.check(
                        found,
                        old,
                        new,
                        isExact,
                        "seed \(seed), case \(index), \(key) at \(offset)"
                    )
                }
            }
        }
        #expect(count > 0)
    }

    /// A write of values is described without a plan, in the same words.
    @Test func newValuesNeedNoPlan() {
        let seed = PropertyCases.seed("values")
        var changes = RandomChanges(random: SeededGenerator(seed: seed), isExact: false)
        var log = RandomChanges.start()
        for index in 0..<PropertyCases.count(200) {
            if index % 8 == 0 { log = RandomChanges.start() }
            log.apply(changes.command(now: log.time), after: 0)
            var patch = FlagPatch()
            patch.variations = ["on", "off", "alt"].map {
                Variation(
                    name: $0,
                    value: .string(changes.random.pick([$0, "on", "off", "new \($0)"]))
                )
            }
            let command = Command.updateFlag(
                Log.production,
                changes.random.pick(RandomChanges.keys),
                patch
            )
            if !command.mayAffectUsers {
                #expect(
                    log.store.impact(ofValuesIn: command, at: Timestamp(milliseconds: log.time))
                        == log.impact(of: command),
                    "seed \(seed), case \(index)"
                )
            }
            log.apply(command, after: 0)
        }
    }

    private static func check(
        _ impact: FlagImpact?,
        _ old: Results,
        _ new: Results,
        _ isExact: Bool,
        _ place: Comment
    ) {
        let pairs = zip(old.values, new.values).filter { $0 != $1 }
        let counts = [
            pairs.count { $0 != "off" && $1 == "off" }, pairs.count { $0 == "off" && $1 != "off" },
            pairs.count { $0 != "off" && $1 != "off" },
        ]
        for (share, count) in zip([impact?.loss, impact?.gain, impact?.change], counts) {
            let share = share ?? .nobody
            if share == .nobody { #expect(count == 0, place) }
            if share == .percentage(.all) { #expect(count == old.values.count, place) }
            if isExact { #expect((share == .nobody) == (count == 0) && share != .possibly, place) }
        }
        if let constant = new.constant { #expect(Set(new.values) == [constant], place) }
    }

    /// The values of a flag for some contexts.
    private struct Results {
        let values: [Value?]
        let constant: Value?

        init(
            _ store: FlagStore,
            _ key: FlagKey,
            _ contexts: [EvaluationContext],
            _ now: Timestamp
        ) throws {
            let view = try #require(store.view(of: Log.production))
            let flag = try #require(view.compiledFlag(key)).flag
            self.values = contexts.map { view.evaluate(key, $0, now: now).value }
            self.constant = view.constant(of: flag, now: now)?.variation.value
        }
    }
}

/// Changes of three flags and two segments, over few enough values to try all contexts.
struct RandomChanges {
    static let keys: [FlagKey] = ["a", "b", "c"]
    private static let variations = ["on", "off", "alt"]
    private static let (users, plans) = (["ana", "bob"], ["A", "B"])

    var random: SeededGenerator
    let isExact: Bool

    static func start() -> Log {
        var log = Log.prepared(isCurrent: true)
        for key in ["inner", "outer"] {
            log.apply(.putSegment(Log.production, SegmentDefinition(key: key)))
        }
        for key in Self.keys {
            log.create(key.rawValue) {
                $0.variations = Self.variations.map { Variation(name: $0, value: .string($0)) }
                ($0.onVariation, $0.offVariation, $0.rollout, $0.salt) = (
                    "on", "off", .all, "shared"
                )
            }
        }
        return log
    }

    mutating func contexts() -> [EvaluationContext] {
        let tags: [Value] = [.null, [], "x", "y", ["x", "y"]]
        var contexts: [EvaluationContext] = []
        for user in Self.users + [""] {
            for plan in Self.plans + ["", "other"] {
                for tag in tags {
                    let age = Value.number(Double(self.random.below(4)))
                    contexts.append(
                        EvaluationContext(
                            targetingKey: user.isEmpty ? "user-\(self.random.next())" : user,
                            plan: plan,
                            attributes: [
                                .init(name: "age", value: age), .init(name: "tags", value: tag),
                            ]
                        )
                    )
                }
            }
        }
        guard self.isExact else { return contexts }
        // Where nothing is bucketed, contexts without a key count, too.
        return contexts
            + contexts.filter { $0.targetingKey == Self.users[0] }.map {
                var context = $0
                context.targetingKey = ""
                return context
            }
    }

    mutating func command(now: Int64) -> Command {
        let (place, index) = (Log.production, self.random.below(3))
        let key = Self.keys[index]
        var patch = FlagPatch()
        switch self.random.below(12) {
        case 0: patch.enabled = !self.random.isOne(in: 3)
        case 1: patch.rollout = RolloutPercentage(thousandths: self.share())
        case 2: patch.plans = self.random.some(Self.plans, most: 2)
        case 3:
            patch.targets = [
                Target(variation: self.variation(), values: [self.random.pick(Self.users)])
            ]
        case 4: patch.weights = self.random.isOne(in: 2) ? [] : self.weights()
        case 5:
            patch.prerequisites = Self.keys[..<index].filter { _ in !self.random.isOne(in: 3) }.map
            {
                Prerequisite(flag: $0, variations: [self.variation()])
            }
        case 6:
            patch.start =
                self.random.isOne(in: 3) ? .at(Timestamp(milliseconds: now + 10)) : .some(.none)
            patch.end =
                self.random.isOne(in: 3) ? .at(Timestamp(milliseconds: now + 20)) : .some(.none)
        case 7: return .setOverride(place, key, self.override())
        case 8, 9:
            var segment = SegmentDefinition(key: self.random.pick(["inner", "outer"]))
            segment.included = self.random.some(Self.users, most: 2)
            segment.excluded = self.random.some(Self.users, most: 1).filter {
                !segment.included.contains($0)
            }
            if self.random.isOne(in: 2) {
                segment.rules = [self.clauses(segment.key == "outer" ? ["inner"] : [])]
            }
            return .putSegment(place, segment)
        default:
            patch.rules = (0..<self.random.below(4)).map {
                let clauses = self.clauses(["inner", "outer"])
                let serve: Serve =
                    self.random.isOne(in: 3)
                    ? .split(Split(weights: self.weights())) : .variation(self.variation())
                return Rule(id: "r\($0)", clauses: clauses, serve: serve)
            }
        }
        return .updateFlag(place, key, patch)
    }

    private mutating func variation() -> String { self.random.pick(Self.variations) }

    private mutating func share() -> UInt32 {
        self.random.pick(self.isExact ? [0, 100_000] : [0, 30_000, 60_000, 100_000])
    }

    private mutating func weights() -> [WeightedVariation] {
        let (first, share) = (self.random.pick(["on", "off"]), self.share())
        return [
            .init(variation: first, weight: share),
            .init(variation: "alt", weight: 100_000 - share),
        ]
    }

    private mutating func override() -> Override {
        let level = self.random.pick([
            OverrideLevel.organization, .plan, .plan, .user, .user, .user,
        ])
        let subject =
            level == .organization ? "" : self.random.pick(level == .plan ? Self.plans : Self.users)
        return Override(
            level: level,
            subject: subject,
            variation: self.variation(),
            isLocked: level != .user && self.random.isOne(in: 2)
        )
    }

    private mutating func clauses(_ segments: [String]) -> [Clause] {
        (0...self.random.below(2)).map { _ in
            let isNegated = self.random.isOne(in: 3)
            let lists = [("plan", Self.plans), ("tags", ["x", "y"]), ("targetingKey", Self.users)]
            if !segments.isEmpty, self.random.isOne(in: 3) {
                return Clause(
                    attribute: "",
                    .segment,
                    [.string(self.random.pick(segments))],
                    isNegated: isNegated
                )
            }
            if !self.isExact, self.random.isOne(in: 3) {
                let age = Value.number(Double(self.random.below(3)))
                return Clause(attribute: "age", .numberGreater, [age], isNegated: isNegated)
            }
            let (attribute, values) = self.random.pick(lists)
            let chosen = self.random.isOne(in: 3) ? values : [self.random.pick(values)]
            return Clause(
                attribute: attribute,
                .isIn,
                chosen.map(Value.string),
                isNegated: isNegated
            )
        }
    }
}
