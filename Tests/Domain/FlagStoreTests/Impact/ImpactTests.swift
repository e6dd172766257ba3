import Advice
import FlagStore
import Flags
import Testing

/// The sentences about the effect of writes on users, and the flags that serve one value.
struct ImpactTests {
    private var log = Log.prepared(isCurrent: true)

    init() {
        self.log.create("pay") { $0.rollout = .all }
    }

    private func notes(_ command: Command) -> [String] {
        let notes = self.log.impact(of: command).notes
        #expect(notes.allSatisfy { $0.text[.spanish] != nil })
        return notes.map(\.text.english)
    }

    private func notes(_ key: FlagKey = "pay", _ fields: Value) throws -> [String] {
        self.notes(.updateFlag(Log.production, key, try FlagPatch(document: fields)))
    }

    private func constant(_ key: String) -> (variation: Variation, since: Timestamp)? {
        self.log.flag(key).flatMap {
            self.log.store.view(of: Log.production)?.constant(
                of: $0,
                now: Timestamp(milliseconds: self.log.time)
            )
        }
    }

    private static func rule(_ clause: Clause, _ variation: String = "on") -> Rule {
        Rule(id: "r", clauses: [clause], serve: .variation(variation))
    }

    @Test func lossesNameTheirShare() throws {
        #expect(try self.notes("pay", ["status": "completed"]) == ["all users lose flag pay"])
        #expect(
            try self.notes("pay", ["rollout_percentage": 70]) == [
                "30 % of users lose flag pay (70 % keep it)"
            ]
        )
        #expect(try self.notes("pay", ["target_plans": ["PRO"]]) == ["some users lose flag pay"])
        #expect(try self.notes("pay", ["client_side": false]) == ["some users lose flag pay"])
        #expect(self.notes(.archiveFlag(Log.production, "pay")) == ["all users lose flag pay"])
        #expect(try self.notes("pay", ["name": "Payments"]).isEmpty)
    }

    @Test func datesBoundAnEffect() throws {
        let date = "2099-01-01T00:00:00Z"
        #expect(
            try self.notes("pay", ["start_date": .string(date)]) == [
                "all users lose flag pay until \(date)"
            ]
        )
        #expect(
            try self.notes("pay", ["end_date": .string(date)]) == [
                "all users lose flag pay from \(date)"
            ]
        )
    }

    @Test mutating func aWriteWithoutEffectNamesWhatIsMissing() throws {
        self.log.apply(.createFlag(Log.production, FlagDefinition(key: "new")))
        #expect(
            try self.notes("new", ["enabled": true]) == [
                "flag new has no effect yet: it is a draft; its rollout is 0 %; turn it on for everybody, or for a share or a group"
            ]
        )
        #expect(
            try self.notes("new", ["start_date": "2099-01-01T00:00:00Z"])[0].contains(
                "stays one after"
            )
        )
        self.log.create("child") {
            $0.targeting.prerequisites = [Prerequisite(flag: "new", variations: ["on"])]
        }
        #expect(
            try self.notes("child", ["rollout_percentage": 100])[0].hasSuffix(
                "its prerequisite new"
            )
        )
        let override = Override(level: .user, subject: "ana", variation: "on")
        #expect(
            self.notes(.setOverride(Log.production, "pay", override)) == [
                "no user gets another value of flag pay"
            ]
        )
    }

    @Test mutating func dependentFlagsAreFollowed() throws {
        var segment = SegmentDefinition(key: "beta")
        segment.attribute = "email"
        segment.included = (0..<10_000).map { "user\($0)@example.com" }
        self.log.apply(.putSegment(Log.production, segment))
        self.log.create("child") {
            $0.targeting.prerequisites = [Prerequisite(flag: "pay", variations: ["on"])]
            $0.targeting.rules = [Self.rule(Clause(attribute: "", .segment, ["beta"]))]
        }
        #expect(
            self.notes(.emergencyRollback(Log.production, "pay")) == [
                "all users lose flag pay",
                "some users lose flag child; then nobody has it, because it depends on flag pay",
            ]
        )
        segment.included.append("ana@example.com")
        #expect(
            self.notes(.putSegment(Log.production, segment)) == [
                "some users get flag child, because it depends on segment beta"
            ]
        )
    }

    @Test mutating func laterStepsOfAReleaseNameTheirLosses() {
        let steps = [
            ReleaseStep(rollout: .all, holdMilliseconds: 2_000),
            ReleaseStep(audience: Audience(plans: ["PRO"]), holdMilliseconds: 2_000),
            ReleaseStep(audience: Audience(plans: ["PRO", "FREE"]), holdMilliseconds: 2_000),
            ReleaseStep(rollout: RolloutPercentage.none),
        ]
        let start = Command.startRelease(Log.production, "pay", ReleasePlan(steps: steps))
        let losses = [
            "some users lose flag pay at step 2 of the release",
            "some users lose flag pay; then nobody has it at step 4 of the release",
        ]
        let gain =
            "some users get flag pay at step 3 of the release (rollout: 100 %), after 4s at the earliest, without a further approval"
        #expect(self.notes(start) == losses + [gain])
        #expect(self.log.apply(start).refusal == nil)
        let pause = Command.controlRelease(Log.production, "pay", .pause, step: 0)
        #expect(self.notes(pause).isEmpty)
        self.log.apply(pause)
        #expect(
            self.notes(.controlRelease(Log.production, "pay", .resume, step: 0)).dropLast()
                == losses
        )
    }

    @Test(
        arguments: [("off", [0, 100], 2), ("on", [50, 20, 100], 2)] as [(String, [Double], Int)]
    )
    mutating func laterStepsNameTheLossesOfDependents(
        required: String,
        shares: [Double],
        step: Int
    ) throws {
        self.log.create("base")
        self.log.create("child") {
            $0.rollout = .all
            $0.targeting.prerequisites = [Prerequisite(flag: "base", variations: [required])]
        }
        let steps = try shares.map {
            ReleaseStep(rollout: try RolloutPercentage(percent: $0), holdMilliseconds: 1_000)
        }
        let notes = self.notes(.startRelease(Log.production, "base", ReleasePlan(steps: steps)))
        let losses = notes.filter { $0.contains("lose flag child") }
        #expect(losses.count == 1)
        #expect(
            losses.first?.hasSuffix(
                "at step \(step) of the release, because it depends on flag base"
            ) == true
        )
    }

    @Test mutating func anInvertedFlagIsNamedWithItsValues() throws {
        var flag = FlagDefinition(key: "v1", enabled: true)
        flag.status = .active
        flag.variations = [
            Variation(name: "off", value: false), Variation(name: "on", value: true),
        ]
        func warnings(_ command: Command) -> String {
            self.log.store.warnings(about: command).map(\.english).joined()
        }
        let create = Command.createFlag(Log.production, flag)
        #expect(warnings(create).contains("v1 --on-variation on --off-variation off"))
        #expect(self.notes(create) == ["all users get flag v1 with the value true"])
        self.log.apply(create)
        #expect(
            try self.notes("v1", ["rollout_percentage": 100]) == [
                "all users get flag v1 with the value false"
            ]
        )
        self.log.update("v1") { $0.rollout = .all }
        #expect(
            self.notes(.emergencyRollback(Log.production, "v1")) == [
                "all users lose flag v1 and get the value true"
            ]
        )
        var patch = FlagPatch()
        patch.offVariation = "on"
        #expect(warnings(.updateFlag(Log.production, "pay", patch)).contains("pay is inverted"))
        (patch.onVariation, patch.offVariation) = ("on", "off")
        #expect(warnings(.updateFlag(Log.production, "v1", patch)).isEmpty)
        #expect(self.notes(.updateFlag(Log.production, "v1", patch)) == ["all users get flag v1"])
        flag.variations = [
            Variation(name: "off", value: true), Variation(name: "on", value: false),
        ]
        #expect(warnings(.createFlag(Log.production, flag)).contains("is named 'on'"))
    }

    @Test mutating func turningOffNamesAValueThatStaysOn() throws {
        self.log.update("pay") { $0.offVariation = "on" }
        let still = [
            "all users still get true from flag pay, because that is the value of its off variation"
        ]
        #expect(self.notes(.emergencyRollback(Log.production, "pay")) == still)
        #expect(try self.notes("pay", ["enabled": false]) == still)
    }

    @Test mutating func theWorkIsLimited() throws {
        for index in 0..<120 {
            self.log.create("child\(index)") {
                $0.rollout = .all
                $0.targeting.prerequisites = [Prerequisite(flag: "pay", variations: ["on"])]
            }
        }
        let notes = try self.notes("pay", ["enabled": false])
        #expect(notes.count == 22 && notes[20].hasSuffix(": 80") && notes[21].hasSuffix(": 21"))
        self.log.create("deep") {
            $0.targeting.rules = (0..<400).map {
                Rule(
                    id: "r\($0)",
                    clauses: [Clause(attribute: "a\($0)", .exists)],
                    serve: .variation("on")
                )
            }
        }
        #expect(try self.notes("deep", ["enabled": false]).first == "some users may lose flag deep")
    }

    @Test mutating func aFlagIsConstantByItsValuesAndNotByItsForm() {
        self.log.apply(.putSegment(Log.production, SegmentDefinition(key: "beta")))
        let inBeta = Clause(attribute: "", .segment, ["beta"])
        self.log.create("same") { ($0.rollout, $0.targeting.rules) = (.all, [Self.rule(inBeta)]) }
        self.log.create("child") {
            ($0.rollout, $0.audience.plans) = (.all, ["PRO"])
            $0.targeting.prerequisites = [Prerequisite(flag: "pay", variations: ["on"])]
        }
        #expect(self.constant("child") == nil)
        self.log.apply(
            .putSegment(Log.production, SegmentDefinition(key: "beta", included: ["ana"]))
        )
        #expect(self.constant("same")?.since == self.log.flag("same")?.updatedAt)
        self.log.update("pay") { $0.enabled = false }
        #expect(self.constant("child")?.variation.name == "off")
        #expect(self.constant("child")?.since == self.log.flag("pay")?.updatedAt)
        let start = Timestamp(milliseconds: self.log.time + 1_000)
        self.log.update("pay") { ($0.enabled, $0.start) = (true, .at(start)) }
        #expect(self.constant("child") == nil, "its prerequisite is going to start")
    }

    @Test mutating func aRollbackUndoesACompletion() throws {
        let before = try #require(self.log.flag("pay"))
        self.log.update("pay") { $0.status = .completed }
        #expect(self.log.update("pay") { $0.status = .active }.refusal == .illegalTransition)
        let restore = Command.restoreFlag(
            Log.production,
            "pay",
            before.definition,
            from: before.revision
        )
        #expect(self.notes(restore) == ["all users get flag pay"])
        #expect(self.log.apply(restore).refusal == nil)
        #expect(self.log.flag("pay")?.status == .active)
    }
}

extension Log {
    /// The impact that a command would have now.
    func impact(of command: Command) -> ChangeImpact {
        let next = Revision(self.store.applied.rawValue + 1)
        let stamp = CommandStamp(
            revision: next,
            time: Timestamp(milliseconds: self.time),
            actor: "ana"
        )
        var after = self.store
        let effects = (try? after.dryRun(command, stamp).effects) ?? []
        return after.impact(
            of: effects,
            causedBy: command,
            since: self.store,
            at: max(self.store.time, stamp.time)
        )
    }
}
