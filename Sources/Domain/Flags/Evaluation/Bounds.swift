/// Quantities that another is compared with: numbers, moments, versions.
struct Bounds<Quantity: Comparable & Sendable>: Sendable {
    /// What must hold between a quantity and one of the bounds.
    enum Relation: Sendable {
        case equal
        case less
        case lessOrEqual
        case greater
        case greaterOrEqual

        /// - Parameter order: negative for a bound below the quantity, positive for one above it.
        @inline(always) fileprivate func holds(_ order: Int) -> Bool {
            if order < 0 { return self == .greater || self == .greaterOrEqual }
            if order > 0 { return self == .less || self == .lessOrEqual }
            return self != .less && self != .greater
        }
    }

    private let relation: Relation
    /// Sorted for `equal`; else the one that is easiest to meet.
    private let quantities: [Quantity]

    init(_ relation: Relation, _ quantities: [Quantity]) {
        self.relation = relation
        switch relation {
        case .equal: self.quantities = quantities.sorted()
        case .less, .lessOrEqual: self.quantities = quantities.max().map { [$0] } ?? []
        case .greater, .greaterOrEqual: self.quantities = quantities.min().map { [$0] } ?? []
        }
    }

    var isEmpty: Bool { self.quantities.isEmpty }

    /// Whether `quantity` stands so to any of the bounds.
    @inline(always) func admits(_ quantity: Quantity) -> Bool {
        self.admits { $0 < quantity ? -1 : $0 == quantity ? 0 : 1 }
    }

    /// The same for a quantity that is not at hand as a value.
    ///
    /// - Parameter order: negative for a bound below the quantity, positive for one above it.
    @inline(always) func admits(by order: (borrowing Quantity) -> Int) -> Bool {
        let bounds = self.quantities.span
        var low = 0
        var high = bounds.count
        while low < high {
            let middle = (low + high) / 2
            let order = order(bounds[middle])
            if self.relation.holds(order) { return true }
            if order < 0 { low = middle + 1 } else { high = middle }
        }
        return false
    }
}
