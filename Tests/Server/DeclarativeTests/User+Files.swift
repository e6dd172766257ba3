import ClusterTestKit

extension User {
    /// Applies a document, or a string with the text of a file.
    @discardableResult
    func apply(_ file: JSON, _ options: String = "", status: Int32 = 0) throws -> Outcome {
        try self.command("apply -f - \(options)", input: file.string, status: status)
    }

    @discardableResult
    func diff(_ file: JSON, _ options: String = "", status: Int32) throws -> Outcome {
        try self.command("diff -f - \(options)", input: file.string, status: status)
    }
}
