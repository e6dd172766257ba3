import ClusterTestKit
import VirtualCluster

extension User {
    /// Runs a command that must exit with `status`.
    @discardableResult
    func command(
        _ words: String,
        _ more: [String] = [],
        input: String = "",
        status: Int32 = 0
    ) throws -> Outcome {
        var user = self
        user.variables["BANDERA_OUTPUT"] = "json"
        let outcome = try user.outcome(words, more, input: input)
        guard outcome.status == status else {
            throw UnexpectedResult(
                "bandera \(words) exited with \(outcome.status): \(outcome.error)"
            )
        }
        return outcome
    }

    /// Applies a document, or a string with the text of a file.
    @discardableResult
    func apply(_ file: JSON, _ options: String = "", status: Int32 = 0) throws -> Outcome {
        try self.command("apply -f - \(options)", input: file.string, status: status)
    }

    @discardableResult
    func diff(_ file: JSON, _ options: String = "", status: Int32) throws -> Outcome {
        try self.command("diff -f - \(options)", input: file.string, status: status)
    }

    func lacksFlag(_ key: String) throws -> Bool {
        try self.request("GET", "\(Acme.flags)/\(key)").status == 404
    }

    func requireApproval() throws { try self.send("PUT", Acme.production, ["approvals": 1]) }

    /// Creates a token that is limited to production, and returns its holder.
    func holder(of role: String) throws -> User {
        try self.createToken(role, role: role, ["environment": "production"])
    }

    /// Creates the organization `other` with the environment production.
    func createOtherOrganization() throws {
        try self.send("PUT", "/api/v1/organizations/other", [:])
        try self.send("PUT", "/api/v1/environments/other/production", [:])
    }
}

extension User.Outcome {
    var json: JSON { get throws { try JSON(parsing: self.output) } }
}
