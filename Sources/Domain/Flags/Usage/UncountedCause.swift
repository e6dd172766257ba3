/// The reason why an event was not counted, or not for an experiment.
package enum UncountedCause: String, Hashable, Sendable, CaseIterable {
    case unknownFlag = "unknown_flag"
    case missingUnit = "missing_unit"
    case unknownVariant = "unknown_variant"
    case overload
    case late
    case serversOnly = "servers_only"
    case unmeasured
    case duplicateBatch = "duplicate_batch"
    case duplicateEvent = "duplicate_event"
    case diskBudget = "disk_budget"
    case notKept = "not_kept"

    /// One sentence for people.
    package var explanation: Phrase {
        switch self {
        case .unknownFlag: .eventOfUnknownFlag
        case .missingUnit: .eventWithoutUnit
        case .unknownVariant: .eventOfUnknownVariant
        case .overload: .eventInOverload
        case .late: .eventBeforePhase
        case .serversOnly: .eventOfPublicToken
        case .unmeasured: .eventWithoutMetric
        case .duplicateBatch: .eventOfRepeatedBatch
        case .duplicateEvent: .eventByTwoRoutes
        case .diskBudget: .eventAboveDiskBudget
        case .notKept: .eventNotKept
        }
    }
}

extension EventCount {
    /// The explanation of the cause; empty if only a later release knows it.
    package var explanation: Phrase {
        UncountedCause(rawValue: self.cause)?.explanation ?? .untranslated("")
    }
}

extension [EventCount] {
    /// Adds events, and keeps the list sorted by cause.
    package mutating func add(_ count: UInt64, _ cause: UncountedCause) {
        self.add([EventCount(cause: cause.rawValue, count: count)])
    }

    /// Adds other counts, and keeps the list sorted by cause.
    package mutating func add(_ others: [EventCount]) {
        for other in others where other.count > 0 {
            let index = self.firstIndex { $0.cause >= other.cause } ?? self.count
            if index < self.count, self[index].cause == other.cause {
                self[index].count = self[index].count.addingCapped(other.count)
            } else {
                self.insert(other, at: index)
            }
        }
    }
}

extension UInt64 {
    /// The sum, or `max` if it overflows.
    package func addingCapped(_ other: UInt64) -> UInt64 {
        let (sum, isOver) = self.addingReportingOverflow(other)
        return isOver ? .max : sum
    }
}
