/// Distinct elements, numbered in the order of their insertion.
///
/// The first elements are searched one by one. Most sets of a plan have only one, and a hash table costs more than that.
/// `OrderedSet` does the same, but local builds do not optimize its module.
@usableFromInline
package struct IndexedSet<Element: Hashable & Sendable>: Sendable {
    @inlinable static var searchedMax: Int { 16 }

    @usableFromInline var list: [Element] = []
    /// The indices of the elements after those that are searched.
    @usableFromInline var indices: [Element: Int] = [:]

    /// Creates an empty set.
    @inlinable package init() {}

    /// Creates a set of the first occurrence of each element.
    @inlinable package init(_ elements: some Sequence<Element>) {
        for element in elements { self.insert(element) }
    }

    /// The elements, in the order of their insertion.
    @inlinable package var elements: [Element] { self.list }

    /// Returns whether the set has an element.
    @inlinable package func contains(_ element: Element) -> Bool { self.index(of: element) != nil }

    /// Adds an element if it is new, and returns its index in `elements`.
    @inlinable @discardableResult
    package mutating func insert(_ element: Element) -> Int {
        if let index = self.index(of: element) { return index }
        let index = self.list.count
        if index >= Self.searchedMax { self.indices[element] = index }
        self.list.append(element)
        return index
    }

    @inlinable func index(of element: Element) -> Int? {
        for index in 0..<min(self.list.count, Self.searchedMax) where self.list[index] == element {
            return index
        }
        return self.indices[element]
    }
}
