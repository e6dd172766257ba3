internal import BanderaReleases
internal import BanderaUsage
internal import Flags

/// Something in the replicated state that counts for its organization's budget of memory.
protocol Weighed {
    /// The estimated bytes in memory. It depends only on the value, so all nodes find the same.
    var weight: Int { get }
}

/// The constants of the estimate: a simple flag takes about 1.5 kB of a node, and a segment of 16,000 UUIDs 1.7 MB.
enum Weights {
    /// An object in memory, with what is compiled from it, takes about twice its `packedBytesMax`.
    static let perPackedByte = 2
    /// The times, authors and counters of an object that has no packed size of its own.
    static let record = 500
    static let organization = 2_000
    static let pattern = 2_000
    /// A unit of an experiment.
    static let unit = 230
    /// What guardrails add to it, and to that for each different value of a percentile.
    static let guardedUnit = 100
    static let value = 16
    static let mark = 80
    /// A waiting change is kept decoded, and `ChangeSet.bytes` has the exact size on the wire.
    static let perWaitingByte = 3

    static func ofPatterns(in clauses: [Clause]) -> Int {
        clauses.reduce(0) { $0 + ($1.comparison == .matches ? $1.values.count * self.pattern : 0) }
    }
}

extension Packed {
    var packedWeight: Int { Weights.perPackedByte * self.packedBytesMax }
}

extension Weighed where Self: Packed {
    var weight: Int { self.packedWeight }
}

extension AccessToken: Weighed {}
extension CodeScan: Weighed {}
extension Company: Weighed {}
extension Plan: Weighed {}
extension Resource: Weighed {}
extension TeamMember: Weighed {}

// Alerts and finished change sets count for nothing: they are small, only the last ones are kept, and no tenant can
// remove them to get below its budget.
extension Alert: Weighed {
    var weight: Int { 0 }
}

extension Targeting {
    var patternWeight: Int { self.rules.reduce(0) { $0 + Weights.ofPatterns(in: $1.clauses) } }
}

extension SegmentDefinition: Weighed {
    var weight: Int {
        self.rules.reduce(Weights.record + self.packedWeight) { $0 + Weights.ofPatterns(in: $1) }
    }
}

extension FlagStore.StoredFlag: Weighed {}

extension FlagStore.StoredSegment: Weighed {
    var weight: Int { self.segment.definition.weight }
}

extension FlagStore.StoredRelease: Weighed {
    var weight: Int { Weights.record + self.release.plan.packedWeight }
}

extension UsageTotals: Weighed {
    var weight: Int {
        self.variations.reduce(Weights.record) {
            $0 + MemoryLayout<Variation>.stride + $1.registers.count
        }
    }
}

extension Proposal: Weighed {
    var weight: Int {
        let subject =
            self.flag.packedWeight + self.segment.packedWeight + self.plan.packedWeight
            + self.experiment.packedWeight + self.setting.packedWeight
        return self.comments.reduce(Weights.record + subject + self.reason.packedWeight) {
            $0 + $1.weight
        }
    }
}

extension Proposal.Comment: Weighed {
    var weight: Int { Weights.record + self.body.utf8.count }
}

extension StoredExperiment: Weighed {
    var weight: Int {
        let unit = Weights.unit + (self.data.summary.guardrails.isIdle ? 0 : Weights.guardedUnit)
        return self.experiment.packedWeight + self.data.unitCount * unit + self.data.valueCount
            * Weights.value
    }
}

extension StoredChangeSet: Weighed {
    /// At least what it will add, because nothing refuses it when it runs.
    ///
    /// It is found from sums, because a large set is stored again for each portion.
    var weight: Int {
        let parts =
            Weights.perWaitingByte * Int(clamping: self.set.bytes) + Weights.record * self.set.count
        return self.set.isFinished ? 0 : self.set.packedWeight + max(parts, self.addedBytesMax)
    }
}
