extension [RankedRow] {
    /// Its positions after a topological sort of the rows that can give one user different values.
    ///
    /// - Parameters:
    ///   - swaps: whether the later of two such rows must go first.
    ///   - next: chooses among the remaining rows if each must follow another; `nil` takes the first.
    package func order(
        swapping swaps: (Int, Int) -> Bool,
        breakingCycle next: ([Int]) -> Int?
    ) -> [Int] {
        var followers = self.map { _ in [Int]() }
        var waiting = self.map { _ in 0 }
        for second in self.indices {
            for first in 0..<second where self[first].conflicts(with: self[second]) {
                let isSwapped = swaps(first, second)
                followers[isSwapped ? second : first].append(isSwapped ? first : second)
                waiting[isSwapped ? first : second] += 1
            }
        }
        var rest = [Int](self.indices)
        var order: [Int] = []
        while let first = rest.first {
            let chosen = rest.first { waiting[$0] == 0 } ?? next(rest) ?? first
            rest.removeAll { $0 == chosen }
            order.append(chosen)
            for follower in followers[chosen] { waiting[follower] -= 1 }
        }
        return order
    }
}
