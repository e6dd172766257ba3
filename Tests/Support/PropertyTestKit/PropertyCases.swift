internal import FoundationEssentials
internal import SizeTestKit

/// How many cases a property is tried with, and what chance begins from.
package enum PropertyCases {
    /// `BANDERA_PROPERTY_CASES`, for a longer run, else the share of `full` that `TestSize` selects.
    package static func count(_ full: Int) -> Int {
        Self.number("BANDERA_PROPERTY_CASES").map { Int(clamping: $0) } ?? TestSize.count(full)
    }

    /// `BANDERA_PROPERTY_SEED`, else any; printed, so that a failure can be replayed.
    package static func seed(_ name: String) -> UInt64 {
        let seed = Self.number("BANDERA_PROPERTY_SEED") ?? UInt64.random(in: 1...999_999)
        print("\(name): BANDERA_PROPERTY_SEED=\(seed)")
        return seed
    }

    private static func number(_ name: String) -> UInt64? {
        ProcessInfo.processInfo.environment[name].flatMap { UInt64($0) }
    }
}
