import FlagStore
import Flags
import Testing

/// What an override gives is closed to whom the override itself is closed.
@Suite struct ForcedVariationTests {
    private static let key = FlagKey("checkout")
    private static let manager = Authority(role: .releaseManager, organization: "acme")
    private static let admin = Authority(role: .organizationAdmin, organization: "acme")

    private func log(_ level: OverrideLevel, locked: Bool = true) -> Log {
        var log = Log.prepared(isCurrent: true)
        log.create("checkout")
        let lock = Override(level: level, variation: "off", isLocked: locked)
        log.apply(.setOverride(Log.production, Self.key, lock))
        return log
    }

    private func patch(_ change: (inout FlagPatch) -> Void) -> Command {
        var patch = FlagPatch()
        change(&patch)
        return .updateFlag(Log.production, Self.key, patch)
    }

    private func variations(off: Bool) -> [Variation] {
        [Variation(name: "on", value: .bool(true)), Variation(name: "off", value: .bool(off))]
    }

    @Test(arguments: [OverrideLevel.platform, .organization])
    func nobodyEmptiesALockByTheValueOfItsVariation(level: OverrideLevel) {
        var log = self.log(level)
        let emptied = self.patch { $0.variations = self.variations(off: true) }
        let applied = log.apply(emptied, as: Self.manager)
        #expect(applied.refusal == .permissionDenied && applied.effects.isEmpty)
        // What the override does not give can change, and so can everything else.
        let more = self.variations(off: false) + [Variation(name: "new", value: .bool(true))]
        #expect(log.apply(self.patch { $0.variations = more }, as: Self.manager).refusal == nil)
        #expect(log.apply(self.patch { $0.rollout = .all }, as: Self.manager).refusal == nil)
        let isClosed = level == .platform
        #expect((log.apply(emptied, as: Self.admin).refusal == .permissionDenied) == isClosed)
    }

    @Test func nobodyEmptiesItByAnEarlierState() {
        var log = Log.prepared(isCurrent: true)
        log.create("checkout") { $0.variations = self.variations(off: true) }
        let then = log.store.applied
        log.apply(self.patch { $0.variations = self.variations(off: false) })
        let lock = Override(level: .organization, variation: "off", isLocked: true)
        log.apply(.setOverride(Log.production, Self.key, lock))
        let earlier = FlagDefinition(
            key: Self.key,
            enabled: true,
            status: .active,
            variations: self.variations(off: true)
        )
        let restore = Command.restoreFlag(Log.production, Self.key, earlier, from: then)
        #expect(log.apply(restore, as: Self.manager).refusal == .permissionDenied)
        #expect(log.apply(restore, as: Self.admin).refusal == nil)
    }

    @Test("While a flag is disabled everybody gets the off variation: it stays what is forced")
    func theOffVariationOfALockedFlag() {
        var log = self.log(.platform)
        let swapped = self.patch {
            $0.offVariation = "on"
            $0.enabled = false
        }
        #expect(log.apply(swapped, as: Self.manager).refusal == .permissionDenied)
        #expect(log.apply(self.patch { $0.enabled = false }, as: Self.manager).refusal == nil)
        var open = self.log(.organization, locked: false)
        #expect(open.apply(swapped, as: Self.manager).refusal == nil)
    }

    @Test func nodesOfTheFirstReleaseDecideAsTheyDid() {
        var log = Log.prepared()
        log.create("checkout")
        let lock = Override(level: .platform, variation: "off", isLocked: true)
        log.apply(.setOverride(Log.production, Self.key, lock))
        let emptied = self.patch { $0.variations = self.variations(off: true) }
        #expect(log.apply(emptied, as: Self.manager).refusal == nil)
    }
}
