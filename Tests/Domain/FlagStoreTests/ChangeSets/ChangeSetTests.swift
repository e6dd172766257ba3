import FlagStore
import Flags
import PropertyTestKit
import Testing

/// A change set takes effect entirely or not at all.
@Suite struct ChangeSetTests {
    private let disableBoth = ["a", "b"].map { Log.update($0) { $0.enabled = false } }

    @Test func eachPartHasItsOwnRevisionAndTheSetOneRow() throws {
        var log = Log.withTwoFlags()
        let before = log.store.applied.rawValue
        let applied = log.submit(self.disableBoth)
        #expect(applied.changes.map(\.revision.rawValue) == [before + 1, before + 2])
        #expect(applied.rows.map(\.kindName) == ["change_set"])
        let set = try #require(log.set(applied.answer))
        #expect(
            set.state == .applied && set.flags == ["a", "b"] && set.environments == ["production"]
        )
        #expect(set.firstRevision.rawValue == before + 1 && set.revision == log.store.applied)
    }

    @Test func aRefusedPartIsNamedAndNothingChanges() {
        var log = Log.withTwoFlags()
        let refused = log.submit(self.disableBoth + [Log.update("missing") { $0.enabled = true }])
        #expect(refused.refusal == .notFound && refused.effects.isEmpty)
        #expect(refused.message.contains("change 3 of 3 (flag missing in acme/production)"))
        #expect(log.flag("a")?.enabled == true)
    }

    @Test func anotherTenantAndAccessAreNoParts() {
        var log = Log.withTwoFlags()
        for part in [
            Command.putPlan(Plan(organization: "other", id: "P", name: "P")),
            .revokeToken("acme", "t"),
        ] {
            #expect(log.submit(self.disableBoth + [part]).refusal == .invalid)
        }
        #expect(log.flag("a")?.enabled == true)
    }

    @Test func aQuotaHoldsForTheSum() {
        var log = Log.withTwoFlags()
        var acme = Organization(id: "acme", name: "Acme")
        acme.quotas.flags = 3
        log.apply(.putOrganization(acme))
        let creations = ["c", "d"].map {
            Command.createFlag(Log.production, FlagDefinition(key: FlagKey($0)))
        }
        #expect(log.submit(creations).refusal == .quotaExceeded)
        #expect(log.flag("c") == nil)
    }

    @Test func eachPartNeedsItsRight() {
        var log = Log.withTwoFlags()
        let developer = Authority(role: .developer, organization: "acme")
        let rename = Log.update("a") { $0.name = "A" }
        #expect(
            log.submit([rename, self.disableBoth[1]], as: developer).refusal == .permissionDenied
        )
        #expect(log.submit([rename], as: developer).refusal == nil)
    }

    @Test func withoutItsRevisionsASetIsToBeTriedAgain() {
        var log = Log.withTwoFlags()
        let portion = ChangeSetPortion(
            organization: "acme",
            parts: self.disableBoth.map { ChangePart($0) }
        )
        let kind = TenancyCommand.Kind.submitChanges(
            ChangeSubmission(organization: "acme", portion: portion)
        )
        let next = Revision(log.store.applied.rawValue + 1)
        let stamp = CommandStamp(revision: next, time: log.store.time, actor: "operator/ana")
        let outcome = log.store.apply(.tenancy(TenancyCommand(kind: kind)), stamp: stamp).outcome
        guard case .refused(let refusal) = outcome else {
            return #expect(Bool(false), "it was applied")
        }
        #expect(refusal.retryAfterMilliseconds > 0 && log.flag("a")?.enabled == true)
    }

    @Test func stagedPartsAreInvisibleUntilTheLastEntry() {
        var log = Log.withTwoFlags()
        let id = log.stage([self.disableBoth[0]]).answer
        #expect(log.flag("a")?.enabled == true && log.store.changeSets(of: "acme").isEmpty)
        // A copy of a portion, and a portion by somebody else.
        #expect(log.stage([self.disableBoth[0]], id: id).refusal == .stale)
        #expect(
            log.submit([self.disableBoth[1]], id: id, offset: 1, actor: "operator/eva").refusal
                == .stale
        )
        log.store = FlagStore(restoring: log.store.contents())
        let applied = log.submit([self.disableBoth[1]], id: id, offset: 1)
        #expect(applied.answer == id && applied.changes.count == 2)
    }

    @Test func anAbandonedSetIsDiscarded() {
        var log = Log.withTwoFlags()
        let id = log.stage(self.disableBoth).answer
        #expect(log.pass(days: 1).flatMap(\.effects) == [.changeSetForgotten(id)])
        #expect(log.submit(self.disableBoth, id: id, offset: 2).refusal == .stale)
    }

    /// A set has the result of its parts as single writes, or none if one of them is refused.
    @Test func agreesWithSingleWrites() {
        let seed = PropertyCases.seed("change sets")
        var changes = RandomChanges(random: SeededGenerator(seed: seed), isExact: false)
        var log = RandomChanges.start()
        var appliedCount = 0
        for index in 0..<max(PropertyCases.count(200), 24) {
            if index % 20 == 0 { log = RandomChanges.start() }
            let commands = (0...index % 3).map { _ in changes.command(now: log.time) }
                .filter { ChangePart($0).isAllowed }
            guard !commands.isEmpty else { continue }
            var single = log
            single.time += 1
            let isRefused = commands.contains { single.apply($0, after: 0).refusal != nil }
            let expected = (isRefused ? log : single).store.contents()
            #expect((log.submit(commands).refusal != nil) == isRefused, "seed \(seed)")
            let found = log.store.contents()
            #expect(
                found.flags == expected.flags && found.segments == expected.segments,
                "seed \(seed)"
            )
            #expect(FlagStore(restoring: found).stateHash() == found.stateHash(), "seed \(seed)")
            if !isRefused { appliedCount += 1 }
        }
        #expect(appliedCount > 0)
    }
}
