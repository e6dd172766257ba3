/// A node that asks for pre-votes.
///
/// All voters order candidacies alike, so that of several at once they choose the same.
struct Candidacy: Comparable, Sendable {
    let node: NodeID
    let lastLog: LogPosition

    static func < (lhs: Self, rhs: Self) -> Bool {
        (lhs.lastLog, lhs.node) < (rhs.lastLog, rhs.node)
    }
}
