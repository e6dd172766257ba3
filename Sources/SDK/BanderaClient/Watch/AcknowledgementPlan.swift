package import BanderaSDKProtocol
internal import Flags

/// Decides when to tell the node how far the client has got.
///
/// An acknowledgement nearly doubles the cost of a push. So only what somebody may wait for is
/// acknowledged promptly, and other changes at most once in `ClientLimits.acknowledgementIntervalMilliseconds`.
package struct AcknowledgementPlan: Sendable {
    /// What to do now.
    package enum Action: Equatable, Sendable {
        case none
        /// Ask again at this moment, instead of any that was named before.
        case wait(until: Moment)
        /// Send this.
        case acknowledge(WatchAcknowledgement)
    }

    private enum Haste: Comparable {
        case routine
        /// It may contain a rollback without saying so.
        case soon
        /// The node measures how long a rollback takes.
        case now
    }

    private let delay: Int64
    private var reached = Revision.zero
    private var acknowledged = Revision.zero
    private var acknowledgedAt: Moment?
    private var messages = 0
    private var due: Moment?
    /// Of the events since the last call of `processed`.
    private var haste = Haste.routine
    private var hasChanges = false
    /// Whether the last event was partial: its changes are processed with a later one.
    private var isPartial = false
    /// When the oldest change was processed that is not acknowledged yet.
    private var changedAt: Moment?

    /// A plan that lets a prompt acknowledgement wait at most `delay` milliseconds.
    package init(delay: Int64) { self.delay = delay }

    /// An event has arrived; `processed` follows.
    package mutating func received(_ event: WatchEvent) {
        self.isPartial = false
        switch event {
        case .bookmark: break
        case .changes(let news):
            self.hasChanges = true
            self.isPartial = news.isPartial
            if news.coalesced { self.haste = max(self.haste, .soon) }
            if news.changes.contains(where: \.isUrgent) { self.haste = .now }
        case .snapshot, .resync, .values: self.haste = max(self.haste, .soon)
        }
    }

    /// The events so far were processed; the client is at `revision`.
    package mutating func processed(_ revision: Revision, now: Moment) -> Action {
        let (haste, hasChanges) = (self.haste, self.hasChanges)
        if !self.isPartial { (self.haste, self.hasChanges) = (.routine, false) }
        // Revisions go back only when the client starts anew, on a cluster that was restored.
        if revision < self.reached { self.reopened() }
        self.reached = revision
        guard self.reached > self.acknowledged else { return .none }
        if hasChanges { self.changedAt = self.changedAt ?? now }
        self.messages += 1
        if haste == .now || self.messages >= ClientLimits.acknowledgementBatchMax {
            return self.acknowledge(now)
        }
        var due = now + self.delay
        if haste == .routine, let last = self.acknowledgedAt {
            due = max(due, last + ClientLimits.acknowledgementIntervalMilliseconds)
        }
        if let earlier = self.due, earlier <= due { return .none }
        self.due = due
        return .wait(until: due)
    }

    /// The moment that was waited for has come.
    package mutating func tick(_ now: Moment) -> Action {
        guard let due = self.due else { return .none }
        return due <= now ? self.acknowledge(now) : .wait(until: due)
    }

    /// Another watch: its node knows nothing of what was acknowledged to the previous one.
    package mutating func reopened() {
        self.acknowledged = .zero
        self.acknowledgedAt = nil
        self.startOver()
    }

    private mutating func startOver() {
        self.messages = 0
        self.due = nil
        self.changedAt = nil
    }

    private mutating func acknowledge(_ now: Moment) -> Action {
        let delay = UInt32(clamping: now - (self.changedAt ?? now))
        self.startOver()
        guard self.reached > self.acknowledged else { return .none }
        self.acknowledged = self.reached
        self.acknowledgedAt = now
        return .acknowledge(WatchAcknowledgement(revision: self.reached, delayMilliseconds: delay))
    }
}
