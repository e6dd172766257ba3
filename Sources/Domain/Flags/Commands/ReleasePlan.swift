/// What somebody does to a release that runs.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum ReleaseAction: String, Hashable, Sendable, CaseIterable {
    /// Approves the step that it is at.
    case approve
    /// Stops its clock; the flag stays as it is.
    case pause
    /// Goes on; the hold of the step goes on where it was.
    case resume
    /// Begins the next step whatever the current one waits for.
    case skip
    /// Ends it; the flag stays as it is.
    case abort
}

/// One of a flag's dates.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum ScheduleEdge: String, Hashable, Sendable, CaseIterable {
    case start
    case end
}
