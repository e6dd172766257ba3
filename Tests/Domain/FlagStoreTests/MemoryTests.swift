import FlagStore
import Flags
import SizeTestKit
import Testing

/// The estimate of an organization's memory.
struct MemoryTests {
    /// A segment of IDs that are as long as UUIDs.
    private func segment(_ count: Int) -> Command {
        var definition = SegmentDefinition(key: "s")
        definition.included = (0..<count).map { "00000000-0000-0000-0000-\(100_000_000_000 + $0)" }
        return .putSegment(Log.production, definition)
    }

    @Test(arguments: TestSize.sample([1, 2, 3, 4] as [UInt64], step: 3))
    func theRunningSumEqualsARecount(seed: UInt64) {
        var commands = RandomCommands(seed: seed, isCurrent: seed > 1)
        for _ in 0..<10 {
            for _ in 0..<150 { _ = commands.step() }
            let store = commands.log.store
            let restored = FlagStore(restoring: store.contents(), limits: store.limits)
            for id in store.organizations.map(\.id) {
                #expect(store.memoryBytes(of: id) == restored.memoryBytes(of: id), "\(id)")
            }
        }
        #expect(commands.log.store.memoryBytes(of: "acme") > 10_000)
    }

    @Test func estimatesAreNearTheMeasuredMemory() {
        var log = Log.prepared(isCurrent: true)
        let empty = log.store.memoryBytes(of: "acme")
        log.create("checkout")
        let withFlag = log.store.memoryBytes(of: "acme")
        #expect((1_000...2_000).contains(withFlag - empty))
        log.apply(self.segment(16_000))
        #expect((1_400_000...2_000_000).contains(log.store.memoryBytes(of: "acme") - withFlag))
        log.apply(.removeSegment(Log.production, key: "s"))
        #expect(log.store.memoryBytes(of: "acme") == withFlag)
    }

    @Test func theGrowthOfASegmentIsWhatItAdds() {
        var log = Log.prepared(isCurrent: true)
        let removal = Command.removeSegment(Log.production, key: "s")
        for command in [self.segment(100), self.segment(300), self.segment(10), removal] {
            let expected = log.store.memoryBytes(of: "acme") + log.store.growth(by: command).bytes
            log.apply(command)
            #expect(log.store.memoryBytes(of: "acme") == expected)
        }
    }

    @Test func onlyANewOverrideThatGivesTheFeatureIsGrowth() {
        var log = Log.withCheckout()
        func override(_ variation: String) -> Command {
            let override = Override(level: .company, subject: "c1", variation: variation)
            return .setOverride(Log.production, Log.checkout, override)
        }
        #expect(log.store.growth(by: override("on")).bytes > 0)
        let off = log.store.growth(by: override("off"))
        #expect(off.bytes == 0 && off.spareBytes > 0)
        log.apply(override("off"))
        #expect(!log.store.growth(by: override("on")).isLimited)
    }
}
