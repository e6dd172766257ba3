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

    /// Imports a document, or a string with the text of a file.
    @discardableResult
    func importFile(
        _ system: String,
        _ file: JSON,
        _ options: String = "",
        status: Int32 = 0
    ) throws -> Outcome {
        try self.command("import \(system) - \(options)", input: file.string, status: status)
    }

    func flag(_ key: String) throws -> JSON { try self.get("\(Acme.flags)/\(key)") }

    func lacksFlag(_ key: String) throws -> Bool {
        try self.request("GET", "\(Acme.flags)/\(key)").status == 404
    }

    /// Evaluates all flags.
    func evaluate(_ context: JSON) throws -> JSON {
        try self.send("POST", "\(Acme.production)/evaluation", ["context": context])["flags"]
    }
}

extension User.Outcome {
    var json: JSON { get throws { try JSON(parsing: self.output) } }

    /// The keys of the objects that an import has changed.
    var changed: Set<String> {
        get throws {
            guard let steps = try self.json.members["applied"] else {
                throw UnexpectedResult(self.output)
            }
            return Set(steps.each("subject").array.map(\.string))
        }
    }
}
