import BanderaClientProtocol
import Events
import Experiments
import Flags
import PropertyTestKit
import Testing

struct CohortJoinTests {
    @Test(arguments: 0..<6 as Range<UInt64>)
    func unitsThatAreSpreadOverNodesGiveTheGroupsOfOneList(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let nodes = [try EventNode(), try EventNode()]
        let stream = try nodes[0].keep()
        let events = (0..<600).map { _ in
            let user = random.below(120)
            var event = nodes[0].click(by: "u\(user)", ago: Int64(random.below(40)))
            (event.name, event.plan) = (
                random.pick(["evaluation", "order", "order", "other"]), random.pick(["A", "B", ""])
            )
            if event.name == "evaluation" {
                event.variation = user % 2 == 0 || random.isOne(in: 9) ? "on" : "off"
            }
            event.total = EventTotal(count: 1, sum: Int64(random.below(3)))
            return event
        }
        try nodes[0].add(Array(events[..<250]), to: stream)
        try nodes[1].add(Array(events[250...]), to: stream)
        var query = CohortQuery(nodes[0].all(of: stream))
        (query.members.needsVariation, query.dimension, query.window) = (true, .plan, 10)
        query.metric = FlagMetric(event: "order", aggregation: .mean)
        var join = CohortJoin(query)
        for node in nodes {
            for page in try node.pages(
                LocalEventsRequest(selection: query.members, reading: .members, dimension: .plan)
            ) { join.add(members: page) }
        }
        for node in nodes {
            for page in try node.pages(
                LocalEventsRequest(selection: query.outcomes, reading: .outcomes)
            ) { join.add(outcomes: page) }
        }
        var expected: [UnitGroup: Int] = [:]
        for own in Dictionary(grouping: events, by: \.user).values {
            let exposures = own.filter { $0.name == "evaluation" }
            guard let first = exposures.min(by: { ($0.time, $0.plan) < ($1.time, $1.plan) }) else {
                continue
            }
            let orders = own.filter {
                $0.name == "order"
                    && (0..<10).contains($0.time.milliseconds - first.time.milliseconds)
            }
            let group = UnitGroup(
                segment: first.plan,
                variation: Set(exposures.map(\.variation)).count > 1
                    ? UnitGroup.mixed : first.variation,
                first: EventTotal(
                    count: UInt64(orders.count),
                    sum: orders.reduce(0) { $0 + $1.total.sum }
                ),
                second: EventTotal()
            )
            expected[group, default: 0] += 1
        }
        #expect(join.groups == expected)
    }
}
