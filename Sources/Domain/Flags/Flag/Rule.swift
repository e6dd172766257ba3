/// The result of a rule: one variation, or a weighted split between several.
public enum Serve: Hashable, Sendable {
    /// The name of a variation.
    case variation(String)
    case split(Split)

    /// Compares two results, with strings compared byte by byte and not Unicode-normalized.
    public static func == (lhs: Serve, rhs: Serve) -> Bool {
        switch (lhs, rhs) {
        case (.variation(let one), .variation(let other)): one.isSame(as: other)
        case (.split(let one), .split(let other)): one == other
        default: false
        }
    }
}

extension WeightedVariation {
    /// The required sum of a split's weights, in thousandths of a percent (10 % is 10,000).
    public static let total: UInt32 = 100_000
}
