package import Flags

/// What people call the state of a flag: its status, and whether its dates have come.
package enum FlagState: String, Hashable, Sendable, CaseIterable {
    /// In a filter: every state.
    case any
    case draft
    case notStarted = "not_started"
    case active
    case ended
    case paused
    case completed
    case rolledBack = "rolled_back"
    case archived

    /// The state of a flag at a moment.
    package init(of flag: Flag, at now: Timestamp) {
        guard !flag.isArchived else {
            self = .archived
            return
        }
        switch flag.status {
        case .draft: self = .draft
        case .paused: self = .paused
        case .completed: self = .completed
        case .rolledBack: self = .rolledBack
        case .active:
            self = flag.isEarly(at: now) ? .notStarted : flag.hasEnded(at: now) ? .ended : .active
        }
    }
}
