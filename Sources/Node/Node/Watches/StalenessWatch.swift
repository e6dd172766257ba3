package import NIOCore

/// Whether a node knows that its state is current.
///
/// A process that has just started, or was frozen, cannot know what it missed. It would need two seconds
/// to notice that it is behind, so its state is in doubt until a linearizable read succeeds.
package struct StalenessWatch {
    private var awakeAt: NIODeadline
    /// The start, or the end of a freeze, that no read has followed yet.
    private var doubtedSince: NIODeadline?
    private var isAsking = false

    /// An empty state has nothing that could be old.
    package init(hasState: Bool, now: NIODeadline) {
        self.awakeAt = now
        self.doubtedSince = hasState ? now : nil
    }

    package func isInDoubt(at now: NIODeadline) -> Bool { self.doubtStart(at: now) != nil }

    /// Whether the doubt is so recent that calls should wait for its end.
    package func isConfirming(at now: NIODeadline) -> Bool {
        self.doubtStart(at: now).map { now - $0 < NodeLimits.confirmationMax } ?? false
    }

    private func doubtStart(at now: NIODeadline) -> NIODeadline? {
        now - self.awakeAt > NodeLimits.freezeMin ? now : self.doubtedSince
    }

    /// Notes that the process runs; returns whether a read is to begin.
    package mutating func tick(_ now: NIODeadline) -> Bool {
        self.doubtedSince = self.doubtStart(at: now)
        self.awakeAt = now
        guard self.doubtedSince != nil, !self.isAsking else { return false }
        self.isAsking = true
        return true
    }

    /// Takes the result of the read that began at `start`.
    package mutating func read(since start: NIODeadline, succeeded: Bool) {
        self.isAsking = false
        if succeeded, let since = self.doubtedSince, since <= start { self.doubtedSince = nil }
    }
}
