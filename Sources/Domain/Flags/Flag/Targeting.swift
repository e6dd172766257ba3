extension Targeting {
    /// Whether everybody passes it by.
    public var isEmpty: Bool {
        self.prerequisites.isEmpty && self.overrides.isEmpty && self.targets.isEmpty
            && self.rules.isEmpty && self.weights.isEmpty
    }
}
