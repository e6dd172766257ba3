import ClusterTestKit

extension User {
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

    /// Evaluates all flags.
    func evaluate(_ context: JSON) throws -> JSON {
        try self.send("POST", "\(Acme.production)/evaluation", ["context": context])["flags"]
    }
}

extension User.Outcome {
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
