package import Flags

/// The observations of all organizations that wait on a node to be replicated.
///
/// An organization may fill half of the room that the others leave, and organizations take turns in
/// log entries.
package struct ObservationQueue: Sendable {
    private let capacity: Int
    private var count = 0
    private var buffers: [String: ObservationBuffer] = [:]
    private var turns: [String] = []

    /// Creates a queue with room for so many units.
    package init(capacity: Int = UsageLimits.unitsPendingMax) { self.capacity = capacity }

    /// Whether there is nothing to replicate.
    package var isEmpty: Bool { self.turns.isEmpty }

    /// Adds a report, and returns the number of its events that there was no room for.
    @discardableResult
    package mutating func add(_ report: Observations) -> UInt64 {
        let organization = report.environment.organization
        var buffer =
            self.buffers.removeValue(forKey: organization) ?? ObservationBuffer(capacity: 0)
        let (others, isNew) = (self.count - buffer.count, buffer.isEmpty)
        buffer.capacity = (self.capacity - others) / 2
        let lost = buffer.add(report)
        guard !buffer.isEmpty else { return lost }
        self.count = others + buffer.count
        self.buffers[organization] = buffer
        if isNew { self.turns.append(organization) }
        return lost
    }

    /// Removes the observations of one log entry.
    package mutating func drain(bytes: Int = UsageLimits.observationBytesMax) -> [Observations] {
        var (reports, bytes) = ([Observations](), bytes)
        while bytes > 0, !self.turns.isEmpty {
            let organization = self.turns.removeFirst()
            guard var buffer = self.buffers.removeValue(forKey: organization) else { continue }
            self.count -= buffer.count
            reports += buffer.drain(spending: &bytes)
            self.count += buffer.count
            guard !buffer.isEmpty else { continue }
            self.buffers[organization] = buffer
            self.turns.append(organization)
        }
        return reports
    }
}
