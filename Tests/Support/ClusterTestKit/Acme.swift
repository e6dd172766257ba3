package import BanderaClientProtocol
package import BanderaWire
package import Flags
package import VirtualCluster

/// The paths of the organization that tests start with.
package enum Acme {
    package static let environment = EnvironmentID(organization: "acme", environment: "production")
    package static let path = "/api/v1/organizations/acme"
    package static let production = "/api/v1/environments/acme/production"
    package static let staging = "/api/v1/environments/acme/staging"
    package static let flags = "\(production)/flags"

    /// Creates the organization with the environment production, and returns the cluster's operator.
    package static func start(on cluster: VirtualCluster? = nil) throws -> User {
        let admin = User(cluster: try cluster ?? VirtualCluster())
        try admin.createOrganization("acme")
        return admin
    }
}

extension User {
    /// Calls a method; throws its `Status` if it fails.
    @discardableResult
    package func call<Request: MethodRequest>(_ request: Request) throws -> Request.Answer
    where Request.Answer: Sendable {
        try self.cluster.call(request, token: self.token, at: self.node)
    }

    /// Calls a method, and returns the error; `nil` if it succeeds.
    package func failure<Request: MethodRequest>(_ request: Request) throws -> Status?
    where Request.Answer: Sendable {
        do {
            try self.call(request)
            return nil
        } catch let status as Status {
            return status
        }
    }

    /// Creates a flag that is on for everybody, unless `fields` change that.
    @discardableResult
    package func createFlag(
        _ key: String,
        _ fields: JSON = [:],
        in environment: String = Acme.production
    ) throws -> JSON {
        let flag: JSON = [
            "key": "\(key)", "enabled": true, "status": "active", "rollout_percentage": 100,
        ]
        return try self.send("POST", "\(environment)/flags", flag.merging(fields))
    }

    /// Reads a flag of production.
    package func flag(_ key: String) throws -> JSON { try self.get("\(Acme.flags)/\(key)") }

    package func lacksFlag(_ key: String) throws -> Bool {
        try self.request("GET", "\(Acme.flags)/\(key)").status == 404
    }

    /// Updates a flag of production.
    @discardableResult
    package func updateFlag(_ key: String, _ fields: JSON) throws -> JSON {
        try self.send("PATCH", "\(Acme.flags)/\(key)", fields)
    }

    /// Requires one approval for changes in production.
    package func requireApproval() throws {
        try self.send("PUT", Acme.production, ["approvals": 1])
    }

    /// Creates an organization with the environment production, and returns the environment's path.
    @discardableResult
    package func createOrganization(_ name: String) throws -> String {
        let production = "/api/v1/environments/\(name)/production"
        for path in ["/api/v1/organizations/\(name)", production] {
            try self.send("PUT", path, [:])
        }
        return production
    }

    /// Creates a token of acme, and returns its holder.
    package func createToken(_ id: String, role: String, _ fields: JSON = [:]) throws -> User {
        var holder = self
        let token = fields.merging(["id": "\(id)", "role": "\(role)"])
        holder.token = try self.send("POST", "\(Acme.path)/tokens", token)["secret"].string
        return holder
    }

    /// Creates a token that is limited to production, and returns its holder.
    package func limited(to role: String) throws -> User {
        try self.createToken(role, role: role, ["environment": "production"])
    }

    /// Adds a member to acme, with a token of the same name.
    package func addMember(
        _ name: String,
        role: String = "release_manager",
        token: JSON = [:]
    ) throws -> User {
        try self.send("PUT", "\(Acme.path)/members/\(name)", ["role": "\(role)"])
        return try self.createToken(name, role: role, token.merging(["member": "\(name)"]))
    }
}

extension JSON {
    /// Rules that serve `on` to a segment.
    package static func rules(forSegment key: JSON) -> JSON {
        [
            [
                "id": "r", "clauses": [["operator": "segment", "values": [key]]],
                "serve": ["variation": "on"],
            ]
        ]
    }
}
