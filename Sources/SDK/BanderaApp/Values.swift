/// A node's result for one flag.
struct Evaluation: Codable, Equatable, Sendable {
    private enum CodingKeys: String, CodingKey {
        case key, value, variant, reason
        case errorCode = "error_code"
    }

    let key: String
    let value: FlagValue?
    let variant: String?
    let reason: String
    let errorCode: String?

    var estimatedBytes: Int {
        let texts: [String?] = [self.key, self.variant, self.reason, self.errorCode]
        return texts.reduce(self.value?.estimatedBytes ?? 0) { $0 + FlagValue($1).estimatedBytes }
    }
}

/// The evaluations of all flags for one user.
struct Values: Equatable, Sendable {
    private(set) var flags: [String: Evaluation] = [:]
    private var estimatedBytes = 0

    init() {}

    init(_ flags: [Evaluation]) throws(AppFlagsError) { try self.apply(flags) }

    mutating func apply(_ changes: [Evaluation]) throws(AppFlagsError) {
        for flag in changes {
            self.estimatedBytes -= self.flags.removeValue(forKey: flag.key)?.estimatedBytes ?? 0
            guard flag.errorCode != "FLAG_NOT_FOUND" else { continue }
            self.flags[flag.key] = flag
            self.estimatedBytes += flag.estimatedBytes
            guard self.estimatedBytes <= Limits.valuesBytesMax else { throw .tooLarge }
        }
    }

    func resolve<Value: Decodable>(
        _ key: String,
        default fallback: Value,
        isStale: Bool
    ) -> FlagDetails<Value> {
        func failure(_ code: String) -> FlagDetails<Value> {
            .init(value: fallback, variant: nil, reason: "ERROR", errorCode: code, isStale: isStale)
        }
        guard let flag = self.flags[key] else {
            return failure(isStale && self.flags.isEmpty ? "PROVIDER_NOT_READY" : "FLAG_NOT_FOUND")
        }
        var value = fallback
        if let served = flag.value {
            guard let typed = served.decoded(as: Value.self) else {
                return failure("TYPE_MISMATCH")
            }
            value = typed
        }
        if let code = flag.errorCode { return failure(code) }
        return FlagDetails(
            value: value,
            variant: flag.variant,
            reason: flag.reason,
            errorCode: nil,
            isStale: isStale
        )
    }
}
