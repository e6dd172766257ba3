/// What a drill has left for the start of a node.
struct DrillRemains: Sendable {
    /// What the node found out about its last fault; empty for nothing.
    var finding = ""
    /// Ends what lasts beyond the start; called again, it does nothing more.
    var end: @Sendable () -> Void = {}
}
