/// An operation on a running release.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum ReleaseAction: String, Hashable, Sendable, CaseIterable {
    /// Approves the current step.
    case approve
    /// Pauses the release's timer and leaves the flag unchanged.
    case pause
    /// Resumes the release with the remaining hold time of the current step.
    case resume
    /// Starts the next step without waiting for the current step's conditions.
    case skip
    /// Ends the release and leaves the flag unchanged.
    case abort
}

/// The start or the end of a flag's schedule.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum ScheduleEdge: String, Hashable, Sendable, CaseIterable {
    case start
    case end
}

extension ReleaseStep {
    /// The number of approvals that end the step, including that of a manual step.
    package var approvalsNeeded: UInt32 { max(self.approvals, self.isManual ? 1 : 0) }
}
