import Measurement
import Testing

struct DepartureTests {
    @Test func aHandoverWaitsForTheCommitOfAnAcceptedReport() throws {
        var cluster = EventCluster()
        let departure = Departure()
        try self.queueReport(in: cluster, departure)
        departure.begin(at: .seconds(2))
        #expect(departure.admit(at: .seconds(2)) == nil)
        #expect(departure.admit(at: .seconds(1)) == nil)
        #expect(!departure.hasSettled(at: .seconds(10)))
        _ = cluster.batchers[0].next(cluster.store, now: cluster.now)
        cluster.batchers[0].refused()
        #expect(!departure.hasSettled(at: .seconds(11)))
        cluster.settle()
        #expect(departure.hasSettled(at: .seconds(12)))
        // Nobody has repeated the request, so the node stays.
        #expect(departure.admit(at: .seconds(30)) != nil)
    }

    private func queueReport(in cluster: EventCluster, _ departure: Departure) throws {
        let report = cluster.report(of: "ana", events: [cluster.events("click", 1, of: "ana")])
        var counted = try #require(
            EventIntake.read(report, from: EventCluster.server, cluster.store, now: cluster.now)
        )
        counted.admission = departure.admit(at: .seconds(1))
        let isQueued = cluster.batchers[0].queue.add(counted)
        #expect(isQueued)
    }
}
