import BanderaClientProtocol
import FlagStore
import Flags
import Replica
import SizeTestKit
import Testing

/// Watches share what is encoded, and take turns.
struct WatchTurnTests {
    private static let place = Tenant.environment
    private static let guest = EnvironmentID(organization: "globex", environment: "production")

    @Test func watchesThatBeginAtOneRevisionShareEveryFrame() {
        var tenant = Tenant()
        for number in 0..<450 { _ = tenant.change("f\(number)") }
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        let slots = (0..<20).compactMap { _ in hub.subscribe(to: Self.place, after: nil) }
        hub.settle(to: &sink)
        #expect(sink.prepared == 3)
        for slot in slots {
            #expect(sink.flags(slot).count == 450)
            #expect(sink.events[slot] == sink.events[slots[0]])
        }
        // A change makes it useless for the next one.
        hub.publish(tenant.change("f0"), to: &sink)
        let before = sink.prepared
        let late = hub.subscribe(to: Self.place, after: nil) ?? WatcherSlot(-1)
        hub.settle(to: &sink)
        #expect(sink.prepared == before + 3)
        #expect(sink.snapshotRevision(late) == tenant.store.applied)
    }

    @Test func aSnapshotServesUntilItsEnvironmentChangesAndNobodyIsLeftInThePast() {
        var tenant = Tenant()
        _ = tenant.change("a")
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        let seen = tenant.store.applied
        _ = hub.subscribe(to: Self.place, after: nil)
        hub.settle(to: &sink)
        hub.publish(tenant.change("b", in: Tenant.other), to: &sink)
        let late = hub.subscribe(to: Self.place, after: nil) ?? WatcherSlot(-1)
        hub.settle(to: &sink)
        #expect(sink.snapshotRevision(late) == seen)
        #expect(sink.events[late]?.last == .bookmark(revision: tenant.store.applied))
    }

    @Test func aSnapshotThatNobodyBeginsWithIsGivenUp() {
        var tenant = Tenant()
        for number in 0..<10 { _ = tenant.change("f\(number)") }
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        _ = hub.subscribe(to: Self.place, after: nil)
        hub.settle(to: &sink)
        #expect(hub.keptSnapshotBytes > 0)
        for _ in 0..<2 { hub.bookmark(to: &sink) }
        #expect(hub.keptSnapshotBytes == 0)
    }

    @Test func moreThanMayBeKeptIsEncodedAgain() {
        var tenant = Tenant()
        let text = String(repeating: "x", count: 60_000)
        for number in 0..<700 {
            var definition = FlagDefinition(key: FlagKey("f\(number)"))
            definition.variations = ["on", "off"].map { Variation(name: $0, value: .string(text)) }
            definition.onVariation = "on"
            definition.offVariation = "off"
            #expect(tenant.apply(.createFlag(Self.place, definition)).changes.count == 1)
        }
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        let slow = hub.subscribe(to: Self.place, after: nil) ?? WatcherSlot(-1)
        let quick = hub.subscribe(to: Self.place, after: nil) ?? WatcherSlot(-1)
        sink.credit[slow] = 1
        hub.settle(to: &sink)
        #expect(sink.flags(quick).count == 700)
        #expect(hub.keptSnapshotBytes > ReplicaLimits.snapshotFramesBytesMax / 2)
        #expect(hub.keptSnapshotBytes <= ReplicaLimits.snapshotFramesBytesMax)
        sink.credit[slow] = nil
        hub.resume(slow, to: &sink)
        #expect(sink.events[slow] == sink.events[quick])
        #expect(hub.keptSnapshotBytes <= ReplicaLimits.snapshotFramesBytesMax)
    }

    // MARK: Turns

    @Test func aTurnEndsAfterItsShareOfWork() {
        var tenant = Tenant()
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        let count = 2_000
        let slots = (0..<count).compactMap { _ in
            hub.subscribe(to: Self.place, after: tenant.store.applied)
        }
        hub.settle(to: &sink)
        hub.adopt(tenant.change("a"))
        var told = 0
        var turns = 0
        while hub.hasWork {
            hub.takeTurn(to: &sink)
            let now = slots.count { sink.revisions($0) == [4] }
            #expect(now - told <= 200, "a turn told \(now - told) watches")
            told = now
            turns += 1
        }
        #expect(told == count)
        #expect(turns < 50, "there are no turns in which little is done")
    }

    @Test func valuesAreEvaluatedOverManyTurns() {
        var tenant = Tenant()
        let count = TestSize.count(5_000, small: 1_500)
        for number in 0..<count { _ = tenant.change("f\(number)") }
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        let context = EvaluationContext(targetingKey: "u")
        let slot = hub.subscribe(to: Self.place, after: nil, context: context) ?? WatcherSlot(-1)
        hub.takeTurn(to: &sink)
        #expect(hub.hasWork)
        #expect(sink.events[slot] == nil)
        // What changes meanwhile is told afterwards.
        hub.adopt(tenant.change("f0"))
        hub.settle(to: &sink)
        let told = sink.values(slot).map(\.flag.rawValue)
        #expect(Set(told).count == count)
        #expect(told.last == "f0")
    }

    @Test func aSegmentOfThousandsOfFlagsIsEvaluatedOverManyTurns() {
        var tenant = Tenant()
        var segment = SegmentDefinition(key: "beta")
        #expect(tenant.apply(.putSegment(Self.place, segment)).changes.count == 1)
        for number in 0..<1_500 {
            var definition = FlagDefinition(key: FlagKey("f\(1_000 + number)"))
            definition.enabled = number % 2 == 0
            definition.status = .active
            let clause = Clause(attribute: "", .segment, [.string("beta")])
            definition.targeting.rules = [Rule(id: "r", clauses: [clause], serve: .variation("on"))]
            #expect(tenant.apply(.createFlag(Self.place, definition)).changes.count == 1)
        }
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        let context = EvaluationContext(targetingKey: "u")
        let slots = (0..<2).compactMap { _ in
            hub.subscribe(to: Self.place, after: nil, context: context)
        }
        hub.settle(to: &sink)
        sink.events = [:]
        segment.included = ["u"]
        let change = tenant.apply(.putSegment(Self.place, segment)).changes.first
        hub.adopt(Publication(store: tenant.store, changes: [change].compactMap { $0 }))
        hub.takeTurn(to: &sink)
        #expect(sink.events.isEmpty && hub.hasWork)
        hub.settle(to: &sink)
        for slot in slots {
            let told = sink.values(slot)
            #expect(told.count == 750, "only what changed is told")
            #expect(told.map(\.flag) == told.map(\.flag).sorted())
            #expect(told.allSatisfy { $0.evaluation.value == .bool(true) })
        }
    }

    @Test func anOrganizationWithManyWatchesDoesNotDelayOneWithASingleWatch() {
        var tenant = Self.twoOrganizations()
        for number in 0..<1_000 { _ = tenant.change("f\(number)") }
        _ = tenant.change("g", in: Self.guest)
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        let crowd = (0..<100).compactMap { _ in hub.subscribe(to: Self.place, after: nil) }
        let single = hub.subscribe(to: Self.guest, after: nil) ?? WatcherSlot(-1)
        for _ in 0..<2 { hub.takeTurn(to: &sink) }
        #expect(sink.flags(single).count == 1)
        // The same for a change, with all of them waiting.
        hub.takeTurn(to: &sink)
        hub.adopt(tenant.change("g", in: Self.guest))
        for _ in 0..<2 { hub.takeTurn(to: &sink) }
        #expect(sink.revisions(single) == [tenant.store.applied.rawValue])
        #expect(crowd.contains { sink.events[$0] == nil })
        hub.settle(to: &sink)
        #expect(crowd.allSatisfy { sink.flags($0).count == 1_000 })
    }

    @Test func anUrgentChangeOvertakesAFanOutThatIsUnderWay() {
        var tenant = Self.twoOrganizations()
        _ = tenant.change("g", in: Self.guest)
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        let crowd = (0..<2_000).compactMap { _ in
            hub.subscribe(to: Self.place, after: tenant.store.applied)
        }
        let single = hub.subscribe(to: Self.guest, after: tenant.store.applied) ?? WatcherSlot(-1)
        hub.settle(to: &sink)
        hub.adopt(tenant.change("a"))
        let ordinary = tenant.store.applied.rawValue
        hub.takeTurn(to: &sink)
        // In the same environment: nobody waits until the round is over, and the order stays.
        hub.adopt(tenant.rollBack("a", in: Self.place))
        let urgent = tenant.store.applied.rawValue
        hub.adopt(tenant.change("g", in: Self.guest))
        hub.takeTurn(to: &sink)
        #expect(sink.revisions(single) == [], "what is urgent goes first")
        #expect(crowd.contains { sink.revisions($0) == [ordinary, urgent] })
        #expect(crowd.contains { sink.revisions($0) == [] })
        hub.settle(to: &sink)
        #expect(crowd.allSatisfy { sink.revisions($0) == [ordinary, urgent] })
        #expect(sink.revisions(single) == [tenant.store.applied.rawValue])
    }

    @Test func changesThatComeDuringARoundGoOutTogetherInTheNext() {
        var tenant = Tenant()
        var hub = WatchHub<WatchEvent>(store: tenant.store)
        var sink = RecordingSink()
        let slots = (0..<1_000).compactMap { _ in
            hub.subscribe(to: Self.place, after: tenant.store.applied)
        }
        hub.settle(to: &sink)
        let before = sink.prepared
        hub.adopt(tenant.change("a"))
        hub.takeTurn(to: &sink)
        for key in ["b", "c", "d"] { hub.adopt(tenant.change(key)) }
        hub.settle(to: &sink)
        #expect(sink.prepared == before + 2)
        #expect(slots.allSatisfy { sink.revisions($0) == [4, 5, 6, 7] })
    }

    private static func twoOrganizations() -> Tenant {
        var tenant = Tenant()
        _ = tenant.apply(.putOrganization(Organization(id: "globex", name: "Globex")))
        _ = tenant.apply(.putEnvironment(Environment(id: Self.guest, name: "Production")))
        return tenant
    }
}

extension RecordingSink {
    /// The flags of all snapshots that a watch was sent.
    fileprivate func flags(_ slot: WatcherSlot) -> [Flag] {
        self.events[slot, default: []].flatMap { event -> [Flag] in
            if case .snapshot(let part) = event { part.flags } else { [] }
        }
    }

    fileprivate func values(_ slot: WatcherSlot) -> [WatchEvent.Values.FlagValue] {
        self.events[slot, default: []].flatMap { event -> [WatchEvent.Values.FlagValue] in
            if case .values(let part) = event { part.values } else { [] }
        }
    }

    fileprivate func snapshotRevision(_ slot: WatcherSlot) -> Revision? {
        for case .snapshot(let part) in self.events[slot, default: []] { return part.revision }
        return nil
    }
}

extension Tenant {
    /// Rolls a flag back in an emergency.
    fileprivate mutating func rollBack(
        _ key: String,
        in environment: EnvironmentID
    ) -> Publication {
        let applied = self.apply(.emergencyRollback(environment, FlagKey(key)))
        return Publication(store: self.store, changes: applied.changes)
    }
}
