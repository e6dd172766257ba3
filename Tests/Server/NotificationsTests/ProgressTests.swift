import FlagStore
import Flags
import Testing

@testable import Notifications

struct ProgressTests {
    private let events = (1...40).map { (row: UInt64) in
        var event = alert(id: "e\(row)")
        event.row = row
        return event
    }

    private func declared() throws -> NotificationState {
        var state = NotificationState()
        try state.declare(NotificationSender(node: 1, channels: ["ops", "quiet"]), at: .zero)
        return state
    }

    @Test func theDelayDoublesUpToAMinute() {
        var progress = ChannelProgress(channel: "ops", node: 1)
        for seconds: Int64 in [1, 2, 4, 8, 16, 32, 60, 60] {
            _ = progress.attempted(
                EventBatch(self.events[0]),
                failure: DeliveryFailure(status: 401),
                now: start
            )
            #expect(!progress.isDue(at: start.advanced(by: seconds * 1_000 - 1)))
            #expect(progress.isDue(at: start.advanced(by: seconds * 1_000)))
        }
        #expect(progress.cursor == 0 && progress.unsaved.map(\.attempts) == [8])
    }

    @Test func rejectedAndExpiredEventsAreLoggedAsDropped() throws {
        var (progress, state) = (ChannelProgress(channel: "ops", node: 1), try self.declared())
        for _ in 1...3 {
            _ = progress.attempted(
                EventBatch(self.events[0]),
                failure: DeliveryFailure(status: 400),
                now: start
            )
        }
        var queue = self.events[1...]
        #expect(progress.dropExpired(&queue, now: start.advanced(by: 86_400_000)) == nil)
        _ = progress.dropExpired(&queue, now: start.advanced(by: 86_400_001))
        state.record(try #require(progress.report(at: start)))
        #expect(queue.isEmpty && state.channels[0].dropped == 40 && state.channels[0].cursor == 40)
        #expect(state.deliveries.map(\.error) == ["HTTP 400", "expired, through event e40"])
    }

    @Test(arguments: UInt64(1)...20)
    func crashesAndRivalSendersLoseNothingAndCountNothingTwice(seed: UInt64) throws {
        var random = seed
        func oneIn(_ count: UInt64) -> Bool {
            random = random &* 6_364_136_223_846_793_005 &+ 1
            return (random >> 33) % count == 0
        }
        var state = try self.declared()
        let fresh = ChannelProgress(channel: "ops", node: 1)
        var nodes = [fresh, fresh]
        var received: [NotificationEvent] = []
        for _ in 0..<1_000 {
            let index = oneIn(2) ? 0 : 1
            if oneIn(10) { nodes[index] = fresh }
            if oneIn(2) { nodes[index].adopt(state.channels[0].cursor) }
            if let event = self.events.first(where: { $0.row > nodes[index].cursor }) {
                let failure = DeliveryFailure(status: oneIn(3) ? 503 : 200)
                if failure == nil, !received.contains(event) { received.append(event) }
                _ = nodes[index].attempted(EventBatch(event), failure: failure, now: start)
            }
            guard oneIn(2), let report = nodes[index].report(at: start) else { continue }
            state.record(report)
            if oneIn(2) { nodes[index].saved(at: start) }
        }
        #expect(received == self.events && state.channels[0].delivered == 40)
        #expect(try NotificationState(document: state.document) == state)
    }

    @Test func aBusyChannelKeepsTheLogOfAQuietOne() throws {
        var state = try self.declared()
        for number in 0..<300 {
            let name = number == 0 ? "quiet" : "ops"
            let entry = EventBatch(alert(id: "\(number)")).delivery(
                to: name,
                from: 1,
                failure: nil,
                now: start
            )
            state.record(NotificationProgress(channel: name, cursor: 0, deliveries: [entry]))
        }
        #expect(state.deliveries.count == 256 && state.deliveries[0].channel == "quiet")
        try state.declare(NotificationSender(node: 1), at: .zero)
        #expect(state == NotificationState())
    }

    @Test func onlyALastingChangeOpensOrResolvesAnIncident() {
        var debounce = IncidentDebounce()
        var open: [NodeIncident] = []
        var reported: [Int] = []
        for (time, health) in "xx.xxxx..x....".enumerated() {
            let now = start.advanced(by: Int64(time))
            let observed =
                health == "x" ? [NodeIncident(kind: .nodeUnhealthy, node: 2, startedAt: now)] : []
            for change in debounce.changes(observed: observed, open: open, delay: 2, now: now) {
                open = change.isResolved ? [] : [change]
                reported.append(time)
            }
        }
        #expect(reported == [5, 12] && open.isEmpty)
    }

    @Test func theLeaderCleansUpAfterARemovedNode() throws {
        var (cluster, health) = (ClusterObservation(node: 2, now: start), IncidentDebounce())
        cluster.state = try self.declared()
        cluster.state.incidents = [NodeIncident(kind: .nodeUnhealthy, node: 1, startedAt: start)]
        cluster.leader = 3
        #expect(cluster.changes(&health).isEmpty)
        cluster.leader = 2
        let end = cluster.state.incidents.resolved(cause: NodeIncident.removed)[0]
        #expect(cluster.changes(&health) == [.incident(end), .sender(NotificationSender(node: 1))])
    }
}
