internal import FlagStore

/// Functions of integer variables, as a reduced and ordered interval decision diagram.
///
/// Equal functions have the same node. A diagram can grow exponentially, so it has a budget of steps;
/// once that is exhausted, its results mean nothing.
struct DecisionDiagram {
    /// A function.
    enum Node: Hashable {
        /// A constant. 0 also stands for false, and for "undecided".
        case leaf(Int)
        case branch(Int)

        static let no = Node.leaf(0)
        static let yes = Node.leaf(1)
    }

    /// The function for the values of a variable from the end of the previous edge up to `end`.
    struct Edge: Hashable {
        var end: Int
        let node: Node
    }

    private struct Branch: Hashable {
        let variable: Int
        let edges: [Edge]
    }

    private struct Pair: Hashable {
        let left: Node
        let right: Node
    }

    /// Variables along one path, which bounds the recursion.
    private static let depthMax = 200

    private var branches: [Branch] = []
    private var positions: [Branch: Int] = [:]
    private var steps: Int

    init(steps: Int) { self.steps = steps }

    var isExhausted: Bool { self.steps < 0 }

    /// Takes steps from the budget; returns whether there were enough.
    mutating func spend(_ count: Int) -> Bool {
        self.steps -= count
        return !self.isExhausted
    }

    /// Branches on a variable, which must be lower than those of the edges; the last edge ends at `.max`.
    mutating func branch(on variable: Int, _ edges: [Edge]) -> Node {
        var merged: [Edge] = []
        for edge in edges where edge.end > merged.last?.end ?? 0 {
            if merged.last?.node == edge.node {
                merged[merged.count - 1].end = edge.end
            } else {
                merged.append(edge)
            }
        }
        guard merged.count > 1 else { return merged[0].node }
        let branch = Branch(variable: variable, edges: merged)
        if let position = self.positions[branch] { return .branch(position) }
        self.positions[branch] = self.branches.count
        self.branches.append(branch)
        return .branch(self.branches.count - 1)
    }

    /// `result` where `condition` holds, and 0 elsewhere; for two conditions, their conjunction.
    mutating func when(_ condition: Node, _ result: Node) -> Node {
        self.combine(condition, result) { $0 == .no || $1 == .no ? .no : $0 == .yes ? $1 : nil }
    }

    /// The first result that is not 0; for conditions, their disjunction.
    mutating func first(of nodes: [Node]) -> Node {
        nodes.reversed().reduce(.no) { rest, node in
            self.combine(node, rest) { node, rest in
                if node == .no { rest } else if case .leaf = node { node } else { nil }
            }
        }
    }

    /// The conjunction of conditions.
    mutating func all(of conditions: [Node]) -> Node {
        conditions.reversed().reduce(.yes) { self.when($1, $0) }
    }

    /// The negation of a condition.
    mutating func not(_ condition: Node) -> Node { self.test(condition) { $0 == 0 } }

    /// The condition that the result passes a test.
    mutating func test(_ node: Node, _ passes: (Int) -> Bool) -> Node {
        self.zip(node, .no) { result, _ in passes(result) ? 1 : 0 }
    }

    /// Combines the results of two functions, for the same values of all variables.
    mutating func zip(_ left: Node, _ right: Node, _ result: (Int, Int) -> Int) -> Node {
        self.combine(left, right) {
            if case .leaf(let left) = $0, case .leaf(let right) = $1 {
                .leaf(result(left, right))
            } else {
                nil
            }
        }
    }

    /// The results that a function can have, sorted.
    func results(of node: Node) -> [Int] {
        var results: Set<Int> = []
        self.fold(node, leaf: { _ = results.insert($0) }, branch: { _, _ in })
        return results.sorted()
    }

    /// Summarizes a function from its leaves upward, and visits each node once.
    func fold<Summary>(
        _ node: Node,
        leaf: (Int) -> Summary,
        branch: (_ variable: Int, [(end: Int, summary: Summary)]) -> Summary
    ) -> Summary {
        var known: [Int: Summary] = [:]
        func visit(_ node: Node) -> Summary {
            switch node {
            case .leaf(let result): return leaf(result)
            case .branch(let position):
                if let summary = known[position] { return summary }
                let edges = self.branches[position].edges.map { ($0.end, visit($0.node)) }
                let summary = branch(self.branches[position].variable, edges)
                known[position] = summary
                return summary
            }
        }
        return visit(node)
    }

    /// Descends into both functions until `result` returns a node, as it must for two leaves.
    private mutating func combine(
        _ left: Node,
        _ right: Node,
        _ result: (Node, Node) -> Node?
    ) -> Node {
        var known: [Pair: Node] = [:]
        func visit(_ pair: Pair, depth: Int) -> Node {
            if let node = result(pair.left, pair.right) ?? known[pair] { return node }
            let variable = min(self.variable(of: pair.left), self.variable(of: pair.right))
            var lefts = self.edges(of: pair.left, on: variable)[...]
            var rights = self.edges(of: pair.right, on: variable)[...]
            if depth == Self.depthMax { self.steps = -1 }
            guard self.spend(lefts.count + rights.count) else { return .no }
            var edges: [Edge] = []
            while let left = lefts.first, let right = rights.first {
                let end = min(left.end, right.end)
                let node = visit(Pair(left: left.node, right: right.node), depth: depth + 1)
                edges.append(Edge(end: end, node: node))
                if left.end == end { lefts.removeFirst() }
                if right.end == end { rights.removeFirst() }
            }
            let node = self.branch(on: variable, edges)
            known[pair] = node
            return node
        }
        return visit(Pair(left: left, right: right), depth: 0)
    }

    private func variable(of node: Node) -> Int {
        if case .branch(let position) = node { self.branches[position].variable } else { .max }
    }

    private func edges(of node: Node, on variable: Int) -> [Edge] {
        guard case .branch(let position) = node, self.branches[position].variable == variable
        else { return [Edge(end: .max, node: node)] }
        return self.branches[position].edges
    }
}
