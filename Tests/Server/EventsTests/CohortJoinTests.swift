import BanderaClientProtocol
import Events
import Experiments
import Flags
import PropertyTestKit
import SizeTestKit
import Testing

struct CohortJoinTests {
    @Test(arguments: TestSize.sample(0..<6 as Range<UInt64>), [nil, 10] as [Int64?])
    func unitsThatAreSpreadOverNodesGiveTheSumsOfOneList(seed: UInt64, window: Int64?) throws {
        var random = SeededGenerator(seed: seed)
        let nodes = [try EventNode(), try EventNode(), try EventNode()]
        let stream = try nodes[0].keep()
        let events = (0..<600).map { _ in
            let user = random.below(120)
            var event = nodes[0].click(
                by: user == 0 ? "" : "u\(user)",
                ago: Int64(random.below(40))
            )
            (event.name, event.plan) = (
                random.pick(["evaluation", "order", "order", "other"]), random.pick(["A", "B", ""])
            )
            if event.name == "evaluation" {
                event.variation = user % 2 == 0 || random.isOne(in: 9) ? "on" : "off"
            }
            event.total = EventTotal(count: 1, sum: Int64(random.below(3)))
            return event
        }
        var query = CohortQuery(nodes[0].all(of: stream))
        (query.members.needsVariation, query.dimension, query.window) = (true, .plan, window)
        query.metric = FlagMetric(event: "order", aggregation: .mean)
        var join = CohortJoin(query)
        for (index, node) in nodes.enumerated() {
            try node.add(Array(events[(200 * index)...].prefix(200)), to: stream)
            // The first one plays version 0.3, which makes no tallies.
            let request = LocalEventsRequest(
                selection: query.members,
                reading: .members,
                dimension: .plan,
                outcomes: index == 0 ? nil : query.tallied
            )
            for page in try node.pages(request) { join.add(members: page) }
        }
        for node in window == nil ? [nodes[0]] : nodes {
            for page in try node.pages(
                LocalEventsRequest(selection: query.outcomes, reading: .members, dimension: .plan)
            ) { join.add(outcomes: page, of: 0) }
        }
        #expect(join.finish() == self.model(of: events, window: window))
    }

    private func model(of events: [RawEvent], window: Int64?) -> CohortValues {
        var expected = CohortValues()
        for (user, own) in Dictionary(grouping: events, by: \.user) where !user.isEmpty {
            let exposures = own.filter { $0.name == "evaluation" }.sorted {
                ($0.time, $0.plan) < ($1.time, $1.plan)
            }
            guard let first = exposures.first else { continue }
            let orders = own.filter { $0.name == "order" }
            var segments: [String: [RawEvent]]
            if let window {
                segments = [
                    first.plan: orders.filter {
                        (0..<window).contains($0.time.milliseconds - first.time.milliseconds)
                    }
                ]
            } else {
                let home =
                    (exposures.map(\.plan) + orders.map(\.plan).sorted()).first { !$0.isEmpty }
                    ?? ""
                segments = Dictionary(grouping: exposures + orders) {
                    $0.plan.isEmpty ? home : $0.plan
                }
                segments = segments.mapValues { $0.filter { $0.name == "order" } }
            }
            let variation =
                Set(exposures.map(\.variation)).count > 1 ? UnitGroup.mixed : first.variation
            for (segment, orders) in segments {
                let value = (
                    orders.reduce(0) { $0 + $1.total.sum }, Int64(orders.count) * EventTotal.scale
                )
                expected[UnitGroup(segment: segment, variation: variation), default: GroupValues()]
                    .add(value, keepsValue: false)
            }
        }
        return expected
    }
}
