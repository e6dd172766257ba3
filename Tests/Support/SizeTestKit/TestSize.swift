internal import FoundationEssentials
package import Testing

/// The size of seeded and exhaustive tests: small, unless `BANDERA_TEST_SIZE` is `full`.
package enum TestSize {
    /// Whether tests run all their cases, as in CI.
    package static let isFull = ProcessInfo.processInfo.environment["BANDERA_TEST_SIZE"] == "full"

    /// A prime, so that a sample of offsets meets every position of a word.
    private static let divisor = 19

    /// A number of cases: `full`, or else `small`, which is a nineteenth by default, rounded up.
    package static func count(_ full: Int, small: Int? = nil) -> Int {
        self.isFull ? full : small ?? (full + self.divisor - 1) / self.divisor
    }

    /// All of these seeds, offsets or cases, or else the first and every `step`-th after it.
    package static func sample<Case>(_ all: some Sequence<Case>, step: Int? = nil) -> [Case] {
        guard !self.isFull else { return Array(all) }
        return all.enumerated().filter { $0.offset % (step ?? self.divisor) == 0 }.map(\.element)
    }
}

extension Trait where Self == ConditionTrait {
    /// Marks a test that has no small form, such as one that fills a limit of the product.
    package static var fullSize: Self {
        .enabled(if: TestSize.isFull, "only with BANDERA_TEST_SIZE=full")
    }
}
