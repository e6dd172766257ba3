import BanderaCrypto
import ClusterTestKit
import Flags
import Testing
import VirtualCluster
import WebClient

/// A receiver of notifications in the web of a virtual cluster.
struct Inbox {
    static let secret = Base64.encode(Array(0..<32))

    let name: String

    var url: String { "https://receiver.invalid/\(self.name)" }

    /// The settings of an operator's channel that sends to this receiver.
    func channel(_ type: String = "webhook", _ fields: JSON = [:]) -> JSON {
        let channel = fields.merging([
            "name": "\(self.name)", "type": "\(type)", "url": "\(self.url)",
        ])
        return type == "slack" ? channel : channel.merging(["secret_file": "secret"])
    }
}

extension Acme {
    /// Starts a node with channels of the operator.
    static func start(channels: JSON...) throws -> User {
        let cluster = try VirtualCluster(
            settings: ["BANDERA__NOTIFICATIONS__CHANNELS": JSON(channels).description],
            files: ["secret": Inbox.secret]
        )
        let admin = try Acme.start(on: cluster)
        try cluster.wait(for: "the channels") {
            try admin.get("/api/v1/cluster/notifications")["channels"].array.count == channels.count
        }
        return admin
    }
}

extension User {
    /// Creates a flag, and rolls it back.
    func rollBack(_ key: String, in environment: String = Acme.production) throws {
        try self.createFlag(key, in: environment)
        try self.send("POST", "\(environment)/flags/\(key)/emergency-rollback?reason=test")
    }
}

extension VirtualCluster {
    /// Sets the HTTP status of all receivers.
    func answer(_ status: Int) {
        self.web.serve { _ in .success(IncomingResponse(status: status)) }
    }

    func requests(to receiver: Inbox) -> [OutgoingRequest] {
        self.web.requests.filter { $0.url.text == receiver.url }
    }

    func messages(to receiver: Inbox) throws -> [JSON] {
        try self.requests(to: receiver).map { try $0.json }
    }

    /// Waits for a webhook whose data has these members, and verifies its signature.
    @discardableResult
    func event(_ type: JSON, to receiver: Inbox, _ data: JSON = [:]) throws -> JSON {
        var found: OutgoingRequest?
        try self.wait(for: "the event \(type) with \(data)") {
            found = try self.requests(to: receiver).first { request in
                let event = try request.json
                return event["type"] == type && data.members.allSatisfy { event["data"][$0] == $1 }
            }
            return found != nil
        }
        let request = try #require(found)
        try self.verify(request, secret: Inbox.secret)
        return try request.json
    }

    /// Checks the ID, time and signature of a request, as Standard Webhooks defines them.
    func verify(_ request: OutgoingRequest, secret: String) throws {
        let headers = Dictionary(
            uniqueKeysWithValues: request.headers.map { ($0.lowercased(), $1) }
        )
        let id = try request.json["id"].string
        let seconds = try #require(Int64(headers["webhook-timestamp"] ?? ""))
        let key = try #require(Base64.decode(secret.trimmingPrefix("whsec_")))
        let signature = SHA256.hmac(Array("\(id).\(seconds).\(request.body ?? "")".utf8), key: key)
        let age = self.now.milliseconds / 1_000 - seconds
        #expect(headers["webhook-id"] == id)
        #expect(headers["webhook-signature"] == "v1,\(Base64.encode(signature))")
        #expect(abs(age) <= 300)
    }
}

extension OutgoingRequest {
    var json: JSON { get throws { try JSON(parsing: self.body ?? "") } }
}
