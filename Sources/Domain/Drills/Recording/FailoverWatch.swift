/// Tells from what nodes say of themselves when a leader was missed, replaced, and all are well again.
package struct FailoverWatch: Sendable {
    /// What a node said.
    package struct View: Sendable {
        package var leader: UInt64?
        package var term: UInt64
        package var applied: UInt64
        /// Whether it has a leader, room on its disk and every change.
        package var isWell: Bool

        package init(leader: UInt64?, term: UInt64, applied: UInt64, isWell: Bool) {
            self.leader = leader
            self.term = term
            self.applied = applied
            self.isWell = isWell
        }
    }

    /// What can be told.
    package enum News: Hashable, Sendable {
        case noticed(by: UInt64)
        case elected(UInt64)
        case caughtUp(UInt64)
        case converged
    }

    private let nodes: Set<UInt64>
    private var leader: UInt64?
    /// The latest in which a node had a leader.
    private var term: UInt64 = 0
    /// The one whose leader was missed last.
    private var missed: UInt64?
    /// Nodes that fail, or have failed and are not well again.
    private var failed: Set<UInt64> = []
    /// What every node must have applied to be well again; `nil` while some fail.
    private var goal: UInt64?
    private var reached: Set<UInt64> = []
    private var highest: UInt64 = 0

    package init(nodes: [UInt64], leader: UInt64?) {
        self.nodes = Set(nodes)
        self.leader = leader
    }

    /// Whether the next news is expected soon.
    package var isExpectant: Bool {
        self.missed == self.term || self.failed.contains(self.leader ?? 0)
    }

    /// Whether all nodes are well, and have been since the last fault.
    package var isConverged: Bool { self.goal != nil && self.reached == self.nodes }

    package mutating func began(failing nodes: [UInt64]) {
        self.failed.formUnion(nodes)
        self.goal = nil
        self.reached = []
    }

    /// No node fails any more.
    package mutating func ended() {
        self.goal = self.highest
        self.reached = []
    }

    /// A node said how it is.
    package mutating func heard(_ view: View, from node: UInt64) -> [News] {
        self.highest = max(self.highest, view.applied)
        var news: [News] = []
        // A term has one leader at most, whatever nodes say later that were cut off.
        if let leader = view.leader, view.term > self.term {
            if self.term > 0 { news.append(.elected(leader)) }
            (self.leader, self.term) = (leader, view.term)
        } else if view.leader == nil, self.missed != self.term, !self.failed.contains(node) {
            self.missed = self.term
            news.append(.noticed(by: node))
        }
        guard let goal = self.goal, view.isWell, view.applied >= goal, view.leader != nil else {
            return news
        }
        if self.failed.remove(node) != nil { news.append(.caughtUp(node)) }
        if self.reached.insert(node).inserted, self.reached == self.nodes {
            news.append(.converged)
        }
        return news
    }
}
