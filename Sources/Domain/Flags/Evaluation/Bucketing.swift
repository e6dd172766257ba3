/// How units are spread over buckets: which hash, of what text, by which attribute.
struct Bucketing: ~Copyable, Sendable {
    /// What a bucket decides: each is hashed apart, so that one tells nothing of the other.
    enum Purpose: Sendable {
        /// Whether a unit is in: `salt "." unit`.
        case share
        /// Which variation a unit that is in gets: `salt ".weights." unit`.
        case weights

        var infix: String {
            switch self {
            case .share: "."
            case .weights: ".weights."
            }
        }
    }

    /// Bandera's own hash after everything that precedes the unit.
    private let prefix: Murmur3
    /// The hashing that replaces Bandera's own.
    private let hashing: CompiledHashing?
    private let unit: AttributeReference

    /// Uses the salt if `hashing` is empty.
    init(_ hashing: Hashing, salt: String, bucketBy: String, for purpose: Purpose = .share) {
        var prefix = Murmur3()
        prefix.update(salt)
        prefix.update(purpose.infix)
        self.prefix = prefix
        self.hashing = hashing.isEmpty ? nil : CompiledHashing(hashing)
        self.unit = AttributeReference(bucketBy)
    }

    /// The bucketing of a flag's rollout.
    init(rolloutOf flag: Flag) {
        self.init(flag.targeting.hashing, salt: flag.salt, bucketBy: flag.bucketBy)
    }

    /// The context's bucket; `nil` when the context does not have the unit.
    func bucket(_ context: borrowing EvaluationContext) -> Bucket? {
        guard self.hashing == nil else { return self.importedBucket(context) }
        return self.bucket(value: self.unit.value(in: context))
    }

    /// The text that is hashed for the context; `nil` when the context does not have the unit.
    func unitText(_ context: borrowing EvaluationContext) -> String? {
        self.unit.value(in: context)?.unitText
    }

    fileprivate static func whole(_ number: Double) -> Int64? {
        number.magnitude <= Value.wholeNumberMax ? Int64(exactly: number) : nil
    }

    /// Not inlined: its copies of the unit would slow Bandera's own hash.
    @inline(never) private func importedBucket(_ context: borrowing EvaluationContext) -> Bucket? {
        guard let unit = self.unitText(context) else { return nil }
        return self.hashing?.bucket(of: unit)
    }

    private func bucket(value: Value?) -> Bucket? {
        switch value {
        case .string(let text): self.bucket(text: text)
        case .number(let number): self.bucket(number: number)
        case .null, .bool, .array, .object, nil: nil
        }
    }

    private func bucket(text: String) -> Bucket? {
        guard !text.isEmpty else { return nil }
        var hash = self.prefix
        hash.update(text)
        return Bucket(hash: hash.finalized())
    }

    /// Hashes the decimal digits without making a string of them: an evaluation does not allocate.
    private func bucket(number: Double) -> Bucket? {
        guard let whole = Self.whole(number) else { return nil }
        var hash = self.prefix
        if whole < 0 { hash.update(UInt8(ascii: "-")) }
        var divisor: UInt64 = 1
        while whole.magnitude / divisor >= 10 { divisor *= 10 }
        while divisor > 0 {
            hash.update(UInt8(ascii: "0") + UInt8(whole.magnitude / divisor % 10))
            divisor /= 10
        }
        return Bucket(hash: hash.finalized())
    }
}

extension Value {
    /// The text of a unit; `nil` for other values.
    ///
    /// Strings and whole numbers are units; anything else would differ from one language to the next.
    package var unitText: String? {
        switch self {
        case .string(let text): text.isEmpty ? nil : text
        case .number(let number): Bucketing.whole(number).map { String($0) }
        case .null, .bool, .array, .object: nil
        }
    }
}
