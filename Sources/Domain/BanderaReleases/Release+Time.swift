package import Flags

extension Release {
    /// The time was put back to `now`: a hold that began, or was paused, later than that begins anew.
    ///
    /// How much of it had really passed nobody knows, and a step that is too long does less harm than
    /// one that is too short.
    package mutating func restartHold(ifAfter now: Timestamp) {
        guard max(self.stepStartedAt, self.pausedAt ?? now) > now else { return }
        self.stepStartedAt = now
        if self.pausedAt != nil { self.pausedAt = now }
    }

    /// Lets the current step begin with its flag, which has no effect before `start`.
    ///
    /// Does nothing when the flag has started, unless the step still waited for a later start.
    package mutating func waitForStart(_ start: Timestamp?, now: Timestamp) {
        guard self.state == .running else { return }
        let begin = max(now, start ?? now)
        if max(self.stepStartedAt, begin) > now { self.stepStartedAt = begin }
    }
}
