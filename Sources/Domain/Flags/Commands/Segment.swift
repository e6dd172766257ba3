extension Segment {
    /// The key that rules use to refer to the segment.
    public var key: String { self.definition.key }
}
