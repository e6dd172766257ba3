import Advice
import BanderaReleases
import FlagStore
import Flags
import PropertyTestKit
import Testing

/// Holds the proof that a blocked ID stays blocked against the evaluator.
struct SegmentBypassTests {
    @Test func noBlockedUserGainsTheFlagUnnoticed() throws {
        let seed = PropertyCases.seed("blocklists")
        var random = SeededGenerator(seed: seed)
        for _ in 0..<PropertyCases.count(100) {
            var (old, blocked) = (Version(), Set<[String]>())
            while blocked.isEmpty {
                old = Version()
                for _ in 0..<4 + random.below(10) { old.edit(&random) }
                blocked = try old.served(blocks: false).subtracting(old.served(blocks: true))
            }
            #expect(try !old.isPassed(by: old), "seed \(seed): \(old.text)")
            for _ in 0..<20 {
                var new = old
                for _ in 0...random.below(2) { new.edit(&random) }
                guard try !blocked.isDisjoint(with: new.served(blocks: true)) else { continue }
                #expect(try old.isPassed(by: new), "seed \(seed): \(old.text) to \(new.text)")
            }
        }
    }

    /// A flag with its segments; `blocked` has the user `ana`.
    private struct Version {
        private static let keys = ["blocked", "users", "companies", "group", "outer"]
        private static let values = [
            "targetingKey": ["ana", "bob"], "company": ["c", "d"], "plan": ["A", "B"],
        ]

        private var rules: [Rule] = []
        private var targets: [Target] = []
        private var rollout = RolloutPercentage.none
        private var segments = Self.keys.map { SegmentDefinition(key: $0) }

        init() { self.segments[2].attribute = "company" }

        var text: String {
            let lists = self.segments.map {
                "\($0.key) +\($0.included) -\($0.excluded) \($0.rules.map(\.text))"
            }
            let rules = self.rules.map { "\($0.clauses.text) -> \($0.serve)" }
            return "\(self.targets.map(\.values)) \(rules) \(self.rollout) \(lists)"
        }

        mutating func edit(_ random: inout SeededGenerator) {
            let index = random.below(Self.keys.count)
            let ids = random.some(Self.values[self.segments[index].field] ?? [], most: 2)
            switch random.below(12) {
            case 0: self.rollout = random.pick([.none, .all])
            case 1:
                let field = random.pick(["targetingKey", "company"])
                let id = random.pick(Self.values[field] ?? [])
                self.targets = [
                    Target(
                        variation: "on",
                        attribute: field == "company" ? field : "",
                        values: [id]
                    )
                ]
            case 2 where index > 0:
                self.segments[index].included = ids
                self.segments[index].excluded.removeAll(where: ids.contains)
            case 2, 3:
                self.segments[index].excluded = ids
                self.segments[index].included.removeAll(where: ids.contains)
            case 4, 5:
                let own = 3 + random.below(2)
                self.segments[own].rules = (0..<random.below(3)).map { _ in
                    Self.condition(Array(Self.keys[..<own]), &random)
                }
            case 6 where !self.rules.isEmpty:
                self.rules.remove(at: random.below(self.rules.count))
            case 7: self.rules.shuffle(using: &random)
            default:
                let rule = Rule(
                    id: "r\(random.below(4))",
                    clauses: Self.condition(Self.keys, &random),
                    serve: .variation(random.pick(["on", "off"]))
                )
                self.rules.removeAll { $0.id == rule.id }
                self.rules.insert(rule, at: random.below(self.rules.count + 1))
            }
        }

        private static func condition(_ keys: [String], _ random: inout SeededGenerator) -> [Clause]
        {
            (0...random.below(2)).map { _ in
                guard random.isOne(in: 3) else {
                    let key = random.isOne(in: 3) ? keys[0] : random.pick(keys)
                    let isNegated = random.isOne(in: 3)
                    return Clause(attribute: "", .segment, [.string(key)], isNegated: isNegated)
                }
                let field = random.pick(Self.values.keys.sorted())
                let values = (Self.values[field] ?? []).shuffled(using: &random)
                return Clause(
                    attribute: field,
                    .isIn,
                    values.dropFirst(random.below(2)).map(Value.string)
                )
            }
        }

        private func store(blocks: Bool) throws -> FlagStore {
            var log = Log.prepared(isCurrent: true)
            for var segment in self.segments {
                if segment.key == "blocked", blocks, !segment.excluded.contains("ana") {
                    segment.included = ["ana"]
                }
                try #require(log.apply(.putSegment(Log.production, segment)).refusal == nil)
            }
            log.create("pay") {
                ($0.targeting.rules, $0.targeting.targets) = (self.rules, self.targets)
                ($0.enabled, $0.status, $0.rollout) = (true, .active, self.rollout)
            }
            return log.store
        }

        /// The companies and plans with which `ana` gets the flag.
        func served(blocks: Bool) throws -> Set<[String]> {
            let view = try #require(try self.store(blocks: blocks).view(of: Log.production))
            let all = ["c", "d", "e"].flatMap { company in ["A", "B", "C"].map { [company, $0] } }
            return Set(all).filter {
                let context = EvaluationContext(targetingKey: "ana", company: $0[0], plan: $0[1])
                return view.evaluate("pay", context, now: Timestamp(milliseconds: 0)).value == true
            }
        }

        func isPassed(by other: Version) throws -> Bool {
            let (before, after) = (try self.store(blocks: true), try other.store(blocks: true))
            let old = try #require(before.flag(Log.production, "pay"))
            let new = try #require(after.flag(Log.production, "pay"))
            let changed = zip(self.segments, other.segments).filter { $0 != $1 }.compactMap {
                after.segment(Log.production, $1.key)?.definition
            }
            let index = before.segments(of: Log.production).with(changed)
            return SegmentBypass.all(
                from: SegmentReach(of: old.flag, in: index.base),
                to: SegmentReach(of: new.flag, in: index)
            ).contains {
                $0.key == "blocked" && $0.isStop
                    && !$0.passed(.added, among: ["ana"], in: index).isEmpty
            }
        }
    }
}
