extension Segment {
    /// Its name in rules.
    public var key: String { self.definition.key }
}
