import ClusterTestKit
import Testing
import VirtualCluster

/// An organization with the flag `shop`, and an application that reads it.
struct Shop {
    let admin: User
    let app: User

    init(nodes: Int = 1) throws {
        self.admin = try Acme.start(on: VirtualCluster(nodes: nodes))
        try self.admin.createFlag("shop")
        self.app = try self.admin.limited(to: "server_sdk")
    }

    var cluster: VirtualCluster { self.admin.cluster }

    /// Starts a sidecar, with a token of the same name.
    func sidecar(
        _ name: String = "sidecar",
        in region: String = "",
        behind upstream: VirtualRelay? = nil
    ) throws -> VirtualRelay {
        try self.cluster.startRelay(
            name,
            of: Acme.environment,
            token: self.token(name),
            region: region,
            upstream: upstream
        )
    }

    /// Starts a relay that SDKs find, named after its region.
    func relay(in region: String, behind upstream: VirtualRelay? = nil) throws -> VirtualRelay {
        let name = "relay-\(region.lowercased())"
        return try self.cluster.startRelay(
            name,
            of: Acme.environment,
            token: self.token(name),
            region: region,
            isAnnounced: true,
            upstream: upstream
        )
    }

    /// A relay as the cluster lists it; null if it does not.
    func listing(of relay: VirtualRelay) throws -> JSON {
        try self.admin.get("/api/v1/cluster/relays?organization=acme")["relays"].array.first {
            $0["name"].string == relay.name
        } ?? .null
    }

    /// An application of another organization.
    func stranger() throws -> User {
        try self.admin.createOrganization("globex")
        var user = self.admin
        let token: JSON = ["id": "app", "role": "server_sdk", "environment": "production"]
        user.token = try self.admin.send("POST", "/api/v1/organizations/globex/tokens", token)[
            "secret"
        ].string
        return user
    }

    private func token(_ id: String) throws -> String {
        try self.admin.createToken(id, role: "server_sdk", ["environment": "production"]).token
    }
}

extension User {
    func evaluate(for user: String = "ana") throws -> VirtualResponse {
        try self.request(
            "POST",
            "/ofrep/v1/evaluate/flags/shop",
            ["context": ["targetingKey": "\(user)"]]
        )
    }
}

/// The stream of an SDK.
final class Subscriber {
    let connection: VirtualConnection
    private(set) var lastID = ""
    private let cluster: VirtualCluster
    private var position = 0

    init(_ user: User, after id: String? = nil) throws {
        var headers = ["bandera-level": "2"]
        headers["last-event-id"] = id
        self.cluster = user.cluster
        self.connection = try user.open("GET", "\(Acme.production)/events", headers: headers)
        try self.next("hello")
    }

    /// The events that have arrived and were not read.
    func unread() throws -> [[Substring: Substring]] {
        let blocks = try self.connection.response()?.text.split(separator: "\n\n") ?? []
        let events = blocks.map { block in
            Dictionary(block.matches(of: /(?m)^(\w+): ?(.*)$/).map { ($0.1, $0.2) }) { $1 }
        }
        return Array(events.filter { $0["data"] != nil }.dropFirst(self.position))
    }

    /// The data of the next event of a kind; a snapshot must not come first.
    @discardableResult
    func next(_ name: Substring) throws -> JSON {
        while true {
            try self.cluster.wait(for: "the event \(name)") { try !self.unread().isEmpty }
            let event = try self.unread()[0]
            self.position += 1
            if event["event"] == name {
                self.lastID = String(event["id"] ?? "")
                return try JSON(parsing: String(event["data"] ?? ""))
            }
            try #require(event["event"] != "snapshot" && self.position < 100)
        }
    }
}
