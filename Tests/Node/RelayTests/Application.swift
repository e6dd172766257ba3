import ClusterTestKit
import Testing
import VirtualCluster

/// A named SDK, which acknowledges only when the test says so.
final class Application {
    let name: String
    private let id = String(UInt64.random(in: 1 ... .max), radix: 16)
    private(set) var user: User
    private(set) var connection: VirtualConnection?
    /// The last revision that it has read.
    private(set) var revision = 0

    init(_ name: String, at user: User) throws {
        (self.name, self.user) = (name, user)
        try self.connect(to: user)
    }

    func connect(to user: User) throws {
        self.disconnect()
        self.user = user
        let headers = [
            "bandera-level": "2", "bandera-subscriber": self.id, "bandera-application": self.name,
            "bandera-host": "m%C3%A1quina", "bandera-sdk": "test/1",
        ]
        self.connection = try user.open("GET", "\(Acme.production)/events", headers: headers)
        try user.cluster.wait(for: "the snapshot") {
            try self.text.contains("\nid: ") || !self.isOpen
        }
        if try self.isOpen { try self.acknowledge() }
    }

    func disconnect() {
        self.connection.take()?.close()
        self.user.cluster.advance(by: .milliseconds(1))
    }

    var text: String { get throws { try self.connection?.response()?.text ?? "" } }

    var isOpen: Bool {
        get throws { try self.connection != nil && self.connection?.response()?.isComplete != true }
    }

    /// Reads what has arrived, acknowledges it, and returns the status.
    @discardableResult
    func acknowledge(via user: User? = nil, wanted: Int = 0, leaving: Bool = false) throws -> Int {
        self.user.cluster.advance(by: .milliseconds(50))
        let lines = try self.text.split(separator: "\n")
        let last = lines.last { $0.hasPrefix("id: ") }?.dropFirst(4).prefix(while: \.isNumber)
        self.revision = max(self.revision, Int(last ?? "") ?? 0)
        let hello = try JSON(
            parsing: String(try #require(lines.first { $0.hasPrefix("data: ") }).dropFirst(6))
        )
        let body =
            #"{"stream": "\#(hello["stream"].string)", "revision": \#(self.revision), "wanted": \#(wanted), "leaving": \#(leaving)}"#
        return try (user ?? self.user).request(
            "POST",
            "\(Acme.production)/acknowledgements",
            JSON(parsing: body)
        ).status
    }
}

extension Shop {
    /// Returns the revision.
    func rollBack() throws -> Int {
        try #require(
            try self.admin.send("POST", "\(Acme.flags)/shop/emergency-rollback", [:])["revision"]
                .int
        )
    }

    /// The state of each application that lacks a revision, or of all, after the rosters have travelled.
    func reach(_ revision: Int = 0) throws -> (isComplete: Bool, states: [String: String]) {
        self.cluster.advance(by: .milliseconds(1_500))
        let list = try self.admin.get("\(Acme.production)/subscribers?lacking=\(revision)")
        let states = list["subscribers"].array.map {
            ($0["application"].string, $0["state"].string)
        }
        return (list["complete"] == true, Dictionary(states) { "\($0) \($1)" })
    }
}
