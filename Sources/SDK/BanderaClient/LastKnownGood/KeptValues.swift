package import Flags

/// The last values for each of a client's last contexts, the latest first.
package struct KeptValues: Sendable {
    /// As many as a last-known-good file has.
    package private(set) var all: [EvaluatedValues] = []

    /// Nothing.
    package init() {}

    /// Keeps `values` in place of earlier ones for the same context; the oldest context may have to go.
    package mutating func keep(_ values: EvaluatedValues) {
        self.all.removeAll { $0.context == values.context }
        self.all.insert(values, at: 0)
        self.all.removeLast(max(0, self.all.count - ClientLimits.contextsKeptMax))
    }

    /// Keeps what a file has, behind what is known already.
    package mutating func restore(_ values: [EvaluatedValues]) {
        for values in values where self[values.context] == nil {
            guard self.all.count < ClientLimits.contextsKeptMax else { return }
            self.all.append(values)
        }
    }

    /// The last values for `context`; `nil` when there are none.
    package subscript(context: EvaluationContext) -> EvaluatedValues? {
        self.all.first { $0.context == context }
    }
}
