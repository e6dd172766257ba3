extension Hashing {
    /// The ways in which a text becomes a position, as the SDK specification defines them.
    package enum Algorithm: String, CaseIterable, Sendable {
        /// Bandera, and flagd's second generation.
        case murmur3
        /// Unleash.
        case murmur3Modulo = "murmur3_modulo"
        /// The first generation of flagd.
        case murmur3Signed = "murmur3_signed"
        /// The third generation of flagd, with a text to bucket by.
        case murmur3CBOR = "murmur3_cbor"
        /// The third generation of flagd, with the flag's key and the targeting key.
        case murmur3CBORPair = "murmur3_cbor_pair"
        /// LaunchDarkly.
        case sha1
        /// GrowthBook, version 1.
        case fnv1a
        /// GrowthBook, version 2.
        case fnv1aTwice = "fnv1a_twice"

        var takesSeed: Bool { ![.sha1, .fnv1a, .fnv1aTwice].contains(self) }

        /// Whether the hash is scaled to the positions, so that their number does not reorder units.
        fileprivate var keepsOrder: Bool { ![.murmur3Modulo, .fnv1a, .fnv1aTwice].contains(self) }
    }

    /// Bandera's own hashing.
    package static var empty: Hashing { Hashing() }

    /// Whether nothing is set, which stands for Bandera's own hashing with the flag's salt.
    public var isEmpty: Bool {
        self.algorithm.isEmpty && self.prefix.isEmpty && self.suffix.isEmpty && self.seed == 0
            && self.positions == 0
    }

    /// The hashing as a formula, such as `murmur3_modulo("search:" + unit, positions=100)`.
    package var formula: String {
        let text = [self.prefix, self.suffix].map { $0.isEmpty ? nil : Value.string($0).json }
        let arguments = [
            [text[0], "unit", text[1]].compactMap(\.self).joined(separator: " + "),
            self.seed == 0 ? nil : "seed=\(self.seed)",
            self.positions == 0 ? nil : "positions=\(self.positions)",
        ]
        return "\(self.algorithm)(\(arguments.compactMap(\.self).joined(separator: ", ")))"
    }

    /// The number of positions, with the default filled in.
    package var positionCount: UInt32 { self.positions == 0 ? Bucket.count : self.positions }

    /// The share of units whose bucket is below `end`, in buckets.
    ///
    /// With 100 positions, a rollout of 30.5 % includes 31 % of the units.
    package func share(below end: UInt32) -> UInt32 {
        let (count, buckets) = (UInt64(self.positionCount), UInt64(Bucket.count))
        let positions = (min(UInt64(end), buckets) * count + buckets - 1) / buckets
        return UInt32(positions * buckets / count)
    }

    /// A form that is equal for hashings that put units in the same order.
    package var ordering: Hashing {
        var ordering = self
        let isCoarser =
            Algorithm(rawValue: self.algorithm)?.keepsOrder == true
            && Bucket.count.isMultiple(of: self.positionCount)
        ordering.positions = isCoarser ? Bucket.count : self.positionCount
        return ordering
    }

    fileprivate func or(prefix: @autoclosure () -> String) -> Hashing {
        self.isEmpty ? Hashing(algorithm: Algorithm.murmur3.rawValue, prefix: prefix()) : self
    }
}

/// The hashings that apply, with Bandera's own in place of an empty one.
extension Flag {
    package var rolloutHashing: Hashing {
        self.targeting.hashing.or(prefix: self.salt + Bucketing.Purpose.share.infix)
    }

    package var weightsHashing: Hashing {
        self.targeting.weightsHashing.or(prefix: self.salt + Bucketing.Purpose.weights.infix)
    }

    package func hashing(of split: Split) -> Hashing {
        split.hashing.or(prefix: self.salt + Bucketing.Purpose.share.infix)
    }
}
