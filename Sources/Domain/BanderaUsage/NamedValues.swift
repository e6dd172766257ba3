/// The values of one dimension that a flag's minute counts by name: the first ones, and all large ones.
///
/// Large values are found by the frequent-items summary of Misra and Gries, purged by its median.
struct NamedValues: Sendable {
    private static let limit = UsageLimits.valuesPerDimensionMax

    private var named: Set<String> = []
    /// Lower bounds of the weights of the largest values without a name.
    private var candidates: [String: Double] = [:]
    private var total = 0.0

    /// Notes `weight` more of `value`, and returns whether it is counted by name.
    mutating func admit(_ value: String, weight: UInt64) -> Bool {
        self.total += Double(weight)
        if self.named.contains(value) { return true }
        guard value.utf8.count <= UsageLimits.valueBytesMax,
            self.named.count < UsageLimits.namedValuesMax
        else { return false }
        let known = (self.candidates.removeValue(forKey: value) ?? 0) + Double(weight)
        if self.named.count < Self.limit || known * Double(Self.limit) > self.total {
            self.named.insert(value)
            return true
        }
        self.candidates[value] = known
        if self.candidates.count >= 2 * Self.limit {
            let median = self.candidates.values.sorted()[Self.limit]
            self.candidates = self.candidates.compactMapValues { $0 > median ? $0 - median : nil }
        }
        return false
    }
}
