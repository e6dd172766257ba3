/// The rollout bucket of a unit, such as a user, from 0 through 99,999.
///
/// The bucket is `(murmur3_x86_32(salt "." unit) × 100000) >> 32`. A unit is in a rollout if its
/// bucket is below the rollout's `thousandths`, so raising the percentage never removes a unit.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct Bucket: Hashable, Comparable, Sendable {
    /// The number of buckets.
    public static let count: UInt32 = 100_000

    /// The bucket's number, from 0 through 99,999.
    public let rawValue: UInt32

    /// The bucket of a finished hash.
    public init(hash: UInt32) {
        self.rawValue = UInt32(truncatingIfNeeded: (UInt64(hash) &* UInt64(Self.count)) >> 32)
    }

    /// The bucket of one of `count` positions.
    init(position: UInt64, of count: UInt64) {
        self.rawValue = UInt32(position * UInt64(Self.count) / count)
    }

    /// The bucket of `unit` under `salt`.
    public init(salt: String, unit: String) {
        var hash = Murmur3()
        hash.update(salt)
        hash.update(UInt8(ascii: "."))
        hash.update(unit)
        self.init(hash: hash.finalized())
    }

    /// Orders buckets by number.
    public static func < (lhs: Bucket, rhs: Bucket) -> Bool { lhs.rawValue < rhs.rawValue }
}
