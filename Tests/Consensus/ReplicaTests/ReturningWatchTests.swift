import BanderaClientProtocol
import FlagStore
import Flags
import Replica
import Testing

/// Watches that come back with flags.
struct ReturningWatchTests {
    private var tenant = Tenant()
    private var sink = RecordingSink()

    init() {
        for raise in Command.formatRaises { _ = self.tenant.apply(raise) }
        for number in 0..<450 { _ = self.tenant.change("f\(number)") }
    }

    /// What a node that has just started sends to a watch.
    private mutating func events(
        after basis: Revision,
        isVerified: Bool = true
    ) throws -> [WatchEvent] {
        var hub = WatchHub<WatchEvent>(store: self.tenant.store)
        let slot = hub.subscribe(to: Tenant.environment, after: basis, isVerified: isVerified)
        self.sink = RecordingSink()
        hub.settle(to: &self.sink)
        return self.sink.events[try #require(slot)] ?? []
    }

    @Test mutating func aRestartedNodeSendsOnlyWhatHasChanged() throws {
        let basis = self.tenant.store.applied
        _ = self.tenant.change("a", in: Tenant.other)
        #expect(try self.events(after: basis) == [.bookmark(revision: self.tenant.store.applied)])
        for number in 0..<250 { _ = self.tenant.change("f\(number)") }
        var parts: [WatchEvent.Changes] = []
        for case .changes(let part) in try self.events(after: basis) { parts.append(part) }
        #expect(parts.map(\.changes.count) == [200, 50])
        #expect(parts.map(\.isPartial) == [true, false])
        #expect(parts.last?.revision == self.tenant.store.applied)
    }

    @Test mutating func aBasisWithoutAnEpochOrBeforeARemovalGetsASnapshot() throws {
        _ = self.tenant.apply(.putSegment(Tenant.environment, SegmentDefinition(key: "beta")))
        let basis = self.tenant.store.applied
        _ = self.tenant.change("f1")
        let resync = WatchEvent.resync(reason: "the changes since are no longer kept")
        #expect(try self.events(after: basis, isVerified: false).first == resync)
        #expect(try self.events(after: basis).first != resync)
        _ = self.tenant.apply(.removeSegment(Tenant.environment, key: "beta"))
        #expect(try self.events(after: basis).first == resync)
    }

    @Test mutating func aWatchThatLacksARollbackOvertakesOthersThatWait() throws {
        var hub = WatchHub<WatchEvent>(store: self.tenant.store, turnWork: 1)
        let basis = self.tenant.store.applied
        let rollback = self.tenant.apply(.emergencyRollback(Tenant.environment, FlagKey("f1")))
        hub.publish(
            Publication(store: self.tenant.store, changes: rollback.changes),
            to: &self.sink
        )
        for _ in 0..<100 {
            _ = hub.subscribe(to: Tenant.environment, after: nil)
            _ = hub.subscribe(to: Tenant.environment, after: self.tenant.store.applied)
        }
        let subscribed = hub.subscribe(to: Tenant.environment, after: basis)
        hub.takeTurn(to: &self.sink)
        #expect(
            self.sink.revisions(try #require(subscribed)) == [self.tenant.store.applied.rawValue]
        )
        #expect(self.sink.events.count == 1)
    }
}
