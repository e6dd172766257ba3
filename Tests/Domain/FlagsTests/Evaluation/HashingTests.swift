import Flags
import Testing

/// Hashings give the buckets that the engines of other systems give.
struct HashingTests {
    /// Short, not ASCII, a number, and long enough for each longer header of CBOR.
    private static let units: [Value] = [
        "user-7", "josé-😀", 42, .string(String(repeating: "x", count: 300)),
        .string(String(repeating: "z", count: 70_000)),
    ]

    /// From formulas that agreed with the Python engines of flagd, Unleash, LaunchDarkly and GrowthBook.
    private static let vectors: [Hashing.Algorithm: [UInt32]] = [
        .murmur3: [48678, 97979, 37967, 14028, 44226],
        .murmur3Modulo: [34468, 77167, 97760, 3695, 21346],
        .murmur3Signed: [97357, 4041, 75935, 28056, 88453],
        .murmur3CBOR: [20196, 76958, 48816, 40136, 71889],
        .murmur3CBORPair: [92776, 50222, 142, 1001, 71605],
        .sha1: [11365, 93282, 88006, 95263, 78625],
        .fnv1a: [15681, 65427, 19424, 87170, 90290],
        .fnv1aTwice: [72001, 17124, 40932, 68206, 60996],
    ]

    /// Gives `user-7` the bucket 33,333, where Bandera's own hashing with the salt `half` gives 20,762.
    private static let thirds = Hashing(algorithm: "sha1", positions: 3)

    private static func has(_ unit: Value, bucket: UInt32, _ hashing: Hashing) -> Bool {
        let range = PositionRange(hashing: hashing, from: bucket, to: bucket + 1)
        return ClauseProbe.holds(unit, .position, [range.document])
    }

    private static func ruleset(_ change: (inout Flag) -> Void) -> Ruleset {
        let flag = Fixture.flag { flag in
            (flag.key, flag.salt, flag.rollout) = ("a", "half", .all)
            change(&flag)
        }
        return Ruleset(environment: Fixture.environment, flags: [flag])
    }

    private static func evaluate(_ change: (inout Flag) -> Void) -> Evaluation {
        self.ruleset(change).evaluate(
            "a",
            EvaluationContext(targetingKey: "user-7"),
            now: Fixture.now
        )
    }

    @Test(arguments: Hashing.Algorithm.allCases)
    func knownBuckets(_ algorithm: Hashing.Algorithm) throws {
        let name = algorithm.rawValue
        let seed: UInt32 = name.hasPrefix("murmur3") ? 7 : 0
        let hashing = Hashing(algorithm: name, prefix: "flág.", suffix: ".é", seed: seed)
        for (unit, bucket) in zip(Self.units, try #require(Self.vectors[algorithm])) {
            #expect(Self.has(unit, bucket: bucket, hashing), "\(bucket)")
        }
    }

    @Test func sha1PadsEveryLength() {
        let buckets: [Int: UInt32] = [
            55: 75696, 56: 76115, 63: 1539, 64: 233, 119: 93199, 120: 95037,
        ]
        for (count, bucket) in buckets {
            let unit = Value.string(String(repeating: "a", count: count))
            #expect(Self.has(unit, bucket: bucket, Hashing(algorithm: "sha1")), "\(count)")
        }
    }

    @Test func eachPlaceUsesItsOwnHashing() throws {
        let quarter = try RolloutPercentage(percent: 25)
        let weights = [
            WeightedVariation(variation: "on", weight: 33_333),
            WeightedVariation(variation: "off", weight: 66_667),
        ]
        #expect(Self.evaluate { $0.rollout = quarter }.variation == "on")
        let rollout = Self.evaluate { ($0.rollout, $0.targeting.hashing) = (quarter, Self.thirds) }
        #expect(rollout.variation == "off")
        for (hashing, variation) in [
            (Self.thirds, "off"), (Hashing(algorithm: "fnv1a", positions: 3), "on"),
        ] {
            let byWeights = Self.evaluate {
                $0.targeting = Targeting(weights: weights, weightsHashing: hashing)
            }
            let rule = Rule(
                id: "r",
                clauses: [],
                serve: .split(Split(weights: weights, hashing: hashing))
            )
            #expect(byWeights.variation == variation)
            #expect(Self.evaluate { $0.targeting.rules = [rule] }.variation == variation)
        }
    }

    @Test func anUnknownAlgorithmGivesNoBucket() throws {
        let (newer, half) = (Hashing(algorithm: "newer"), try RolloutPercentage(percent: 50))
        let evaluation = Self.evaluate { ($0.rollout, $0.targeting.hashing) = (half, newer) }
        #expect(evaluation.errorCode == .targetingKeyMissing)
        let range = PositionRange(hashing: newer, to: 0).document
        #expect(!ClauseProbe.holds("ana", .position, [range], isNegated: true))
    }

    @Test func aRangeComparesOnlyUnits() {
        let nobody = PositionRange(hashing: Self.thirds, to: 0).document
        #expect(ClauseProbe.holds("ana", .position, [nobody], isNegated: true))
        for other: Value in ["", 1.5, true] {
            #expect(!ClauseProbe.holds(other, .position, [nobody], isNegated: true))
        }
        #expect(Self.has([true, "user-7"], bucket: 33_333, Self.thirds))
    }

    @Test func anExplanationNamesTheHashingAndThePosition() throws {
        let half = try RolloutPercentage(percent: 50)
        let range = PositionRange(hashing: Self.thirds, to: 10_000).document
        let clause = Clause(attribute: "targetingKey", .position, [range])
        let ruleset = Self.ruleset { flag in
            (flag.rollout, flag.targeting.hashing) = (half, Self.thirds)
            flag.targeting.rules = [Rule(id: "r", clauses: [clause], serve: .variation("off"))]
        }
        let explanation = ruleset.explain(
            "a",
            EvaluationContext(targetingKey: "user-7"),
            now: Fixture.now
        )
        let inputs = explanation.steps.flatMap(\.inputs).map(\.value.description)
        #expect(inputs.contains("sha1(unit, positions=3)"))
        #expect(inputs.contains { $0.contains("its position is 33.333 %") })
    }
}
