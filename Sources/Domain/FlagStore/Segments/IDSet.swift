package import Flags

/// IDs that are compared byte by byte, as in evaluations.
package struct IDSet: Sendable {
    package private(set) var values: Set<Value>

    package init(_ ids: some Sequence<String>) { self.values = Set(ids.lazy.map(Value.string)) }

    package var isEmpty: Bool { self.values.isEmpty }

    package func contains(_ id: String) -> Bool { self.values.contains(.string(id)) }

    /// Returns whether it was new.
    package mutating func insert(_ id: String) -> Bool { self.values.insert(.string(id)).inserted }

    /// Returns whether it was there.
    @discardableResult
    mutating func remove(_ id: String) -> Bool { self.values.remove(.string(id)) != nil }
}

extension [String] {
    /// The IDs that another list lacks, in their order.
    package func lacking(in other: [String]) -> [String] {
        guard !self.isEmpty else { return [] }
        let known = IDSet(other)
        return self.filter { !known.contains($0) }
    }
}
