package import Flags

/// The events of one attempt.
package struct EventBatch: Sendable {
    package let first: NotificationEvent
    /// All events, oldest first.
    package let events: [NotificationEvent]

    /// A batch of one event.
    package init(_ event: NotificationEvent) { (self.first, self.events) = (event, [event]) }

    /// `nil` if there are no events.
    package init?(_ events: some Collection<NotificationEvent>) {
        guard let first = events.first else { return nil }
        self.first = first
        self.events = Array(events)
    }

    /// The log entry for one attempt.
    package func delivery(
        to channel: String,
        from node: UInt64,
        failure: DeliveryFailure?,
        now: Timestamp
    ) -> NotificationDelivery {
        NotificationDelivery(
            channel: channel,
            id: self.first.id,
            event: self.first.type,
            count: UInt32(clamping: self.events.count),
            row: self.events.last?.row ?? 0,
            result: failure == nil ? .delivered : .failed,
            attempts: 1,
            node: node,
            attemptedAt: now,
            error: failure?.message ?? ""
        )
    }
}

/// Why an attempt failed.
package struct DeliveryFailure: Hashable, Sendable {
    package let message: String
    /// Whether the receiver rejected this content, and may accept other messages.
    let isContentRejected: Bool
    /// How long the receiver asks to wait, in milliseconds.
    private(set) var retryAfter: Int64 = 0

    package init(_ message: String, isContentRejected: Bool = false) {
        self.message = message
        self.isContentRejected = isContentRejected
    }

    /// `nil` for a successful HTTP status.
    package init?(status: Int, retryAfterSeconds: Int = 0) {
        guard !(200..<300).contains(status) else { return nil }
        self.init("HTTP \(status)", isContentRejected: [400, 413, 422].contains(status))
        self.retryAfter =
            1_000 * Int64(min(retryAfterSeconds, NotificationLimits.retryAfterSecondsMax))
    }
}
