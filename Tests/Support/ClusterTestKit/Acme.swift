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
        for path in [Self.path, Self.production] { try admin.send("PUT", path, [:]) }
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

    /// Creates a token of acme, and returns its holder.
    package func createToken(_ id: String, role: String, _ fields: JSON = [:]) throws -> User {
        var holder = self
        let token = fields.merging(["id": "\(id)", "role": "\(role)"])
        holder.token = try self.send("POST", "\(Acme.path)/tokens", token)["secret"].string
        return holder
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
