import BanderaValues
import ClusterTestKit
import Testing
import VirtualCluster

extension Acme {
    static let changeSets = "\(path)/change-sets"

    /// Creates the organization with production and staging.
    static func startWithStaging(nodes: Int = 1) throws -> User {
        let admin = try Self.start(on: VirtualCluster(nodes: nodes))
        try admin.send("PUT", Self.staging, [:])
        return admin
    }

    /// Creates both environments, and the disabled flags `a` and `b` in production.
    static func startWithTwoFlags(nodes: Int = 1) throws -> User {
        let admin = try Self.startWithStaging(nodes: nodes)
        for key in ["a", "b"] { try admin.createFlag(key, ["enabled": false]) }
        return admin
    }

    /// Creates both environments, and the flag `pay` for all users of production.
    static func startWithPay() throws -> User {
        let admin = try Self.startWithStaging()
        try admin.createFlag("pay")
        return admin
    }
}

extension User {
    /// The date in 30 days.
    var futureDay: String {
        String(self.cluster.now.advanced(by: 30 * 86_400_000).rfc3339.prefix(10))
    }

    /// A time in 30 days, without a time zone.
    var later: String { "\(self.futureDay) 09:00" }

    /// The keys of the enabled flags of production.
    func enabledFlags() throws -> [String] {
        let flags = try self.get("\(Acme.flags)?linearizable=true")["flags"].array
        try #require(!flags.isEmpty)
        return flags.filter { $0["enabled"] == true }.map { $0["key"].string }
    }

    /// Sends a change set, whatever its result.
    func submit(_ parts: [JSON], query: String = "") throws -> VirtualResponse {
        let suffix = query.isEmpty ? "" : "?\(query.replacing(" ", with: "+"))"
        return try self.request("POST", Acme.changeSets + suffix, ["changes": JSON(parts)])
    }

    /// Schedules a change set for `later`, and returns its ID.
    func schedule(_ parts: [JSON]) throws -> JSON {
        try self.submit(parts, query: "at=\(self.later)").success()["id"]
    }

    func changeSet(_ id: JSON) throws -> JSON { try self.get("\(Acme.changeSets)/\(id)") }
}

extension JSON {
    /// A part of a change set.
    static func part(
        _ operation: JSON,
        _ members: JSON,
        in environment: String = "production"
    ) -> JSON {
        members.merging(["operation": operation, "environment": "acme/\(environment)"])
    }

    /// A part that enables a flag.
    static func enabling(_ key: JSON) -> JSON {
        .part("updateFlag", ["key": key, "enabled": true])
    }

    /// The action and the subject of each change in a response.
    var actions: [String] {
        self["changes"].array.map { "\($0["action"].string) \($0["subject"].string)" }
    }

    /// The values of some members, as an array.
    func values(of names: String...) -> JSON { JSON(names.map { self[$0] }) }

    /// The element of an array that must have exactly one.
    func single(sourceLocation: SourceLocation = #_sourceLocation) throws -> JSON {
        try #require(self.array.count == 1, "\(self)", sourceLocation: sourceLocation)
        return self[0]
    }
}
