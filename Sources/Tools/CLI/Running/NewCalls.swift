internal import BanderaClientProtocol

/// Finds what has been counted since the last time: the counts of an hour grow until it ends.
struct NewCalls {
    /// How many calls there were the last time, by place.
    private var counted: [String: UInt64] = [:]

    /// Whether nothing was counted the last time.
    var isEmpty: Bool { self.counted.isEmpty }

    /// Takes all counts that can have grown, and returns those that did, without earlier calls.
    mutating func take(_ found: [HourlyCalls]) -> [HourlyCalls] {
        let before = self.counted
        self.counted = [:]
        return found.compactMap { calls in
            self.counted[calls.place] = calls.count
            let old = before[calls.place] ?? 0
            guard calls.count > old else { return nil }
            var new = calls
            new.count -= old
            return new
        }
    }
}
