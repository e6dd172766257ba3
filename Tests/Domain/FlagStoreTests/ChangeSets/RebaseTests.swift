import Advice
import FlagStore
import Flags
import SizeTestKit
import Testing

/// Scheduled sets that edit the same lists.
@Suite struct RebaseTests {
    private static func targeting(_ users: [String], tags: [String] = []) -> Command {
        Log.update("a") {
            $0.targets = users.isEmpty ? [] : [Target(variation: "on", values: users)]
            $0.tags = tags
        }
    }

    private static func users(in log: Log) -> Set<String> {
        Set(log.flag("a")?.targeting.targets.flatMap(\.values) ?? [])
    }

    private static func warnings(_ command: Command, in log: Log, at: Timestamp? = nil) -> [String]
    {
        var change = IntendedChange([ChangePart(command)], effects: [])
        change.at = at
        return log.store.warnings(
            about: change,
            in: "acme",
            to: .platform,
            show: { .verbatim($0.rfc3339) }
        ).map(
            \.english
        )
    }

    @Test func editsOfAListAreAllKeptAlsoAcrossRestarts() {
        var log = Log.withTwoFlags()
        log.apply(Self.targeting(["u1", "u2"]))
        log.submit([Self.targeting(["u1", "u2", "u3"], tags: ["z"])], inDays: 3, isEdit: true)
        log.submit([Self.targeting(["u2"], tags: ["x"])], inDays: 1, isEdit: true)
        log.submit([Self.targeting(["u1"], tags: ["y"])], inDays: 2, isEdit: true)
        for expected in [["u2"], [], ["u3"]] as [Set<String>] {
            #expect(log.pass(days: 1).flatMap(\.alerts).isEmpty)
            #expect(Self.users(in: log) == expected)
            log.store = FlagStore(restoring: log.store.contents())
        }
        #expect(log.flag("a")?.labels.tags == ["x", "y", "z"])
    }

    @Test(arguments: [(["u1"], true), (["u3"], false)])
    func todaysListAndAStatedListReplace(users: [String], isEdit: Bool) {
        var log = Log.withTwoFlags()
        log.apply(Self.targeting(["u1"]))
        log.submit([Self.targeting(["u1", "u2"])], inDays: 1, isEdit: true)
        log.submit([Self.targeting(users)], inDays: 2, isEdit: isEdit)
        log.pass(days: 2)
        #expect(Self.users(in: log) == Set(users))
    }

    @Test func newRulesWithTheSameIDAreBothKeptInOrder() {
        var log = Log.withTwoFlags()
        for (day, variation) in [(Int64(1), "on"), (2, "off")] {
            let rule = Rule(id: "rule-1", clauses: [], serve: .variation(variation))
            log.submit([Log.update("a") { $0.rules = [rule] }], inDays: day, isEdit: true)
        }
        log.pass(days: 2)
        #expect(log.flag("a")?.targeting.rules.map(\.id) == ["rule-1", "rule-1-2"])
    }

    @Test func aSegmentKeepsTheFieldsThatAnEditLeftAlone() {
        var log = Log.withTwoFlags()
        let base = SegmentDefinition(key: "beta", included: ["u1", "u2"])
        var (first, second) = (base, base)
        (first.included, second.description) = (["u1"], "hola")
        log.apply(.putSegment(Log.production, base))
        log.submit([.putSegment(Log.production, first)], inDays: 1, isEdit: true)
        log.submit([.putSegment(Log.production, second)], inDays: 2, isEdit: true)
        log.pass(days: 2)
        let segment = log.store.segment(Log.production, "beta")?.definition
        #expect(segment?.included == ["u1"] && segment?.description == "hola")
    }

    @Test func editsThatAreInvalidTogetherStopTheLaterSet() {
        var log = Log.withTwoFlags()
        let ids = [1, 2].map { day in
            let tags = (0..<FlagsLimits.tagsMax).map { "t\(day)-\($0)" }
            return log.submit([Self.targeting([], tags: tags)], inDays: Int64(day), isEdit: true)
                .answer
        }
        log.pass(days: 1)
        #expect(log.pass(days: 0).flatMap(\.alerts).map(\.changeSet) == [ids[1]])
    }

    /// Each edit grows by 0.7 MiB: 100 exceed the limit of a set, and 240 that of an organization.
    @Test(
        .fullSize,
        arguments: [([100, 1], [true, false]), ([80, 80, 80], [false, false, true])]
    )
    func aSetThatWouldOutgrowTheLimitsIsStopped(edits: [Int], areStopped: [Bool]) {
        var log = Log.withTwoFlags()
        func put(_ users: [String], segments: Int) -> [Command] {
            (0..<segments).map {
                .putSegment(Log.production, SegmentDefinition(key: "s\($0)", included: users))
            }
        }
        log.submit(put([], segments: edits[0]))
        let ids = edits.enumerated().map { index, count in
            log.submit(put(["u\(index)"], segments: count), inDays: 2, isEdit: true).answer
        }
        let crowd = (0..<3_500).map { String(repeating: "u", count: 200) + "\($0)" }
        log.submit(put(crowd, segments: edits[0]), inDays: 1)
        log.pass(days: 1)
        #expect(ids.map { log.set($0)?.conflict != nil } == areStopped)
    }

    @Test func aChangeThatLeavesAScheduleInPlaceSaysSo() {
        var log = Log.withTwoFlags()
        log.submit([Log.update("a") { $0.enabled = true }, Self.targeting(["u1"])], inDays: 1)
        let again = Self.warnings(Log.update("a") { $0.enabled = false }, in: log)
        #expect(again.first?.hasPrefix("flag a will still be changed by change set") == true)
        #expect(Self.warnings(Log.update("a") { $0.name = "A" }, in: log).isEmpty)
        let later = Timestamp(milliseconds: log.time + 5 * Log.day)
        #expect(
            Self.warnings(Self.targeting(["u2"]), in: log, at: later).first?.contains("replaces")
                == true
        )
        #expect(Self.warnings(Log.update("a") { $0.enabled = false }, in: log, at: later).isEmpty)
    }
}
