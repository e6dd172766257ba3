extension EvaluationContext {
    /// What an application's server signs, so that a device cannot ask in somebody else's name: the
    /// environment and who the context is about, each on a line of its own.
    ///
    /// Attributes are not in it. `nil` when a text has a line break of its own.
    package func signedText(in environment: EnvironmentID) -> String? {
        let lines = [
            environment.description, self.targetingKey, self.company, self.plan, self.role,
            self.region,
        ]
        guard !lines.contains(where: { $0.utf8.contains(0x0A) }) else { return nil }
        return lines.joined(separator: "\n")
    }
}
