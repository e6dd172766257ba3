package import Flags

/// A change of the events on a node's disk.
package enum EventChange: Sendable {
    /// Add events, and count others as lost. With a ticket, they stay hidden until their report is settled.
    case append(KeptStream, [EventRow], lost: UInt64 = 0, ticket: EventTicket? = nil)
    /// Show the events of a ticket, or delete them.
    case settle(UInt64, isKept: Bool)
    /// The outcome of a ticket's report is unknown: the marks of the cluster will tell.
    case abandon(UInt64)

    /// The same with its events counted as lost; those with a ticket were admitted before, and their sender waits.
    package var shed: EventChange {
        guard case .append(let stream, let rows, let lost, nil) = self else { return self }
        return .append(stream, [], lost: lost &+ rows.eventCount)
    }

    /// About the bytes that it holds.
    package var size: Int {
        guard case .append(_, let rows, _, _) = self else { return 0 }
        return rows.reduce(0) { $0 + $1.size }
    }
}

/// Identifies one copy of a report whose events are on the disk before its commit.
///
/// The mark of the report's ID gets the ticket's number as its value. After a crash, the mark therefore shows
/// whether the cluster has counted this copy, or a retry at any node.
package struct EventTicket: Sendable {
    package let number: UInt64
    /// The key of the mark, and its table; `nil` once the report is committed, so that its events are not hidden.
    let mark: UInt64?
    let table: EventMarks.Table

    package init(number: UInt64, mark: UInt64?, table: EventMarks.Table) {
        (self.number, self.mark, self.table) = (number, mark, table)
    }
}

/// The causes for which raw events are lost.
package enum EventLoss: String, Sendable, CaseIterable {
    /// An SDK or the node had no room for them in memory.
    case overload
    /// They made room for newer ones, or exceeded the daily limit.
    case quota
    /// The disk was full, or failed.
    case disk
    /// The engine did not take their content.
    case rejected
}

/// How much of a node's disk events may take.
package struct EventQuotas: Sendable, Equatable {
    package var bytes: Int64 = 2 << 30
    package var organizationBytes: Int64 = 1 << 30
    /// Rows of one organization at this node in one day (UTC); it also protects an engine.
    package var organizationEventsPerDay: Int64 = 100_000_000

    package init() {}

    /// The last delivered rows, which stay as witnesses; even the largest take only a part of a quota.
    var sparedRows: Int {
        let fitting = Int(min(self.bytes, self.organizationBytes) >> 16)
        return max(EventLimits.witnessesMax, min(fitting, EventLimits.sparedRowsMax))
    }
}
