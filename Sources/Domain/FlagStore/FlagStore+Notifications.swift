package import Flags

extension FlagStore {
    /// The id of the drill that is running; the search looks at every organization.
    package func drill(at now: Timestamp) -> String? {
        self.tenants.keys.lazy.filter { DrillOrganization.isRunning($0, at: now) }.max()
    }

    mutating func change(
        _ change: NotificationChange,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        switch change {
        case .sender(let sender): try self.cluster.notifications.declare(sender, at: stamp.revision)
        case .progress(let progress): self.cluster.notifications.record(progress)
        case .incident(let incident): return try self.record(incident, stamp)
        }
        return [.cluster(self.cluster)]
    }

    /// Adds a row to the platform's history, where channels find it; a repetition adds nothing.
    private mutating func record(
        _ incident: NodeIncident,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        var open = self.cluster.notifications.incidents
        let before = open.firstIndex { $0.key == incident.key }.map { open.remove(at: $0) }
        var after = incident
        after.startedAt = before?.startedAt ?? incident.startedAt
        guard after != before, before != nil || !after.isResolved else { return [] }
        if !after.isResolved { open.append(after) }
        guard open.count <= NotificationState.itemsMax else {
            throw .tooMany(.openIncidents, NotificationState.itemsMax)
        }
        self.cluster.notifications.incidents = open
        let row = self.history(
            .incident,
            after.key,
            of: "",
            before == nil ? .create : .update,
            before: before?.document ?? .null,
            after: after.document,
            stamp
        )
        return [.cluster(self.cluster), row]
    }
}
