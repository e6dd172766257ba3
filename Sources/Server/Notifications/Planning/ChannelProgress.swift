package import Flags

/// Decides when a channel retries, what it drops, and when it stores its cursor.
///
/// The cursor passes an event only after it was delivered or logged as dropped.
package struct ChannelProgress: Sendable {
    private let channel: String
    private let node: UInt64
    /// The id of the last history row that needs no more work.
    package private(set) var cursor: UInt64 = 0
    /// Log entries that are not replicated yet.
    package private(set) var unsaved: [NotificationDelivery] = []
    private var savedCursor: UInt64 = 0
    private var nextSave = Pause()
    private var retry = Pause()
    private var rejections = 0
    /// The least time between a delivery and the next attempt, in milliseconds.
    package var spacing: Int64 = 0
    /// The time of the last message that the receiver accepted.
    package var lastDelivery: Timestamp?

    package init(channel: String, node: UInt64) {
        self.channel = channel
        self.node = node
    }

    /// Takes the replicated cursor, which another node may have moved.
    package mutating func adopt(_ cursor: UInt64) {
        if cursor > self.cursor { self.resetBackoff() }
        self.savedCursor = max(self.savedCursor, cursor)
        self.skip(to: cursor)
    }

    /// Passes rows that the channel does not want.
    package mutating func skip(to cursor: UInt64) { self.cursor = max(self.cursor, cursor) }

    /// Whether the next attempt may start.
    package func isDue(at now: Timestamp) -> Bool {
        let pace = self.lastDelivery.map { Pause(self.spacing, from: $0) } ?? Pause()
        return self.retry.isOver(at: now) && pace.isOver(at: now)
    }

    /// Whether the last attempt failed, and another one follows.
    package var isRetrying: Bool { self.retry.milliseconds > 0 }

    /// Ends the delay after a failure.
    package mutating func resetBackoff() { (self.retry, self.rejections) = (Pause(), 0) }

    /// Drops the events at the start of `queue` that are too old.
    package mutating func dropExpired(
        _ queue: inout ArraySlice<NotificationEvent>,
        now: Timestamp
    ) -> NotificationDelivery? {
        let expired = queue.prefix { now.milliseconds(since: $0.time) > NotificationLimits.ageMax }
        guard let batch = EventBatch(expired) else { return nil }
        queue.removeFirst(expired.count)
        let failure = DeliveryFailure("expired, through event \(expired.last?.id ?? "")")
        var delivery = batch.delivery(to: self.channel, from: self.node, failure: failure, now: now)
        delivery.result = .dropped
        delivery.attempts = 0
        self.rejections = 0
        return self.log(delivery)
    }

    /// Takes the result of an attempt.
    package mutating func attempted(
        _ batch: EventBatch,
        failure: DeliveryFailure?,
        now: Timestamp
    ) -> NotificationDelivery {
        var delivery = batch.delivery(to: self.channel, from: self.node, failure: failure, now: now)
        self.rejections = failure?.isContentRejected == true ? self.rejections + 1 : 0
        if self.rejections >= NotificationLimits.rejectionsMax { delivery.result = .dropped }
        if failure == nil { self.lastDelivery = now }
        if delivery.result == .failed {
            let delay = max(2 * self.retry.milliseconds, NotificationLimits.retryDelayMin)
            let backoff = min(delay, NotificationLimits.retryDelayMax)
            self.retry = Pause(max(backoff, failure?.retryAfter ?? 0), from: now)
        } else {
            self.resetBackoff()
        }
        return self.log(delivery)
    }

    /// What to replicate now; `nil` if it is not worth a write.
    package func report(at now: Timestamp) -> NotificationProgress? {
        let isCursorDue = self.cursor > self.savedCursor && self.nextSave.isOver(at: now)
        guard isCursorDue || !self.unsaved.isEmpty else { return nil }
        return NotificationProgress(
            channel: self.channel,
            cursor: self.cursor,
            deliveries: self.unsaved
        )
    }

    /// The last report is committed.
    package mutating func saved(at now: Timestamp) {
        (self.unsaved, self.savedCursor) = ([], self.cursor)
        self.nextSave = Pause(NotificationLimits.cursorInterval, from: now)
    }

    private mutating func log(_ delivery: NotificationDelivery) -> NotificationDelivery {
        if delivery.result != .failed { self.skip(to: delivery.row) }
        // Attempts add up while the cluster has no leader.
        var entry = delivery
        if self.unsaved.last?.id == entry.id {
            entry.attempts &+= self.unsaved.removeLast().attempts
        }
        self.unsaved = self.unsaved.suffix(NotificationLimits.roundAttemptsMax) + [entry]
        return delivery
    }
}

/// A waiting time, which also ends if the clock is set back by more than its length.
package struct Pause: Sendable {
    let milliseconds: Int64
    let start: Timestamp

    /// By default, a pause that is over.
    package init(_ milliseconds: Int64 = 0, from start: Timestamp = Timestamp(milliseconds: 0)) {
        self.milliseconds = milliseconds
        self.start = start
    }

    /// Whether the time has passed.
    package func isOver(at now: Timestamp) -> Bool {
        now.milliseconds(since: self.start).magnitude >= self.milliseconds
    }
}
