package import Flags

/// The delivered events that Alertmanager gets again, because it loses its alerts in a restart.
package struct RepeatedEvents: Sendable {
    private var delivered: [NotificationEvent] = []

    /// No events.
    package init() {}

    /// Keeps alerts and resolved incidents; open incidents are in the replicated state.
    package mutating func add(_ batch: EventBatch, deliveredAt now: Timestamp) {
        for var event in batch.events where event.incident?.isResolved != false {
            event.deliveredAt = now
            self.delivered.append(event)
        }
        self.delivered = Array(self.delivered.suffix(NotificationLimits.repeatedEventsMax))
    }

    /// The events to send now, followed by the open incidents.
    package mutating func events(open: [NodeIncident], now: Timestamp) -> [NotificationEvent] {
        self.delivered.removeAll { event in
            let age = now.milliseconds(since: event.deliveredAt ?? now)
            guard let ended = event.incident else { return age >= NotificationLimits.alertLifetime }
            // An earlier end would resolve an incident that has begun again.
            let isOpen = open.contains {
                $0.kind == ended.kind && $0.node == ended.node
                    && $0.certificate == ended.certificate
            }
            return isOpen || age > NotificationLimits.resolvedRepeatTime
        }
        return self.delivered + open.map { NotificationEvent($0, now: now) }
    }
}
