/// One consequence of a promise, which is checked after every step.
package enum Check: String, CaseIterable, Sendable {
    case serverError = "server-error"
    case sideEffect = "side-effect"
    case dryRun = "dry-run"
    case effects
    case review
    case share
    case laterSteps = "later-steps"
    case laterGains = "later-gains"
    case liveRules = "live-rules"
    case restore
    case suggestion
    case basis
    case role
    case approval
    case lapsedApproval = "lapsed-approval"
    case lock
    case unexplained
    case rollback
    case staysOff = "stays-off"
    case freshRead = "fresh-read"
    case earlyLaunch = "early-launch"
    case widening
    case switchLaws = "switch-laws"
    case idleSteps = "idle-steps"
    case promotion
    case imported
    case repetition
    case source
    case undo
    case list
    case schedule
    case inbox
    case blocked
    case leaver
    case erasure
    case audit
    case sharedWork = "shared-work"
    case otherRollback = "other-rollback"
    case survival
    case backup

    /// The number of its promise.
    package var promise: Int {
        switch self {
        case .serverError, .sideEffect, .dryRun, .effects, .review, .share, .laterSteps,
            .laterGains, .liveRules,
            .restore, .suggestion, .basis:
            1
        case .role, .approval, .lapsedApproval, .lock, .unexplained: 2
        case .rollback, .staysOff, .freshRead, .earlyLaunch: 3
        case .widening, .switchLaws, .idleSteps, .promotion, .imported, .repetition, .source, .undo,
            .list:
            4
        case .schedule, .inbox, .blocked: 5
        case .leaver, .erasure, .audit: 6
        case .sharedWork, .otherRollback: 7
        case .survival, .backup: 8
        }
    }
}

/// A broken promise.
package struct Violation: CustomStringConvertible {
    package let check: Check
    package let step: Int
    let message: String

    package var description: String {
        "promise \(self.check.promise) (\(self.check.rawValue)) at step \(self.step): \(self.message)"
    }
}
