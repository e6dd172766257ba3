/// What a rule gives: one variation, or several by weight.
public enum Serve: Hashable, Sendable {
    /// The name of a variation.
    case variation(String)
    case split(Split)

    /// Compares by bytes: texts that only look the same differ.
    public static func == (lhs: Serve, rhs: Serve) -> Bool {
        switch (lhs, rhs) {
        case (.variation(let one), .variation(let other)): one.isSame(as: other)
        case (.split(let one), .split(let other)): one == other
        default: false
        }
    }
}

extension WeightedVariation {
    /// What the weights of a split add up to: 1/100,000 each, so 10 % is 10,000.
    public static let total: UInt32 = 100_000
}
