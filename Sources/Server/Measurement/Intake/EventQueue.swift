internal import BanderaClientProtocol
internal import BanderaUsage
internal import Events
internal import Flags
internal import Synchronization

/// The reports that wait on a node for a log entry; any thread may add to it.
///
/// An organization may fill half of the room that the others leave, and organizations take turns.
package final class EventQueue: Sendable {
    /// The evaluations that the node has served in one environment, merged by user.
    private struct Served {
        var report: CountedReport
        /// The positions of the events, by their tally.
        var positions: [UInt64: Int] = [:]

        /// Merges an evaluation into an earlier one of its user; `false` if there is no such one.
        mutating func merge(_ event: CountedReport.Event) -> Bool {
            guard let position = self.positions[event.tally],
                self.report.events[position].isLike(event)
            else { return false }
            self.report.events[position].total.count += event.total.count
            return true
        }
    }

    private struct State {
        var reports: [String: ArraySlice<CountedReport>] = [:]
        var turns: ArraySlice<String> = []
        var served: [EnvironmentID: Served] = [:]
        var weights: [String: Int] = [:]
        var weight = 0
        var isUrgent = false

        mutating func weigh(_ weight: Int, of organization: String) {
            let sum = self.weights[organization, default: 0] + weight
            self.weights[organization] = sum == 0 ? nil : sum
            self.weight += weight
        }

        /// The weight that an organization may add until it has as much as is free.
        func room(for organization: String, capacity: Int) -> Int {
            (capacity - self.weight - self.weights[organization, default: 0] + 1) / 2
        }

        mutating func append(_ report: CountedReport) {
            let organization = report.environment.organization
            if self.reports[organization] == nil { self.turns.append(organization) }
            self.reports[organization, default: []].append(report)
        }

        /// Queues the served evaluations of an environment, whose events are already weighed.
        mutating func close(_ environment: EnvironmentID) {
            guard let report = self.served.removeValue(forKey: environment)?.report else { return }
            self.weigh(report.weight - report.events.count, of: environment.organization)
            self.append(report)
        }
    }

    private let capacity: Int
    private let state = Mutex(State())

    /// Creates a queue with room for about so many events.
    package init(capacity: Int = MeasurementLimits.eventsPendingMax) { self.capacity = capacity }

    /// Whether nothing waits.
    package var isEmpty: Bool { self.state.withLock { $0.turns.isEmpty && $0.served.isEmpty } }

    /// Adds a report; `false` if there is no room for it.
    package func add(_ report: CountedReport) -> Bool {
        let weight = report.weight
        let isUrgent = report.isUrgent
        let organization = report.environment.organization
        return self.state.withLock { state in
            guard state.room(for: organization, capacity: self.capacity) > 0 else { return false }
            state.weigh(weight, of: organization)
            state.append(report)
            if isUrgent { state.isUrgent = true }
            return true
        }
    }

    /// Adds served evaluations; those without room count as dropped.
    package func add(served batch: CountedReport) {
        guard !batch.events.isEmpty else { return }
        let (environment, isUrgent) = (batch.environment, batch.isUrgent)
        self.state.withLock { state in
            if isUrgent { state.isUrgent = true }
            var served =
                state.served.removeValue(forKey: environment)
                ?? Served(report: CountedReport(environment: environment, isPublic: batch.isPublic))
            let room = state.room(for: environment.organization, capacity: self.capacity)
            var (report, added) = (batch, 0)
            report.events = []
            for index in batch.events.indices where !served.merge(batch.events[index]) {
                guard added < room else {
                    report.events.append(batch.events[index])
                    continue
                }
                served.positions[batch.events[index].tally] = served.report.events.count
                served.report.events.append(batch.events[index])
                added += 1
            }
            if added > 0 { state.weigh(added, of: environment.organization) }
            if !report.events.isEmpty { report.discard() }
            served.report.uncounted.add(report.uncounted)
            served.report.losses.merge(report.losses, uniquingKeysWith: &+)
            served.report.droppedUsage &+= report.droppedUsage
            served.report.stream = report.stream
            served.report.lostRows &+= report.lostRows
            state.served[environment] = served
            if served.report.events.count >= MeasurementLimits.eventsPerEntry / 2 {
                state.close(environment)
            }
        }
    }

    /// Makes all that waits available to `pop`, if it is urgent, fills a log entry, or `always`.
    ///
    /// - Returns: whether reports are due.
    func release(always: Bool) -> Bool {
        self.state.withLock { state in
            guard always || state.isUrgent || state.weight >= MeasurementLimits.eventsPerEntry
            else {
                return false
            }
            state.isUrgent = false
            for environment in Array(state.served.keys) { state.close(environment) }
            return !state.turns.isEmpty
        }
    }

    /// Removes the oldest report of the next organization.
    func pop() -> CountedReport? {
        self.state.withLock { state in
            guard let organization = state.turns.popFirst(),
                var reports = state.reports.removeValue(forKey: organization),
                let first = reports.indices.first
            else { return nil }
            let report = reports[first]
            // A slice keeps its removed elements alive.
            reports[first] = CountedReport(environment: report.environment, isPublic: false)
            reports.removeFirst()
            state.weigh(-report.weight, of: organization)
            if !reports.isEmpty {
                state.reports[organization] = reports
                state.turns.append(organization)
            }
            return report
        }
    }
}

extension CountedReport.Event {
    /// Whether events with the same tally count in the same rows, phase and arm.
    fileprivate func isLike(_ other: Self) -> Bool {
        self.minute == other.minute && self.key == other.key && self.arm == other.arm
            && self.observation?.phase === other.observation?.phase
            && self.rows.first?.revision == other.rows.first?.revision
    }
}
