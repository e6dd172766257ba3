import BanderaClientProtocol
import FlagStore
import Flags
import Replica
import SizeTestKit
import Testing

/// No message that a client publishes ends inside a change set.
struct ChangeSetWatchTests {
    private var tenant = Tenant()
    private var hub = WatchHub<WatchEvent>(store: FlagStore(), turnWork: 1)
    private var sink = RecordingSink()
    private let frame = ReplicaLimits.flagsPerFrameMax

    /// Turns flags on or off in one publication, as a change set does.
    private mutating func turn(_ numbers: Range<Int>, on isOn: Bool) {
        var changes: [Change] = []
        for number in numbers {
            let key = FlagKey("f\(number)")
            var patch = FlagPatch()
            patch.enabled = isOn
            let definition = FlagDefinition(key: key, enabled: isOn, status: .active, rollout: .all)
            let command: Command =
                self.tenant.store.flag(Tenant.environment, key) == nil
                ? .createFlag(Tenant.environment, definition)
                : .updateFlag(Tenant.environment, key, patch)
            changes += self.tenant.apply(command).changes
        }
        self.hub.adopt(Publication(store: self.tenant.store, changes: changes))
    }

    private mutating func watch(
        _ environment: EnvironmentID = Tenant.environment,
        context: EvaluationContext? = nil
    ) throws -> WatcherSlot {
        self.hub.adopt(Publication(store: self.tenant.store, changes: []))
        let basis = self.tenant.store.applied
        let slot = self.hub.subscribe(to: environment, after: basis, context: context)
        self.hub.settle(to: &self.sink)
        self.sink.events = [:]
        return try #require(slot)
    }

    private func marks(_ slot: WatcherSlot) -> [String] {
        self.sink.events[slot, default: []].map { event in
            switch event {
            case .changes(let changes): changes.isPartial ? "partial" : "whole"
            case .snapshot: "snapshot"
            case .bookmark: "bookmark"
            case .resync: "resync"
            case .values: "values"
            }
        }
    }

    @Test mutating func allFramesButTheLastArePartial() throws {
        let slot = try self.watch()
        self.turn(0..<2 * self.frame + 1, on: true)
        self.hub.settle(to: &self.sink)
        self.turn(0..<2, on: false)
        self.hub.settle(to: &self.sink)
        #expect(self.marks(slot) == ["partial", "partial", "whole", "whole"])
    }

    @Test mutating func aSlowWatchGetsNoBookmarkBeforeTheRest() throws {
        let slot = try self.watch()
        self.sink.credit[slot] = 1
        self.turn(0..<2 * self.frame + 1, on: true)
        self.hub.settle(to: &self.sink)
        self.sink.credit[slot] = nil
        self.hub.bookmark(to: &self.sink)
        self.hub.resume(slot, to: &self.sink)
        #expect(self.marks(slot) == ["partial", "partial", "whole"])
    }

    @Test mutating func aFrameIsPartialIfCoalescingMovedAPartBehindIt() throws {
        let slot = try self.watch()
        self.sink.credit[slot] = 0
        self.turn(0..<self.frame + 1, on: true)
        self.turn(0..<1, on: false)
        self.hub.settle(to: &self.sink)
        self.sink.credit[slot] = nil
        self.hub.resume(slot, to: &self.sink)
        #expect(self.marks(slot) == ["partial", "whole"])
    }

    @Test(.fullSize) mutating func aSetLargerThanTheRecentChangesComesAsASnapshot() throws {
        self.turn(0..<1, on: true)
        let slot = try self.watch()
        var changes: [Change] = []
        for _ in 0...ReplicaLimits.recentChangesMax { changes += self.tenant.change("f0").changes }
        self.hub.publish(Publication(store: self.tenant.store, changes: changes), to: &self.sink)
        #expect(self.marks(slot) == ["resync", "snapshot"])
    }

    @Test mutating func aRollbackOvertakesASetOfAnotherEnvironment() throws {
        _ = self.tenant.change("z", in: Tenant.other)
        let (busy, other) = (try self.watch(), try self.watch(Tenant.other))
        self.turn(0..<5 * self.frame, on: true)
        self.hub.takeTurn(to: &self.sink)
        let rollback = self.tenant.apply(.emergencyRollback(Tenant.other, FlagKey("z")))
        self.hub.adopt(Publication(store: self.tenant.store, changes: rollback.changes))
        self.hub.takeTurn(to: &self.sink)
        self.hub.takeTurn(to: &self.sink)
        #expect(self.marks(other) == ["whole"])
        #expect(self.marks(busy).isEmpty)
    }

    @Test mutating func valuesThatTakeSeveralTurnsAreOfOneState() throws {
        let count = 1_200
        self.turn(0..<count, on: false)
        let slot = try self.watch(context: EvaluationContext(targetingKey: "ana"))
        self.turn(0..<count, on: true)
        self.hub.takeTurn(to: &self.sink)
        self.hub.takeTurn(to: &self.sink)
        self.turn(0..<count, on: false)
        self.hub.settle(to: &self.sink)
        var told: [Set<Value?>] = []
        for case .values(let part) in self.sink.events[slot, default: []] {
            #expect(part.values.count == count)
            told.append(Set(part.values.map(\.evaluation.value)))
        }
        #expect(told == [[.bool(true)], [.bool(false)]])
    }
}
