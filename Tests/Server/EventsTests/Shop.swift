import ClusterTestKit
import Events
import VirtualCluster

/// A cluster whose production keeps events.
struct Shop {
    let admin: User
    let app: User

    init(nodes: Int = 1, settings: [String: String] = [:], engine: (any EventEngine)? = nil) throws
    {
        self.admin = try Acme.start(
            on: try VirtualCluster(nodes: nodes, settings: settings, engine: engine)
        )
        self.app = try self.admin.limited(to: "server_sdk")
        try self.admin.run("events keep --days 30")
        try self.admin.cluster.waitUntilCurrent()
    }

    @discardableResult
    func send(_ events: [JSON], to node: UInt64 = 1) throws -> JSON {
        try self.app.at(node: node).send(
            "POST",
            "\(Acme.production)/reports",
            ["events": JSON(events), "wait_for_commit": true]
        )
    }

    func list() throws -> (users: [String], gaps: JSON) {
        let page = try self.admin.get("\(Acme.production)/usage-events?limit=10000")
        return (page["events"].each("user").array.map(\.string).sorted(), page["gaps"])
    }
}
