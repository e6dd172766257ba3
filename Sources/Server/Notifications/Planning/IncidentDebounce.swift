package import Flags

/// Opens and resolves incidents only after a delay, so that restarts and elections notify nobody.
package struct IncidentDebounce: Sendable {
    /// Since when the observation of each key differs from the open incidents.
    private var differences: [String: (isResolved: Bool, since: Timestamp)] = [:]

    package init() {}

    /// The incidents to open, escalate or resolve; they are returned again until `open` reflects them.
    package mutating func changes(
        observed: [NodeIncident],
        open: [NodeIncident],
        delay: UInt32,
        now: Timestamp
    ) -> [NodeIncident] {
        let news = observed.filter { new in
            !open.contains { $0.key == new.key && $0.gravity >= new.gravity }
        }
        let earlier = self.differences
        self.differences = [:]
        var due: [NodeIncident] = []
        for var change in news + open.resolved(unlessIn: observed) {
            var since = now
            if let known = earlier[change.key], known.isResolved == change.isResolved {
                since = known.since
            }
            self.differences[change.key] = (change.isResolved, since)
            if !change.isResolved { change.startedAt = since }
            if Pause(Int64(delay), from: since).isOver(at: now) { due.append(change) }
        }
        return due + observed.filter { new in open.contains { new.outlasts(drillOf: $0) } }
    }
}

extension NodeIncident {
    /// The rank of an unhealthy node's cause: an open incident does not hide a graver one.
    fileprivate var gravity: Int {
        [Self.brokenLink, "disk_full", "unreachable"].firstIndex(of: self.cause) ?? -1
    }

    /// Whether this problem is still observed after the drill that `open` began in, and so is real.
    func outlasts(drillOf open: NodeIncident) -> Bool {
        self.key == open.key && self.drill.isEmpty && !open.drill.isEmpty
    }
}

extension [NodeIncident] {
    /// The ends of the incidents that are no longer observed.
    package func resolved(
        unlessIn observed: [NodeIncident] = [],
        cause: String = ""
    ) -> [NodeIncident] {
        let keys = Set(observed.map(\.key))
        return self.filter { !keys.contains($0.key) }.map { incident in
            var end = incident
            end.isResolved = true
            end.cause = cause
            end.expiresAt = nil
            return end
        }
    }
}
