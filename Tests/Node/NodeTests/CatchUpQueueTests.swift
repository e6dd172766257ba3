import ClusterTestKit
import Flags
import Testing
import VirtualCluster

/// The first calls of a node that has missed a rollback.
struct CatchUpQueueTests {
    /// Returns an application at that node, which runs again but reaches no other yet.
    private func returning(_ node: UInt64) throws -> User {
        let admin = try Acme.start(on: VirtualCluster(nodes: 3))
        try admin.createFlag("shop")
        let app = try admin.limited(to: "server_sdk")
        try admin.cluster.waitUntilCurrent()
        try admin.cluster.kill(node)
        try admin.cluster.waitUntilCurrent()
        try admin.updateFlag("shop", ["enabled": false])
        admin.cluster.isolated = [node]
        try admin.cluster.start(node)
        return app.at(node: node)
    }

    private func beginEvaluation(by app: User) throws -> PendingRequest {
        try app.begin(
            "POST",
            "/ofrep/v1/evaluate/flags/shop",
            text: #"{"context": {"targetingKey": "ana"}}"#
        )
    }

    @Test(arguments: [1, 2, 3] as [UInt64]) func theyWaitForTheRollback(node: UInt64) throws {
        let app = try self.returning(node)
        let evaluation = try self.beginEvaluation(by: app)
        app.cluster.advance(by: .milliseconds(300))
        app.cluster.isolated = []
        #expect(try evaluation.response().json["value"] == false)
    }

    @Test func withoutTheClusterTheyGetMarkedAnswersAndLaterOnesDoNotWait() throws {
        let app = try self.returning(3)
        let first = try self.beginEvaluation(by: app).response().json
        #expect(first["value"] == true && first["metadata"]["stale"] == true)
        app.cluster.advance(by: .seconds(1))
        let start = app.cluster.now
        #expect(try self.beginEvaluation(by: app).response().json["value"] == true)
        #expect(app.cluster.now.milliseconds(since: start) < 100)
    }
}
