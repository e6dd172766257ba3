extension Targeting {
    /// Whether there are no prerequisites, overrides, targets, rules, weights or hashings.
    public var isEmpty: Bool {
        self.prerequisites.isEmpty && self.overrides.isEmpty && self.targets.isEmpty
            && self.rules.isEmpty && self.weights.isEmpty && self.hashing.isEmpty
            && self.weightsHashing.isEmpty
    }
}
