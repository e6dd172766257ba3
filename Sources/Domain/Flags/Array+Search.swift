extension Array {
    /// The index of the first element that satisfies `predicate`, which all later ones do too.
    @inlinable package func partitioningIndex(where predicate: (Element) -> Bool) -> Int {
        var (low, high) = (0, self.count)
        while low < high {
            let middle = (low + high) / 2
            if predicate(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
