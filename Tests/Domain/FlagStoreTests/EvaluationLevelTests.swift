import Advice
import FlagStore
import Flags
import Testing

/// Hashings, ranges of positions and lenient clauses in the state machine.
struct EvaluationLevelTests {
    private static let unleash = Hashing(
        algorithm: "murmur3_modulo",
        prefix: "pay:",
        positions: 100
    )

    private var log = Log.prepared(isCurrent: true)

    init() throws {
        let rollout = try RolloutPercentage(percent: 30)
        self.log.create("pay") { ($0.rollout, $0.targeting.hashing) = (rollout, Self.unleash) }
    }

    private static func update(_ fields: Value) throws -> Command {
        .updateFlag(Log.production, "pay", try FlagPatch(document: fields))
    }

    private static func rules(_ clause: Clause) throws -> Command {
        try self.update([
            "rules": [Rule(id: "r", clauses: [clause], serve: .variation("on")).document]
        ])
    }

    private static func range(to: UInt32) -> Clause {
        let range = PositionRange(hashing: self.unleash, to: to)
        return Clause(attribute: "targetingKey", .position, [range.document])
    }

    private static func refusal(_ command: Command, in log: Log) -> String {
        var log = log
        guard case .refused(let refusal) = log.apply(command).outcome else { return "" }
        return refusal.message
    }

    private func notes(_ command: Command) -> [String] {
        self.log.impact(of: command).notes.map(\.text.english)
    }

    @Test func newFieldsNeedTheFormatLevel() throws {
        let lenient = Clause(attribute: "a", .isIn, [1], isLenient: true)
        let split = Rule(
            id: "r",
            clauses: [],
            serve: .split(Split(weights: [], hashing: Self.unleash))
        )
        let commands: [Command] = [
            try Self.rules(lenient), try Self.update(["weights_hashing": Self.unleash.document]),
            .putSegment(Log.production, SegmentDefinition(key: "s", rules: [[lenient]])),
            .createFlag(
                Log.production,
                FlagDefinition(key: "a", targeting: Targeting(rules: [split]))
            ),
        ]
        for command in commands {
            #expect(command.format == FormatLevel.events)
            #expect(command.level == EvaluationLevel.hashings)
        }
        #expect(try Self.update(["hashing": .null]).level == EvaluationLevel.first)
    }

    @Test func anEarlierFormatLevelRefusesTheOperatorAsUnknown() throws {
        let clause = Self.range(to: 1)
        var earlier = Log.prepared()
        earlier.create("pay") { _ in }
        let targeting = Targeting(rules: [Rule(id: "r", clauses: [clause], serve: .variation("on"))]
        )
        let definition = FlagDefinition(key: "a", status: .active, targeting: targeting)
        let commands: [Command] = [
            try Self.rules(clause), .createFlag(Log.production, definition),
            .restoreFlag(
                Log.production,
                "pay",
                definition,
                from: try #require(self.log.flag("pay")).revision
            ),
            .putSegment(Log.production, SegmentDefinition(key: "s", rules: [[clause]])),
        ]
        for command in commands {
            #expect(command.format == FormatLevel.first)
            #expect(Self.refusal(command, in: earlier).hasSuffix("cidr, exists, segment"))
            #expect(Self.refusal(command, in: self.log).isEmpty)
        }
    }

    @Test func invalidValuesAreRefused() throws {
        let sha1: Value = ["algorithm": "sha1"]
        let ranges: [Value] = [
            30, ["to": 30], ["hashing": sha1, "to": 101], ["hashing": sha1, "to": 0.0001],
            ["hashing": sha1, "from": 2, "to": 1], ["hashing": sha1, "until": 1],
            ["hashing": ["algorithm": "sha1", "positions": "100"]],
        ]
        for range in ranges {
            let command = try Self.rules(Clause(attribute: "a", .position, [range]))
            #expect(Self.refusal(command, in: self.log).contains("is not a range"), "\(range)")
        }
        let cases: [(Command, String)] = [
            (try Self.update(["hashing": ["prefix": "a"]]), "no hash algorithm"),
            (try Self.update(["hashing": ["algorithm": "sha1", "seed": 1]]), "takes no seed"),
            (
                try Self.update(["hashing": ["algorithm": "sha1", "positions": 100_001]]),
                "positions"
            ),
            (try Self.rules(Clause(attribute: "a", .exists, isLenient: true)), "cannot be lenient"),
            (
                try Self.rules(Clause(attribute: "a", .versionLess, ["1.x"], isLenient: true)),
                "versions"
            ),
        ]
        for (command, words) in cases {
            #expect(Self.refusal(command, in: self.log).contains(words), "\(words)")
        }
    }

    @Test func documentsNameTheLevelAndReadersIgnoreIt() throws {
        let flag = try #require(self.log.flag("pay"))
        var json = JSONWriter()
        json.flag(flag)
        #expect(json.text.hasSuffix(#","level":2}"#))
        #expect(try Flag(document: JSONReader.value(json.text)) == flag)
        #expect(try FlagPatch(document: ["level": 2]).isEmpty)
    }

    @Test func effectsFollowTheHashing() throws {
        #expect(
            self.notes(try Self.update(["hashing": .null])) == [
                "21 % of users lose flag pay (9 % keep it)",
                "30 % of users get flag pay (before: 30 %)",
            ]
        )
        #expect(
            self.notes(try Self.update(["rollout_percentage": 30.5])) == [
                "31 % of users get flag pay (before: 30 %)"
            ]
        )
        #expect(!self.log.impact(of: try Self.rules(Self.range(to: 30_000))).affectsUsers)
        #expect(
            self.notes(try Self.rules(Self.range(to: 40_000))) == [
                "some users get flag pay (before: 30 %)"
            ]
        )
    }

    @Test mutating func anExperimentSuspendsTheHashing() throws {
        self.log.startExperiment("pay")
        let during = try #require(self.log.flag("pay"))
        #expect(during.phase != nil && during.targeting.hashing.isEmpty)
        #expect(
            !Self.refusal(try Self.update(["hashing": Self.unleash.document]), in: self.log).isEmpty
        )
        self.log.stopExperiment("pay")
        #expect(self.log.flag("pay")?.targeting.hashing == Self.unleash)
        self.log.apply(
            .restoreFlag(Log.production, "pay", during.definition, from: during.revision)
        )
        #expect(self.log.flag("pay")?.targeting.hashing == Self.unleash)
    }

    @Test mutating func aReleaseRefusesAChangeOfHashing() throws {
        let plan = ReleasePlan(steps: [ReleaseStep(rollout: .all, approvals: 1)])
        self.log.apply(.startRelease(Log.production, "pay", plan))
        let changes: [Value] = [["hashing": .null], ["weights_hashing": Self.unleash.document]]
        for change in changes {
            let refusal = Self.refusal(try Self.update(change), in: self.log)
            #expect(refusal.contains("decides who gets flag pay"), "\(change)")
        }
        let same = try Self.update(["hashing": Self.unleash.document, "description": "Payments"])
        #expect(Self.refusal(same, in: self.log).isEmpty)
    }

    @Test mutating func aRollbackRestoresTheHashing() throws {
        let before = try #require(self.log.flag("pay"))
        self.log.apply(try Self.update(["hashing": .null]))
        #expect(self.log.flag("pay")?.level == EvaluationLevel.first)
        self.log.apply(
            .restoreFlag(Log.production, "pay", before.definition, from: before.revision)
        )
        #expect(self.log.flag("pay")?.targeting.hashing == Self.unleash)
    }
}
