package import Flags

/// Calls that wait for the next batch, added up by caller, organization and method.
///
/// Bounded: what there is no room for is counted together.
package struct CallCounter: Sendable {
    private struct Key: Hashable {
        var actor: String
        var organization: String
        var method: String
    }

    private var counts: [Key: UInt64] = [:]

    /// A counter that has counted nothing.
    init() {}

    /// Whether there is nothing to replicate.
    var isEmpty: Bool { self.counts.isEmpty }

    /// Counts calls.
    package mutating func add(_ call: CallCount) {
        var key = Key(actor: call.actor, organization: call.organization, method: call.method)
        if self.counts[key] == nil, self.counts.count >= UsageLimits.callsPendingMax - 1 {
            key = Key(actor: UsageRow.others, organization: "", method: UsageRow.others)
        }
        let (sum, isOver) = self.counts[key, default: 0].addingReportingOverflow(call.count)
        self.counts[key] = isOver ? .max : sum
    }

    /// Takes out what fits into a batch, sorted; the rest stays for the next one.
    mutating func drain(_ size: inout UsageBatchSize) -> [CallCount] {
        let limit = size.bytes + UsageLimits.sideBytesPerBatchMax
        let order = self.counts.keys.sorted {
            ($0.actor, $0.organization, $0.method) < ($1.actor, $1.organization, $1.method)
        }
        var drained: [CallCount] = []
        for key in order {
            let call = CallCount(
                actor: key.actor,
                organization: key.organization,
                method: key.method,
                count: self.counts[key] ?? 0
            )
            guard size.admit(call, limit: limit) else { break }
            self.counts[key] = nil
            drained.append(call)
        }
        return drained
    }
}
