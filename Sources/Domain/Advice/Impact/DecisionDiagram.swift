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

    private var branches = IndexedSet<Branch>()
    private var steps: Int

    init(steps: Int) { self.steps = steps }

    var isExhausted: Bool { self.steps < 0 }

    /// Takes steps from the budget; returns whether there were enough.
    mutating func spend(_ count: Int) -> Bool {
        self.steps -= count
        return !self.isExhausted
    }

    /// Branches on a variable, which must be lower than those of the edges; the last edge ends at `.max`.
    mutating func branch(on variable: Int, _ given: consuming [Edge]) -> Node {
        var edges = consume given
        var count = 0
        for index in edges.indices {
            let (edge, last) = (edges[index], count > 0 ? edges[count - 1] : nil)
            guard edge.end > last?.end ?? 0 else { continue }
            if last?.node != edge.node { count += 1 }
            edges[count - 1] = edge
        }
        guard count > 1 else { return edges[0].node }
        edges.removeLast(edges.count - count)
        return .branch(self.branches.insert(Branch(variable: variable, edges: edges)))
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
        var results = IndexedSet<Int>()
        self.fold(node, leaf: { _ = results.insert($0) }, branch: { _, _ in })
        return results.elements.sorted()
    }

    /// Summarizes a function from its leaves upward, and visits each node once.
    func fold<Summary>(
        _ root: Node,
        leaf: (Int) -> Summary,
        branch: (_ variable: Int, [(end: Int, summary: Summary)]) -> Summary
    ) -> Summary {
        var known: [Int: Summary] = [:]
        func visit(_ node: Node) -> Summary {
            switch node {
            case .leaf(let result): return leaf(result)
            case .branch(let position):
                if let summary = known[position] { return summary }
                let edges = self.branches.elements[position].edges.map {
                    (end: $0.end, summary: visit($0.node))
                }
                let summary = branch(self.branches.elements[position].variable, edges)
                if node != root { known[position] = summary }
                return summary
            }
        }
        return visit(root)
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
            let lefts = self.edges(of: pair.left, on: variable)
            let rights = self.edges(of: pair.right, on: variable)
            let count = (lefts?.count ?? 1) + (rights?.count ?? 1)
            if depth == Self.depthMax { self.steps = -1 }
            guard self.spend(count) else { return .no }
            var edges: [Edge] = []
            edges.reserveCapacity(count)
            var (leftIndex, rightIndex, end) = (0, 0, 0)
            while end < .max {
                let left = lefts?[leftIndex] ?? Edge(end: .max, node: pair.left)
                let right = rights?[rightIndex] ?? Edge(end: .max, node: pair.right)
                end = min(left.end, right.end)
                let node = visit(Pair(left: left.node, right: right.node), depth: depth + 1)
                edges.append(Edge(end: end, node: node))
                if left.end == end { leftIndex += 1 }
                if right.end == end { rightIndex += 1 }
            }
            let node = self.branch(on: variable, consume edges)
            if depth > 0 { known[pair] = node }
            return node
        }
        return visit(Pair(left: left, right: right), depth: 0)
    }

    private func variable(of node: Node) -> Int {
        if case .branch(let position) = node {
            self.branches.elements[position].variable
        } else {
            .max
        }
    }

    /// `nil` if the node does not branch on the variable.
    private func edges(of node: Node, on variable: Int) -> [Edge]? {
        guard case .branch(let position) = node,
            self.branches.elements[position].variable == variable
        else { return nil }
        return self.branches.elements[position].edges
    }
}
